package persistence_test

import (
	"bytes"
	"encoding/json"
	"reflect"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Embeds of every kind of message are stored, and come back alone and on pages. Ordinary messages have none, and their JSON
// does not mention them.
func TestMessageExtraIsStored(t *testing.T) {
	t.Parallel()
	m := newMessages(t)
	extra := &protocol.MessageExtra{
		Name: "Harbour <watch>", Bot: true, FallbackSpans: 1, Forwarded: &protocol.Forwarded{From: "#general"},
		Embeds: []protocol.Embed{{Title: "Build \u2028 failed", Color: 0xdc2626, Fields: []protocol.EmbedField{{Name: "a", Value: "b", Inline: true}}}},
	}
	newMessage := func(seq int64, extra *protocol.MessageExtra, mentioned, parent *protocol.MessageID) *protocol.Message {
		id, text := protocol.NewID[protocol.MessageID](), "text"
		span := protocol.Span{ID: protocol.AnyID(id), MessageID: id, Type: protocol.SpanPlaintext, Text: &text}
		if mentioned != nil {
			span.UserID = &m.user
		}
		return &protocol.Message{
			ID: id, ChannelID: &m.channel, AuthorID: &m.user, Seq: seq, SentAt: protocol.Instant(seq), ParentMessageID: parent,
			Spans: []protocol.Span{span}, Reactions: []protocol.Reaction{}, Attachments: []protocol.Attachment{}, Extra: extra,
		}
	}
	plain, alone := newMessage(1, nil, nil, nil), newMessage(2, extra, nil, nil)
	sent := []*protocol.Message{plain, alone, newMessage(3, extra, &plain.ID, nil), newMessage(4, extra, nil, &plain.ID), newMessage(5, nil, nil, &plain.ID)}
	for _, message := range sent {
		m.mustStore(&persistence.MessageRow{Message: message})
	}
	for _, want := range sent {
		got, err := m.db.Message(t.Context(), want.ID)
		if err != nil || !reflect.DeepEqual(got.Extra, want.Extra) {
			t.Errorf("message %d: got %+v, %v, want %+v", want.Seq, got, err, want.Extra)
		}
	}
	page, err := m.db.MessagePage(t.Context(), protocol.InChannel(m.channel), protocol.PageGrant{Limit: 10})
	if err != nil {
		t.Fatal(err)
	}
	var shown struct{ Messages []json.RawMessage }
	if err := json.Unmarshal(page.Text, &shown); err != nil || len(shown.Messages) != 3 {
		t.Fatalf("%s, %v, want 3 messages", page.Text, err)
	}
	for i, raw := range shown.Messages { // the newest first
		want := sent[2-i]
		if bytes.Contains(raw, []byte(`"extra"`)) != (want.Extra != nil) || want.Extra != nil && !bytes.Contains(raw, want.Extra.AppendJSON(nil)) {
			t.Errorf("message %d on the page is %s", want.Seq, raw)
		}
	}
}
