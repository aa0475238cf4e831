package translate

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// embedTexts returns the texts of embeds that can have tags.
func embedTexts(embeds []protocol.Embed) (texts []string) {
	for _, e := range embeds {
		texts = append(texts, e.Title, e.Description)
		for _, f := range e.Fields {
			texts = append(texts, f.Name, f.Value)
		}
	}
	return texts
}

func (b *messageBatch) embed(e protocol.Embed, m *protocol.Message) discord.Embed {
	out := discord.Embed{
		Type: "rich", Title: withSnowflakes(e.Title, b.ids), Description: withSnowflakes(e.Description, b.ids), URL: cmp.Or(e.Link, e.URL),
		Timestamp: discord.TimeOf(e.Time), Color: discord.Color(e.Color), Provider: discord.EmbedProvider{Name: e.Site},
		Author: discord.EmbedAuthor{Name: e.Author, URL: e.AuthorURL, IconURL: e.AuthorIconURL},
		Footer: discord.EmbedFooter{Text: e.Footer, IconURL: e.FooterIconURL},
		Image:  b.v.embedPicture(orZero(e.Image), m), Thumbnail: b.v.embedPicture(orZero(e.Thumbnail), m),
	}
	switch {
	case e.IsPreview() && e.Title == "" && e.Image != nil: // Discord shows a linked image as a thumbnail
		out.Type, out.Thumbnail, out.Image = "image", out.Image, discord.EmbedPicture{}
	case e.IsPreview():
		out.Type = "link"
	}
	for _, f := range e.Fields {
		field := discord.EmbedField{Name: withSnowflakes(f.Name, b.ids), Value: withSnowflakes(f.Value, b.ids), Inline: discord.Bool(f.Inline)}
		out.Fields = append(out.Fields, field)
	}
	return out
}

func (v *View) embedPicture(p protocol.EmbedPicture, m *protocol.Message) discord.EmbedPicture {
	if p.FileID == nil {
		return discord.EmbedPicture{URL: p.URL}
	}
	filename := "image"
	if i := slices.IndexFunc(m.Attachments, func(a protocol.Attachment) bool { return a.ID == *p.FileID }); i >= 0 {
		a := m.Attachments[i]
		filename, p.Width, p.Height = a.Filename, orZero(a.Width), orZero(a.Height)
	}
	link := v.FileURL(*p.FileID, filename)
	return discord.EmbedPicture{URL: cmp.Or(p.URL, link), ProxyURL: link, Width: p.Width, Height: p.Height}
}

// EmbedsOf converts the embeds of a request. The list is never nil. It leaves out link previews, which a bot sends back
// when it edits a message with the embeds that it has read.
func (v *View) EmbedsOf(embeds []discord.Embed) ([]protocol.Embed, error) {
	list := make([]protocol.Embed, 0, len(embeds)) // never grows, so the pointers in texts stay valid
	var texts []*string
	for _, e := range embeds {
		if e.Type == "link" && e.Provider.Name != "" || e.Type == "image" && e.Thumbnail.ProxyURL != "" {
			continue
		}
		list = append(list, protocol.Embed{
			Title: e.Title, Description: e.Description, URL: e.URL, Color: int(e.Color), Time: protocol.Instant(e.Timestamp).Ptr(),
			Author: e.Author.Name, AuthorURL: e.Author.URL, AuthorIconURL: e.Author.IconURL, Footer: e.Footer.Text, FooterIconURL: e.Footer.IconURL,
			Image: v.pictureOf(e.Image), Thumbnail: v.pictureOf(e.Thumbnail), Fields: make([]protocol.EmbedField, len(e.Fields)),
		})
		embed := &list[len(list)-1]
		texts = append(texts, &embed.Title, &embed.Description)
		for i, f := range e.Fields {
			embed.Fields[i] = protocol.EmbedField{Name: f.Name, Value: f.Value, Inline: bool(f.Inline)}
			texts = append(texts, &embed.Fields[i].Name, &embed.Fields[i].Value)
		}
	}
	return list, v.TagsToUUIDs(texts...)
}

func (v *View) pictureOf(p discord.EmbedPicture) *protocol.EmbedPicture {
	if p.URL == "" {
		return nil
	}
	return &protocol.EmbedPicture{URL: p.URL, FileID: v.fileOfURL(p.URL)} // the file counts only if the message has it
}
