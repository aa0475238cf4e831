package mattermost

import (
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/markup"
)

// possibleMention matches a word that could mention a user (@name) or a channel (~name). The word must not directly
// follow a letter, a digit or a character such as "/", because then it is part of an e-mail address or a URL.
var possibleMention = regexp.MustCompile(`(?:^|[^\w@~/.=-])([@~][\w.-]{1,100})`)

// spans converts a text, which is Markdown already. Only mentions become spans of their own.
func (s *Source) spans(text string, team archive.Name) []importer.Span {
	w := &markup.SpanWriter{}
	text = text[:min(len(text), markup.MaxText)] // MaxText is more than fits into a message anyway
	for piece, isCode := range markup.Pieces(text) {
		if isCode { // text in backticks has no mentions or emoji
			w.AddText(piece)
			continue
		}
		for {
			found := possibleMention.FindStringSubmatchIndex(piece)
			if found == nil {
				break
			}
			start, end := found[2], found[3] // of the first capture group: the name with its @ or ~
			span, length := s.parseMention(piece[start:end], team)
			w.AddText(markup.ReplaceEmoji(piece[:start]))
			w.Add(span)
			piece = piece[start+length:]
		}
		w.AddText(markup.ReplaceEmoji(piece))
	}
	return w.Spans()
}

// parseMention returns the mention at the start of word, and the number of bytes of word that it covers. If word
// mentions nothing, the span is the whole word as ordinary text.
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
	return importer.Span{Text: word}, len(word)
}

// findMentioned returns the span for sign+name if that names a channel of the team, a user, or a group such as @here.
func (s *Source) findMentioned(sign, name string, team archive.Name) (span importer.Span, found bool) {
	lower := strings.ToLower(name)
	if sign == "~" {
		channel := s.known.channels[channelName(team, archive.Name(lower))]
		if channel == nil {
			return importer.Span{}, false
		}
		return importer.Span{Channel: s.keys.channel(team, channel.name), Text: "#" + channel.title}, true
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
