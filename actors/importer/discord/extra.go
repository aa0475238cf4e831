package discord

import (
	"cmp"
	"encoding/json"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// addFiles adds the attachments in a JSON array to c, which collects what one message shows.
func (c *content) addFiles(list json.RawMessage) {
	// eachOf decodes up to maxAttachments elements. onInvalid reports damaged or surplus ones under c.id, the message's id.
	onInvalid := c.reader.invalidElementReporter(c.id, "an attachment")
	eachOf(list, maxAttachments, onInvalid, func(a attachment) {
		if a.URL != "" || a.FileName != "" {
			c.addFile(a.ID, a.FileName, a.URL)
		}
	})
}

// addEmbeds adds the embeds of a message with this text.
func (c *content) addEmbeds(list json.RawMessage, text string, isFromPerson bool) {
	var embeds []embed
	eachOf(list, protocol.MaxEmbeds, c.reader.invalidElementReporter(c.id, "an embed"), func(e embed) { embeds = append(embeds, e) })
	if len(embeds) == 0 {
		return
	}
	finder := newPreviewFinder(text, markup.LinksOf(c.parseMarkdown(text)), embeds, isFromPerson)
	for _, exported := range embeds {
		link, isPreview := finder.linkOf(&exported)
		if keepsVideo := isPreview && (exported.isGIF() || attachmentLink.MatchString(link)); exported.Video != nil && !keepsVideo {
			c.reader.reportRepair(c.id, "an embed has a video: left out")
		}
		if isPreview {
			c.addPreview(exported, link)
			continue
		}
		converted := protocol.Embed{
			Author: exported.Author.Name, AuthorURL: exported.Author.URL, Title: c.label(exported.Title), URL: exported.URL,
			Description: c.plain(exported.Description), Color: slack.Color(exported.Color),
			Footer: exported.Footer.Text, Time: instantOf(parseTime(exported.Timestamp)),
			Image:     c.addEmbedPicture(importer.EmbedImage, exported.Image),
			Thumbnail: c.addEmbedPicture(importer.EmbedThumbnail, exported.Thumbnail),
		}
		const imagesPerEmbed = 1
		onMoreImages := func() { c.reader.reportRepair(c.id, "an embed has several images: only the first is imported") }
		eachOf(exported.Images, imagesPerEmbed, onMoreImages, func(embedPicture) {})
		onInvalid := c.reader.invalidElementReporter(c.id, "a field of an embed")
		eachOf(exported.Fields, protocol.MaxEmbedFields, onInvalid, func(f embedField) {
			field := protocol.EmbedField{Name: c.label(f.Name), Value: c.plain(f.Value), Inline: f.IsInline}
			converted.Fields = append(converted.Fields, field)
		})
		c.extra.Embeds = append(c.extra.Embeds, converted)
	}
}

// addEmbedPicture adds the file of a picture to c, for the embed that addEmbeds is about to append. It returns the
// picture's URL for that embed. Clients use the URL if the exporter did not download the file.
func (c *content) addEmbedPicture(kind importer.PictureOf, p *embedPicture) *protocol.EmbedPicture {
	if p == nil {
		return nil
	}
	embedIndex := len(c.extra.Embeds)
	c.addPicture(kind, embedIndex, "picture" /* file name */, p.URL)
	return &protocol.EmbedPicture{URL: cmp.Or(p.CanonicalURL, p.URL)}
}

// instantOf returns nil for an unknown time, and for a time before 1980, which the core treats as impossible.
func instantOf(t time.Time) *protocol.Instant {
	if t.Year() < 1980 { // an unknown time has the year 1
		return nil
	}
	return protocol.InstantOf(t).Ptr()
}

// addStickers adds stickers with their pictures. A sticker in the animation format Lottie gets only its name, because no
// client can show that format.
func (c *content) addStickers(list json.RawMessage) {
	eachOf(list, protocol.MaxStickers, c.reader.invalidElementReporter(c.id, "a sticker"), func(s sticker) {
		if s.Format != "Lottie" {
			c.addPicture(importer.StickerImage, len(c.extra.Stickers), s.Name, s.SourceURL)
		}
		c.extra.Stickers = append(c.extra.Stickers, protocol.Sticker{Name: s.Name})
	})
}

// addForwarded adds the content of a message that was forwarded from elsewhere, and returns its plain text. from
// identifies the original message. The name of its channel is shown as the origin, unless that is a direct conversation.
func (c *content) addForwarded(f *forwarded, from *reference) string {
	c.extra.Forwarded = &protocol.Forwarded{SentAt: instantOf(parseTime(f.Timestamp))}
	if from != nil {
		if p := c.reader.places[from.ChannelID]; p != nil && !p.isDirect() && !p.isHidden {
			c.extra.Forwarded.From = "#" + p.channel.Name
		}
	}
	plainText := c.addMarkdown(f.Content)
	c.addFiles(f.Attachments)
	c.addEmbeds(f.Embeds, f.Content, false /* the author is unknown */)
	c.addStickers(f.Stickers)
	return plainText
}

// describeExtra describes the embeds, the stickers and the origin of a forwarded message in words, or returns "" if
// there are none. It reuses the description that rules.AddFallback writes for older clients.
func (c *content) describeExtra() string {
	var described strings.Builder
	if trimmed := rules.FitExtra(c.extra); trimmed != nil { // FitExtra applies the size limits; nil: the extra is empty
		// AddFallback appends the description to the spans (pieces of text) of a message. Here the message is empty.
		for _, span := range rules.AddFallback(protocol.MessageID{}, nil /* no spans */, trimmed) {
			described.WriteString(*span.Text)
		}
	}
	return described.String()
}
