package mattermost

import (
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
)

// possibleMention matches a word that could mention a user (@name) or a channel (~name).
var possibleMention = regexp.MustCompile(`^[@~][\w.-]{1,100}`)

// insideWord matches a character after which @ and ~ are part of an e-mail address, a path or a mark.
var insideWord = regexp.MustCompile(`[\w@~/.=-]`)

// spans converts a text, which is Markdown already. Only mentions and custom emoji become spans of their own.
func (s *Source) spans(text string, team archive.Name) []importer.Span {
	w := &markup.SpanWriter{}
	text = text[:min(len(text), markup.MaxText)] // MaxText is more than fits into a message anyway
	w.AddMarkdown(text, "@~:", func(text string, at int) (importer.Span, int) {
		if text[at] == ':' {
			return s.convertEmoji(text[at:], team)
		}
		word := possibleMention.FindString(text[at:])
		if word == "" || insideWord.MatchString(text[max(0, at-1):at]) {
			return importer.Span{}, 0
		}
		return s.parseMention(word, team)
	})
	return w.Spans()
}

// parseMention returns the mention at the start of word, and the number of bytes of word that it covers. If word
// mentions nothing, that number is 0.
//
// A name can end with ".", "_" or "-", but these can also be punctuation. So for "@mia." parseMention tries "mia."
// first, and then "mia".
func (s *Source) parseMention(word string, team archive.Name) (importer.Span, int) {
	sign, fullName := word[:1], word[1:] // sign is "@" or "~"
	for _, name := range []string{fullName, strings.TrimRight(fullName, "._-")} {
		if name == "" {
			break
		}
		if span, found := s.findMentioned(sign, name, team); found {
			return span, len(sign) + len(name)
		}
	}
	return importer.Span{}, 0
}

// findMentioned returns the span for sign+name if that names a channel of the team, a user, or a group such as @here.
func (s *Source) findMentioned(sign, name string, team archive.Name) (span importer.Span, found bool) {
	lower := strings.ToLower(name)
	if sign == "~" {
		channel := s.known.channels[channelName(team, archive.Name(lower))]
		if channel == nil {
			return importer.Span{}, false
		}
		span = importer.Span{Channel: s.keys.channel(team, channel.name), Text: "#" + channel.title}
		if channel.isPrivate {
			span.Text = protocol.PrivateChannelMention
		}
		return span, true
	}
	if displayName, known := s.known.users[lower]; known {
		return importer.Span{User: s.keys.user(archive.Name(lower)), Text: "@" + displayName}, true
	}
	switch lower {
	case "here": // everybody who is online
		return importer.Span{Here: true, Text: "@" + name}, true
	case "channel", "all":
		return importer.Span{Everyone: true, Text: "@" + name}, true
	}
	return importer.Span{}, false
}
