package discord

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// Messages here have the same Markdown as on Discord. Only what refers to something on Discord is converted, such as
// mentions and custom emoji.

// mentioned is a user whom a message mentions.
type mentioned struct{ id, name string }

// text collects the spans of a message. A span is a piece of plain text or one mention.
type text struct {
	markup.SpanWriter
	export *Export
	guild  string      // id; empty: there are no roles and custom emoji
	emoji  []emoji     // those that the text may have by name
	users  []mentioned // whom the message mentions; longest names first, so that "Ann" is not found in "@Anna"
}

func (e *Export) newText(users []mentioned) *text {
	slices.SortStableFunc(users, func(a, b mentioned) int { return cmp.Compare(len(b.name), len(a.name)) })
	return &text{export: e, users: users}
}

func (r *placeReader) newText(users []mentioned) *text {
	t := r.Export.newText(users)
	t.guild = r.place.guild.ID
	return t
}

// addMarkdown appends the content of a message.
func (t *text) addMarkdown(content string) {
	t.AddMarkdown(content[:min(len(content), markup.MaxText)], "<@#:", func(content string, at int) (importer.Span, int) {
		if content[at] == '<' {
			return t.convertTag(content[at:])
		}
		if content[at] == ':' {
			return t.convertEmojiName(content[at:])
		}
		if !markdown.BeginsWord(content, at) {
			return importer.Span{}, 0
		}
		return t.convertName(content[at:])
	})
}

// convertTag converts the tag at the start of content, such as <@123>. The length is 0 if there is none.
func (t *text) convertTag(content string) (span importer.Span, length int) {
	tag, length := discord.ParseTag(content)
	switch id := tag.ID.String(); tag.Kind {
	case discord.TagRole:
		return t.roleSpan(id), length
	case discord.TagUser:
		return t.userSpan(id), length
	case discord.TagChannel:
		return t.channelSpan(id), length
	case discord.TagEmoji:
		return t.emojiSpan(id, tag.Name), length
	default:
		return importer.Span{Text: tag.Fallback()}, length
	}
}

func (t *text) userSpan(id string) importer.Span {
	name := "unknown"
	for _, u := range t.users {
		if u.id == id {
			name = u.name
		}
	}
	return importer.Span{Text: "@" + name, User: importer.Key(id)}
}

// channelSpan returns the mention of a channel. Threads and direct conversations are not channels on this server, so a
// mention of them becomes plain text.
func (t *text) channelSpan(id string) importer.Span {
	p := t.export.places[id]
	switch {
	case p == nil:
		return importer.Span{Text: "#unknown"}
	case p.isHidden && p.parent != "": // the core turns it into a link to this server
		return importer.Span{Text: "https://discord.com/channels/" + p.guild.ID + "/" + id}
	case p.isHidden:
		return importer.Span{Text: protocol.PrivateChannelMention, Channel: p.destination()}
	case p.parent != "" || p.isDirect(): // only a thread has a parent
		return importer.Span{Text: "#" + p.channel.Name}
	}
	return importer.Span{Text: "#" + p.channel.Name, Channel: p.destination()}
}

// withTags joins spans for a text that can't have any, such as a topic. A hidden channel becomes a tag, which clients resolve for
// those who see it.
func withTags(spans []importer.Span) string {
	var b strings.Builder
	for _, s := range spans {
		if s.Channel != "" && s.Text == protocol.PrivateChannelMention {
			s.Text = "<#" + importer.IDs(protocol.DiscordOrigin).Channel(s.Channel).String() + ">"
		}
		b.WriteString(s.Text)
	}
	return b.String()
}

// convertName converts the mention at the start of content that is written as a name, such as @Ann or #general. By
// default the exporter writes such names in place of tags. The length is 0 if there is none.
func (t *text) convertName(content string) (span importer.Span, length int) {
	switch {
	case strings.HasPrefix(content, "@everyone"):
		return importer.Span{Text: "@everyone", Everyone: true}, len("@everyone")
	case strings.HasPrefix(content, "@here"):
		return importer.Span{Text: "@here", Here: true}, len("@here")
	case t.export.isRemote:
		return span, 0
	case content[0] == '@':
		for _, u := range t.users {
			if u.name != "" && strings.HasPrefix(content[1:], u.name) {
				return t.userSpan(u.id), 1 + len(u.name)
			}
		}
		return t.convertRoleName(content)
	}
	// content begins with #, so look for the name of a channel.
	const maxNameBytes = 400
	name := content[1:min(len(content), 1+maxNameBytes)]
	if end := strings.IndexAny(name, " \n#,.;:!?)*"); end >= 0 {
		name = name[:end]
	}
	endsName := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' && r != '_' }
	if end := strings.IndexFunc(name, endsName); end >= 0 && t.export.channelNames[name] == "" { // names may have emoji
		name = name[:end]
	}
	id := t.export.channelNames[name] // "" unless exactly one channel has this name
	if name == "" || id == "" {
		return span, 0
	}
	return t.channelSpan(id), 1 + len(name)
}

var permalink = regexp.MustCompile(`^https?://(?:\w+\.)?discord(?:app)?\.com/channels/(?:\d+|@me)(?:/\d+)?/(\d+)/?$`)

// LinkTarget implements importer.Linkable. A thread has the key of its first message.
func (*Export) LinkTarget(address string) importer.Key {
	if found := permalink.FindStringSubmatch(address); found != nil {
		return importer.Key(found[1])
	}
	return ""
}
