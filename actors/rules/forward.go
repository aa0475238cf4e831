package rules

import (
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

var errNotForwardable = protocol.BadRequest(protocol.ReasonNotForwardable, "This message cannot be forwarded")

// ForwardOf returns the content of a forward of original. The spans lack the fallback.
func ForwardOf(original *protocol.Message) ([]protocol.SpanInput, *protocol.MessageExtra, error) {
	content := original.Extra.WithoutPreviews() // their images belong to the original
	extra := &protocol.MessageExtra{}
	for _, p := range partsOf(&content) {
		if p.notForwardable {
			return nil, nil, errNotForwardable
		}
		if p.copyTo != nil {
			p.copyTo(extra)
		}
	}
	// It names no channel: clients look the name up, and so find only those that their user can see.
	source := protocol.Forwarded{SentAt: original.SentAt.Ptr(), ChannelID: original.ChannelID, MessageID: &original.ID}
	if content.Forwarded != nil { // forwards don't nest
		source = *content.Forwarded
		source.From = ""
	} else if thread := content.Thread; thread != nil && !thread.Automatic && !original.HasForeignThreadName() {
		source.Title = thread.Name
	}
	var spans []protocol.SpanInput
	for _, span := range OwnSpans(original) {
		spans = append(spans, forwardedSpan(span))
	}
	if len(spans) == 0 {
		spans = append(spans, protocol.SpanInput{Type: protocol.SpanPlaintext, Text: new("")})
	}
	extra.Forwarded = &source
	if original.Extra != nil {
		extra.RemovedPreviews = original.Extra.RemovedPreviews
	}
	return spans, extra, nil
}

// forwardedSpan copies a span. Mentions of groups become text, because they mean others in another place. That of a user
// stays, so that it loses the name when the account is deleted.
func forwardedSpan(s protocol.Span) protocol.SpanInput {
	isChannelLink := s.Type == protocol.SpanCommunity && strings.HasPrefix(protocol.ValueOr(s.Text, ""), "#")
	switch {
	case s.SpecialKind != nil || s.Type == protocol.SpanSpecial || s.Type == protocol.SpanRole || s.Type == protocol.SpanAlias:
		s = AsText(s)
	case isChannelLink || s.Type == protocol.SpanChannel:
		s.Text = new(protocol.PrivateChannelMention)
	}
	return protocol.SpanInput{
		Type: s.Type, Text: s.Text,
		UserID: idText(s.UserID), CommunityID: idText(s.CommunityID), ChannelID: idText(s.ChannelID), EmojiID: idText(s.EmojiID),
		Bold: s.Bold, Italic: s.Italic, Strikethrough: s.Strikethrough, Code: s.Code, Literal: s.Literal,
	}
}

func idText[T any](id *protocol.ID[T]) *string {
	if id == nil {
		return nil
	}
	return new(id.String())
}

// ClearedForward returns a forward, or the results of a poll, without its content. The name of its thread stays, because
// that was not copied.
func ClearedForward(forward protocol.Message) protocol.Message {
	extra := &protocol.MessageExtra{Forwarded: &protocol.Forwarded{Deleted: true}, Thread: forward.Thread()}
	if forward.Extra != nil && forward.Extra.Announces == protocol.AnnouncesPollResults {
		extra.Forwarded, extra.Announces = nil, protocol.AnnouncesPollResults
	}
	forward.Spans = AddFallback(forward.ID, nil, extra)
	forward.SearchText, forward.Attachments = SearchText(forward.Spans), []protocol.Attachment{}
	forward.SetExtra(extra)
	return forward
}

// RestoredForward undoes ClearedForward, except for link previews, whose images are deleted. The thread stays as it is now.
func RestoredForward(cleared protocol.Message, spans []protocol.Span, extra *protocol.MessageExtra,
	files []protocol.Attachment) protocol.Message {
	m := cleared
	m.Spans, m.Extra, m.Attachments = spans, new(extra.WithoutPreviews()), files
	m.Extra.RemovedPreviews = extra.RemovedPreviews
	m = withThread(m, cleared.Thread())
	m.SetExtra(m.Extra)
	return m
}
