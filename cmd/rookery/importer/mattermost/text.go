package mattermost

import (
	"regexp"
	"strings"

	"github.com/rookery-chat/rookery/cmd/rookery/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/archive"
	"github.com/rookery-chat/rookery/cmd/rookery/importer/markup"
)

// possibleMention matches a word that could mention a user (@name) or a channel (~name). The word must not directly
// follow a letter, a digit or a character such as "/", because then it is part of an e-mail address or a URL.
var possibleMention = regexp.MustCompile(`(?:^|[^\w@~/.=-])([@~][\w.-]{1,100})`)

// spans converts a text, which is Markdown already. Only mentions become spans of their own.
func (s *Source) spans(text string, team archive.Text) []importer.Span {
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
// A name can end with ".", "_" or "-", but these can also be punctuation. So for "@mia." it tries "mia." first, and
// then "mia".
func (s *Source) parseMention(word string, team archive.Text) (importer.Span, int) {
	sign := word[:1] // "@" or "~"
	for name := word[1:]; name != ""; {
		span := importer.Span{Text: sign + name}
		lower, length := strings.ToLower(name), len(sign)+len(name)
		if sign == "~" {
			if key := channelKey(team, archive.Text(lower)); s.known.channels[key] != nil {
				span.Channel, span.Text = key, "#"+s.known.channels[key].title
				return span, length
			}
		} else if displayName, known := s.known.users[lower]; known {
			span.User, span.Text = importer.Key(lower), "@"+displayName
			return span, length
		}
		switch {
		case sign == "@" && lower == "here":
			span.Here = true // mentions everybody who is online
			return span, length
		case sign == "@" && (lower == "channel" || lower == "all"):
			span.Everyone = true
			return span, length
		}
		shorter := strings.TrimRight(name, "._-")
		if shorter == name {
			break
		}
		name = shorter
	}
	return importer.Span{Text: word}, len(word)
}
