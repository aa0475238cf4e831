package slack

import (
	"cmp"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/markup"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/slack"
)

// spans converts tagged Markdown. Each mention becomes a span of its own.
func (s *Source) spans(tagged string) []importer.Span {
	w := &markup.SpanWriter{}
	for piece := range slack.Pieces(tagged) {
		w.Add(s.convertPiece(piece))
	}
	return w.Spans()
}

// withNames converts tagged Markdown to Markdown in which mentions are names.
func (s *Source) withNames(tagged string) string { return markup.Plain(s.spans(tagged)) }

func (s *Source) convertPiece(p slack.Piece) importer.Span {
	switch p.Kind {
	case slack.UserPiece:
		name := cmp.Or(s.people.names[p.ID], p.Text, p.ID)
		return importer.Span{User: importer.Key(p.ID), Text: "@" + strings.TrimPrefix(name, "@")}
	case slack.ChannelPiece:
		name := cmp.Or(s.channels[p.ID], protocol.PrivateChannelMention) // not p.Text: an export may not list private channels
		return importer.Span{Channel: importer.Key(p.ID), Text: "#" + strings.TrimPrefix(name, "#")}
	default:
		return importer.Span{Text: p.Text, Here: p.Kind == slack.HerePiece, Everyone: p.Kind == slack.EveryonePiece}
	}
}
