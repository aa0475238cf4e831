package protocol

import "slices"

// Limits of link previews.
const (
	MaxPreviews     = 5       // per message, for its first different links
	MaxPreviewImage = 8 << 20 // bytes
)

// LinkPreview is a link preview in the form that clients of Semaphore Chat know. Other clients use Embed.
type LinkPreview struct {
	URL         string `json:"url"`
	Title       string `json:"title,omitempty"`
	Description string `json:"description,omitempty"`
	ImageURL    string `json:"imageUrl,omitempty"` // a path on this server
	SiteName    string `json:"siteName,omitempty"`
	AuthorName  string `json:"authorName,omitempty"`
}

// IsPreview reports whether the embed is a link preview.
func (e *Embed) IsPreview() bool { return e.Link != "" }

// Files returns the stored images of the embed.
func (e *Embed) Files() (files []FileID) {
	for _, p := range []*EmbedPicture{e.Image, e.Thumbnail} {
		if p != nil && p.FileID != nil {
			files = append(files, *p.FileID)
		}
	}
	return files
}

// LinkPreviews returns the link previews among the embeds. e may be nil.
func (e *MessageExtra) LinkPreviews() (previews []LinkPreview) {
	if e == nil {
		return nil
	}
	for i := range e.Embeds {
		embed := &e.Embeds[i]
		if !embed.IsPreview() {
			continue
		}
		p := LinkPreview{URL: embed.Link, Title: embed.Title, Description: embed.Description, SiteName: embed.Site, AuthorName: embed.Author}
		if files := embed.Files(); len(files) > 0 {
			p.ImageURL = "/api/file/" + files[0].String()
		}
		previews = append(previews, p)
	}
	return previews
}

// WithoutPreviews returns a copy of e without link previews and other fetched pictures, whose files belong to the message
// of e. e may be nil.
func (e *MessageExtra) WithoutPreviews() MessageExtra {
	var rest MessageExtra
	if e != nil {
		rest = *e
	}
	rest.Embeds = slices.DeleteFunc(slices.Clone(rest.Embeds), func(embed Embed) bool { return embed.IsPreview() })
	if len(rest.Embeds) == 0 {
		rest.Embeds = nil
	}
	for i := range rest.Embeds {
		for _, p := range []**EmbedPicture{&rest.Embeds[i].Image, &rest.Embeds[i].Thumbnail} {
			if (*p).IsFetched() {
				*p = &EmbedPicture{URL: (*p).URL}
			}
		}
	}
	rest.RemovedPreviews = nil
	return rest
}

// SetExtra sets Extra, and the fields that are derived from it.
func (m *Message) SetExtra(extra *MessageExtra) {
	m.Extra, m.LinkPreviews, m.Webhook = extra, extra.LinkPreviews(), extra.Webhook()
}

// RemovePreview removes a link preview from a message. It stays removed as long as the text has the link.
type RemovePreview struct {
	ID   MessageID `path:"id" json:"id" rule:"pathUUID"`
	Link string    `json:"link" rule:"atMost=2048,nonempty,string"` // Embed.Link
}

// PreviewRemove removes a link preview from a message. It stays removed as long as the text has the link. The author may do so, and
// so may those who may delete the message.
var PreviewRemove = Define[RemovePreview, None](Operation{
	Name: "preview.remove", Method: "DELETE", Path: "/api/messages/{id}/link-previews", Status: 204,
	Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
	Audit: Logged(),
})
