package webhook

import (
	"cmp"
	"encoding/json"
	"errors"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/loosejson"
	"github.com/rookery-chat/rookery/protocol/markdown"
	"github.com/rookery-chat/rookery/protocol/slack"
	"github.com/rookery-chat/rookery/protocol/unapplied"
)

// slackMessage is a message for Slack or Mattermost. A webhook posts only to its own channel, whichever the message names.
type slackMessage struct {
	Text     loosejson.Text    `json:"text"`
	Username loosejson.Text    `json:"username"`
	IconURL  loosejson.Text    `json:"icon_url"`
	Blocks   []json.RawMessage `json:"blocks"`
	Cards    []slack.Card      `json:"attachments"`

	UnfurlsLinks json.RawMessage `json:"unfurl_links"`
	UnfurlsMedia json.RawMessage `json:"unfurl_media"`

	// An older form has the fields of one card at the top level.
	Fallback loosejson.Text    `json:"fallback"`
	Pretext  loosejson.Text    `json:"pretext"`
	Color    loosejson.Text    `json:"color"`
	Fields   []slack.CardField `json:"fields"`
}

// privateDeliveries ask that only one user sees a message.
var privateDeliveries = []unapplied.Field{
	{Name: "channel", Restricts: func(v gjson.Result) bool { return strings.HasPrefix(v.Str, "@") }, Feature: "DMs from webhooks"},
	{Name: "response_type", Restricts: func(v gjson.Result) bool { return v.Str == "ephemeral" }, Feature: "ephemeral messages"},
}

func (m *slackMessage) read(payload []byte) error {
	if f := unapplied.Find(payload, privateDeliveries); f != nil {
		return errors.New(f.Refusal())
	}
	return decode(payload, m)
}

// cards returns the attachments, after the card at the top level. A fallback alone would only repeat the other content.
func (m *slackMessage) cards() []slack.Card {
	hasOnlyFallback := m.Fallback != "" && len(m.Text)+len(m.Blocks)+len(m.Cards) == 0
	if m.Pretext == "" && len(m.Fields) == 0 && !hasOnlyFallback {
		return m.Cards
	}
	return append([]slack.Card{{Fallback: m.Fallback, Pretext: m.Pretext, Color: m.Color, Fields: m.Fields}}, m.Cards...)
}

// IsSlack reports whether a payload has content in the format of Slack or Mattermost.
func IsSlack(payload []byte) bool {
	var m slackMessage
	err := decode(payload, &m)
	return err == nil && len(m.Text)+len(m.Blocks)+len(m.cards()) > 0
}

// Slack decodes a message in Slack's format. The error completes the sentence "The payload is refused because".
func Slack(payload []byte) (*discord.WebhookMessageRequest, error) {
	var m slackMessage
	if err := m.read(payload); err != nil {
		return nil, err
	}
	converter := &slack.Converter{}
	text := resolveTags(converter.Body(string(m.Text), m.Blocks, true /* from an app */))
	return m.request(text, func(card slack.Card) protocol.Embed { return converter.Embed(card, resolveTags) }), nil
}

// Mattermost decodes a message in Mattermost's format, which is Slack's with Markdown as its text. Errors are as for Slack.
func Mattermost(payload []byte) (*discord.WebhookMessageRequest, error) {
	var m slackMessage
	if err := m.read(payload); err != nil {
		return nil, err
	}
	return m.request(mattermostEveryone.ReplaceAllString(mattermostText(string(m.Text)), "$1@everyone"), func(card slack.Card) protocol.Embed {
		card.Blocks = nil // Mattermost shows the fallback instead
		return card.Embed(slack.ReplaceEmoji, mattermostText)
	}), nil
}

var (
	mattermostEveryone = regexp.MustCompile(`(^|\s)@(?:channel|all)\b`)
	// slackTagInMarkdown matches the tags of Slack that Mattermost understands too. Tools for both send them.
	slackTagInMarkdown = regexp.MustCompile(`<(?:!(?:here|channel|everyone)|https?://[^<>|\s]+\|[^<>\n]+)>`)
)

func mattermostText(text string) string {
	text = slackTagInMarkdown.ReplaceAllStringFunc(text, func(tag string) string { return resolveTags(slack.ToMarkdown(tag)) })
	var converted strings.Builder
	for _, p := range markdown.Split(text, ":", emojiAt) {
		converted.WriteString(cmp.Or(p.Markup, p.Text))
	}
	return converted.String()
}

// emojiAt parses a name such as :wave:. One that touches a letter or digit is part of something else, such as an IPv6 address.
func emojiAt(text string, at int) (character string, length int) {
	character, length = slack.LeadingEmoji(text[at:])
	before, _ := utf8.DecodeLastRuneInString(text[:at])
	after, _ := utf8.DecodeRuneInString(text[at+length:])
	if unicode.In(before, unicode.Letter, unicode.Digit) || unicode.In(after, unicode.Letter, unicode.Digit) {
		return "", 0
	}
	return character, length
}

func (m *slackMessage) request(text string, embedOf func(slack.Card) protocol.Embed) *discord.WebhookMessageRequest {
	var embeds []discord.Embed
	cards := m.cards()
	for _, card := range cards[:min(len(cards), protocol.MaxEmbeds)] {
		embeds = append(embeds, inDiscordFormat(embedOf(card)))
	}
	req := &discord.WebhookMessageRequest{Username: discord.String(m.Username), AvatarURL: m.IconURL}
	req.Content, req.Embeds = discord.Some(text), discord.Some(embeds)
	if unapplied.IsOff(gjson.ParseBytes(m.UnfurlsLinks)) || unapplied.IsOff(gjson.ParseBytes(m.UnfurlsMedia)) {
		req.Flags = discord.Some(discord.FlagSuppressEmbeds) // cards stay
	}
	return req
}

// resolveTags converts tagged Markdown to Discord's syntax. A tag with an ID of Discord's API stays a mention.
func resolveTags(tagged string) string {
	var text strings.Builder
	for p := range slack.Pieces(tagged) {
		switch p.Kind {
		case slack.UserPiece:
			text.WriteString(mention("@", p))
		case slack.ChannelPiece:
			text.WriteString(mention("#", p))
		case slack.EveryonePiece:
			text.WriteString("@everyone")
		default:
			text.WriteString(p.Text)
		}
	}
	return text.String()
}

func mention(sign string, p slack.Piece) string {
	if _, length := discord.ParseTag("<" + sign + p.ID + ">"); length > 0 {
		return "<" + sign + p.ID + ">"
	}
	return sign + strings.TrimPrefix(cmp.Or(p.Text, p.ID), sign)
}

func inDiscordFormat(e protocol.Embed) discord.Embed {
	embed := discord.Embed{
		Title: e.Title, URL: e.URL, Description: e.Description, Color: discord.Color(e.Color), Timestamp: discord.TimeOf(e.Time),
		Author: discord.EmbedAuthor{Name: e.Author, URL: e.AuthorURL}, Footer: discord.EmbedFooter{Text: e.Footer},
		Image:     discord.EmbedPicture{URL: protocol.ValueOr(e.Image, protocol.EmbedPicture{}).URL},
		Thumbnail: discord.EmbedPicture{URL: protocol.ValueOr(e.Thumbnail, protocol.EmbedPicture{}).URL},
	}
	for _, f := range e.Fields {
		embed.Fields = append(embed.Fields, discord.EmbedField{Name: f.Name, Value: f.Value, Inline: discord.Bool(f.Inline)})
	}
	return embed
}
