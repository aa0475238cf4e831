package protocol

// PreviewRequest asks the node of a conversation to fetch link previews for a stored message.
type PreviewRequest struct {
	In       Place
	Message  MessageID
	Author   UserID
	Links    []string
	Pictures []string // URLs in the embeds of a program
}

// PreviewsFetched offers link previews to a conversation. It adds those that the message still lacks, and deletes the
// images of the others. The answer is *Done.
type PreviewsFetched struct {
	Message  MessageID      `json:"m"`
	Previews []Embed        `json:"p"`
	Pictures []EmbedPicture `json:"i,omitempty"` // for PreviewRequest.Pictures
	Avatar   *FileID        `json:"a,omitempty"` // for an AvatarRequest
}

// AvatarRequest asks a node to fetch the avatar that a webhook has named for a stored message.
type AvatarRequest struct {
	In      Place
	Message MessageID
	Webhook WebhookID
	URL     string
	File    FileID // the same for all uses of the URL in a community
}
