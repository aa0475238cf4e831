package slack

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/loosejson"
)

// Card is a box that a bot or a link preview adds to a message, in the format of Slack. Exports call cards attachments.
type Card struct {
	Fallback   loosejson.Text    `json:"fallback"` // the whole card as plain text
	Pretext    loosejson.Text    `json:"pretext"`  // comes before Text
	AuthorName loosejson.Text    `json:"author_name"`
	AuthorLink loosejson.Text    `json:"author_link"`
	Service    loosejson.Text    `json:"service_name"` // only in previews of links
	Title      loosejson.Text    `json:"title"`
	TitleLink  loosejson.Text    `json:"title_link"`
	Link       loosejson.Text    `json:"from_url"`     // only in previews: the linked page
	Original   loosejson.Text    `json:"original_url"` // only in previews: the link in the message
	Text       loosejson.Text    `json:"text"`
	Color      loosejson.Text    `json:"color"`
	Fields     []CardField       `json:"fields"`
	ImageURL   loosejson.Text    `json:"image_url"`
	ThumbURL   loosejson.Text    `json:"thumb_url"`
	Footer     loosejson.Text    `json:"footer"`
	At         loosejson.Text    `json:"ts"`     // seconds since 1970, with or without a fraction
	Blocks     []json.RawMessage `json:"blocks"` // Converter.Embed adds them to Text
}

// CardField is a labelled value in a Card. It fills a whole row, unless Short is set.
type CardField struct {
	Title loosejson.Text `json:"title"`
	Value loosejson.Text `json:"value"`
	Short bool           `json:"short"`
}

// MaxCards is how many cards of a message are worth converting. A message keeps fewer.
const MaxCards = 100

// Embed converts a card to an embed, which is this server's form of such a box. The callback plain must remove the markup
// from a text, and markdown must convert it to Markdown.
func (c Card) Embed(plain, markdown func(text string) string) protocol.Embed {
	description := strings.Trim(string(c.Pretext+"\n\n"+c.Text), "\n") // no blank line if one of them is empty
	e := protocol.Embed{
		Author: plain(string(cmp.Or(c.AuthorName, c.Service))), AuthorURL: string(c.AuthorLink),
		Title: plain(string(c.Title)), URL: string(cmp.Or(c.TitleLink, c.Link)),
		Description: markdown(description), Color: Color(string(c.Color)), Footer: plain(string(c.Footer)),
	}
	for _, f := range c.Fields {
		e.Fields = append(e.Fields,
			protocol.EmbedField{Name: plain(string(f.Title)), Value: markdown(string(f.Value)), Inline: f.Short})
	}
	if e.Title == "" && e.Description == "" && len(e.Fields) == 0 && len(c.Blocks) == 0 {
		e.Description = markdown(string(c.Fallback))
	}
	if c.ImageURL != "" {
		e.Image = &protocol.EmbedPicture{URL: string(c.ImageURL)}
	}
	if c.ThumbURL != "" {
		e.Thumbnail = &protocol.EmbedPicture{URL: string(c.ThumbURL)}
	}
	if seconds, err := strconv.ParseFloat(string(c.At), 64); err == nil && seconds > 0 && seconds < maxSeconds {
		e.Time = new(protocol.InstantOf(time.Unix(int64(seconds), 0)))
	}
	return e
}

// Embed converts a card whose texts are in Slack's markup, with its blocks. resolve must turn tagged Markdown into Markdown.
func (c *Converter) Embed(card Card, resolve func(tagged string) string) protocol.Embed {
	plain := func(text string) string { return PlainText(text, resolve) }
	embed := card.Embed(plain, func(text string) string { return resolve(ToMarkdown(text)) })
	fromBlocks := resolve(c.Body("", card.Blocks, true /* from an app */))
	if len(card.Blocks) > 0 && embed.Description == "" && fromBlocks == "" {
		fromBlocks = resolve(ToMarkdown(string(card.Fallback)))
	}
	embed.Description = strings.TrimSpace(embed.Description + "\n" + fromBlocks)
	return embed
}

// Preview converts a card to the preview of a link. Its image is only an address, which imports report and drop.
func (c Card) Preview(link string, plain func(text string) string) protocol.Embed {
	e := protocol.Embed{
		Link: link, Site: plain(string(c.Service)), Author: plain(string(c.AuthorName)),
		Title: plain(string(c.Title)), Description: plain(string(c.Text)),
	}
	if image := cmp.Or(c.ImageURL, c.ThumbURL); image != "" {
		e.Image = &protocol.EmbedPicture{URL: string(image)}
	}
	return e
}

// maxSeconds is the end of the year 9999 in seconds since 1970.
const maxSeconds = 253402300800

// Color returns a colour such as "#2eb886" or one of Slack's names as a number. It returns 0 for any other text.
func Color(text string) int {
	switch text {
	case "good":
		return 0x2eb886
	case "warning":
		return 0xdaa038
	case "danger":
		return 0xa30200
	}
	const base, bits = 16, 24
	color, err := strconv.ParseUint(strings.TrimPrefix(text, "#"), base, bits)
	if err != nil {
		return 0
	}
	return int(color)
}
