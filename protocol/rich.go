package protocol

// AttachmentScheme begins the URL of an embed's picture that is an attachment of the same message. The filename follows.
const AttachmentScheme = "attachment://"

// RichContent is what only bots and webhooks may put into a message. The message stores it in its MessageExtra, with
// texts that exceed the limits shortened. A message with embeds or components may have a single span with an empty text.
// In an edit, a field that is null keeps its value, and an empty list removes it.
type RichContent struct {
	// A picture has the ID of an attachment, a URL with AttachmentScheme, or an http(s) URL, which the server fetches
	// after the send if it fetches link previews.
	Embeds     *[]Embed     `json:"embeds"`
	Components *[]ActionRow `json:"components"`

	Silent     bool             `json:"silent"`     // the message notifies nobody
	NoPreviews *bool            `json:"noPreviews"` // links in the text get no previews
	Mentions   *AllowedMentions `json:"mentions"`   // null: all that the author's permissions allow

	// OriginalText is the text in the syntax of the program, if the spans don't give it back. It goes with the spans.
	OriginalText string `json:"originalText"`
}

// OnlySetsPreviews reports whether an edit does no more than turn previews off or on, which doesn't mark a message as edited.
func (e *EditMessage) OnlySetsPreviews() bool {
	return e.Spans == nil && e.Attachments == nil && e.Rich != nil && e.Rich.NoPreviews != nil && e.Rich.Embeds == nil && e.Rich.Components == nil
}

// MaxAllowedMentions limits each list of an AllowedMentions.
const MaxAllowedMentions = 100

// AllowedMentions says which mentions of a text notify. The others become plain text.
type AllowedMentions struct {
	Everyone bool     `json:"everyone"` // @here, @channel and mention groups
	AllUsers bool     `json:"allUsers"`
	AllRoles bool     `json:"allRoles"`
	UserIDs  []UserID `json:"userIds"`
	RoleIDs  []RoleID `json:"roleIds"`
}

// IsFetched reports whether the server has fetched the picture. Its file is then no attachment. p may be nil.
func (p *EmbedPicture) IsFetched() bool { return p != nil && p.FileID != nil && p.MimeType != "" }
