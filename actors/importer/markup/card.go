package markup

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/protocol"
)

// Card is a box that a bot or a link preview adds to a message, in the format of Slack. Exports call cards attachments.
// archive.Text is a string that also accepts a number in JSON.
type Card struct {
	Fallback   archive.Text      `json:"fallback"` // the whole card as plain text
	Pretext    archive.Text      `json:"pretext"`  // comes before Text
	AuthorName archive.Text      `json:"author_name"`
	AuthorLink archive.Text      `json:"author_link"`
	Service    archive.Text      `json:"service_name"` // only in previews of links
	Title      archive.Text      `json:"title"`
	TitleLink  archive.Text      `json:"title_link"`
	Link       archive.Text      `json:"from_url"` // only in previews: the linked page
	Text       archive.Text      `json:"text"`
	Color      archive.Text      `json:"color"`
	Fields     []CardField       `json:"fields"`
	ImageURL   archive.Text      `json:"image_url"`
	ThumbURL   archive.Text      `json:"thumb_url"`
	Footer     archive.Text      `json:"footer"`
	At         archive.Text      `json:"ts"`     // seconds since 1970, with or without a fraction
	Blocks     []json.RawMessage `json:"blocks"` // package slack adds them to Text
}

// CardField is a labelled value in a Card. It fills a whole row, unless Short is set.
type CardField struct {
	Title archive.Text `json:"title"`
	Value archive.Text `json:"value"`
	Short bool         `json:"short"`
}

// MaxCards is how many cards of a message are worth converting. FitExtra keeps fewer, and reports that.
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
