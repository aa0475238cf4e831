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
	text = text[:min(len(text), markup.MaxText)]
	for piece, isCode := range markup.Pieces(text) {
		if isCode {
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
	for name := word[1:]; name != ""; {
		span, lower := importer.Span{Text: word[:1] + name}, strings.ToLower(name)
		if word[0] == '~' {
			if key := channelKey(team, archive.Text(lower)); s.known.channels[key] != nil {
				span.Channel, span.Text = key, "#"+s.known.channels[key].title
				return span, 1 + len(name)
			}
		} else if _, known := s.known.users[lower]; known {
			span.User, span.Text = importer.Key(lower), "@"+s.known.users[lower]
			return span, 1 + len(name)
		}
		switch {
		case word[0] == '@' && lower == "here":
			span.Here = true
			return span, 1 + len(name)
		case word[0] == '@' && (lower == "channel" || lower == "all"):
			span.Everyone = true
			return span, 1 + len(name)
		}
		shorter := strings.TrimRight(name, "._-")
		if shorter == name {
			break
		}
		name = shorter
	}
	return importer.Span{Text: word}, len(word)
}
