package protocol_test

import (
	"bytes"
	"encoding/json"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// AppendJSON writes the same text as encoding/json without HTML escapes.
func TestAppendJSONMatchesEncodingJSON(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(r *rapid.T) {
		m := rapid.Make[protocol.Message]().Draw(r, "message")
		// For nil slices, AppendJSON writes [] but encoding/json writes null. So the message must not contain any.
		if m.Spans == nil {
			m.Spans = []protocol.Span{}
		}
		if m.Attachments == nil {
			m.Attachments = []protocol.Attachment{}
		}
		m.Reactions = append([]protocol.Reaction{}, m.Reactions...)
		for i := range m.Reactions {
			m.Reactions[i].UserIDs = append([]protocol.UserID{}, m.Reactions[i].UserIDs...)
		}
		times := []*protocol.Instant{&m.SentAt, m.EditedAt, m.DeletedAt, m.PinnedAt, m.LastReplyAt}
		if quote := m.ReplyTo; quote != nil {
			quote.Spans = append([]protocol.Span{}, quote.Spans...)
			times = append(times, &quote.SentAt, quote.DeletedAt)
		}
		for _, at := range times {
			if at != nil {
				*at %= 4_000_000_000_000 // years of four digits
			}
		}
		var want bytes.Buffer
		e := json.NewEncoder(&want)
		e.SetEscapeHTML(false)
		if err := e.Encode(m); err != nil {
			r.Fatal(err)
		}
		text := unescapeSeparators(bytes.TrimSpace(want.Bytes()))
		if got := unescapeSeparators(m.AppendJSON(nil)); !bytes.Equal(got, text) {
			r.Fatalf("AppendJSON wrote\n%s\nwant\n%s", got, text)
		}
	})
}

// unescapeSeparators replaces the escapes of characters that json.Encoder escapes in any case.
func unescapeSeparators(text []byte) []byte {
	text = bytes.ReplaceAll(text, []byte(`\u2028`), []byte("\u2028"))
	text = bytes.ReplaceAll(text, []byte(`\u2029`), []byte("\u2029"))
	return bytes.ReplaceAll(text, []byte(`\ufffd`), []byte("\ufffd"))
}
