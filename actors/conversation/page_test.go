package conversation

import (
	"bytes"
	"slices"
	"strconv"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// All pages of any size and direction together are the whole conversation.
func TestPages(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	var all []protocol.MessageID // newest first
	for range maxRecent + 40 {
		all = slices.Insert(all, 0, conv.send(env.users[0], "m").ID)
	}
	walk := func(t *testing.T, limit int, direction string) []protocol.MessageID {
		t.Helper()
		got := []protocol.MessageID{}
		req := protocol.ListMessages{Limit: limit, Direction: direction}
		for pages := 0; ; pages++ {
			p := conv.list(req)
			if len(p.Messages) > limit || pages > len(all) {
				t.Fatalf("page of %d, limit %d", len(p.Messages), limit)
			}
			if direction == "newer" {
				got = append(messageIDs(p.Messages), got...)
			} else {
				got = append(got, messageIDs(p.Messages)...)
			}
			if p.ContinuationToken == "" {
				return got
			}
			req.ContinuationToken = p.ContinuationToken
		}
	}
	for _, limit := range []int{1, 7, 50, len(all) / 2, 100} { // with len(all)/2 the last page is full
		for _, direction := range []string{"older", "newer", ""} {
			if got := walk(t, limit, direction); !slices.Equal(got, all) {
				t.Errorf("limit %d %q: %d messages, want %d in order", limit, direction, len(got), len(all))
			}
		}
	}
}

func TestPageTokens(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv, other := env.newChannel(t), env.newChannel(t)
	var sent []*protocol.Message
	for range maxRecent + 10 {
		sent = append(sent, conv.send(env.users[0], "m"))
	}
	elsewhere := other.send(env.users[0], "elsewhere")
	conv.flush()
	other.flush()
	first := conv.list(protocol.ListMessages{Limit: 5})
	// The token still works after the last message of its page was deleted.
	last := first.Messages[4].ID
	conv.mustDelete(by(env.users[0]), last)
	n := len(sent)
	for name, c := range map[string]struct {
		token string
		newer bool
		want  []*protocol.Message // newest first
	}{
		"after a deletion":        {first.ContinuationToken, false, []*protocol.Message{sent[n-6], sent[n-7]}},
		"newer than the same":     {first.ContinuationToken, true, []*protocol.Message{sent[n-3], sent[n-4]}},
		"id in memory":            {sent[n-2].ID.String(), false, []*protocol.Message{sent[n-3], sent[n-4]}},
		"id in Postgres":          {sent[3].ID.String(), false, []*protocol.Message{sent[2], sent[1]}},
		"id in Postgres, newer":   {sent[3].ID.String(), true, []*protocol.Message{sent[5], sent[4]}},
		"id of a deleted message": {last.String(), false, nil},
		"seq of the same, newer":  {strconv.Itoa(n - 4), true, []*protocol.Message{sent[n-3], sent[n-4]}},
		"id of elsewhere":         {elsewhere.ID.String(), false, nil},
		"id of elsewhere, newer":  {elsewhere.ID.String(), true, nil},
		"place of elsewhere":      {protocol.Cursor{In: other.place(), Seq: 1}.Token(), true, nil},
		"junk":                    {"junk", false, nil},
		"before the beginning":    {protocol.Cursor{In: conv.place(), Seq: 1}.Token(), false, nil},
		"after the end":           {protocol.Cursor{In: conv.place(), Seq: int64(n)}.Token(), true, nil},
	} {
		req := protocol.ListMessages{Limit: 2, ContinuationToken: c.token}
		if c.newer {
			req.Direction = "newer"
		}
		want := []protocol.MessageID{}
		for _, m := range c.want {
			want = append(want, m.ID)
		}
		if got := conv.list(req); !slices.Equal(messageIDs(got.Messages), want) || (got.ContinuationToken != "") != (c.want != nil) {
			t.Errorf("%s: %v, token %q", name, messageIDs(got.Messages), got.ContinuationToken)
		}
	}
}

// The first page is encoded once per change.
func TestFirstPageIsKept(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	m := conv.send(alice, "a")
	page := func() *protocol.PageGrant {
		t.Helper()
		reply, err := do(conv, (*State).listMessages, by(alice), protocol.ListMessages{Limit: 50})
		if err != nil {
			t.Fatal(err)
		}
		return reply.(*protocol.PageGrant)
	}
	for name, change := range map[string]func(){
		"send": func() { conv.send(alice, "b") },
		"edit": func() {
			_, _ = do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: m.ID, Spans: new(text("c"))})
		},
		"react": func() {
			_, _ = do(conv, (*State).addReaction, by(alice), protocol.AddReaction{MessageID: m.ID, Emoji: "x"})
		},
	} {
		before := page()
		if page() != before {
			t.Errorf("before %s: the page was encoded twice", name)
		}
		change()
		if string(page().Page) == string(before.Page) {
			t.Errorf("%s did not change the page", name)
		}
	}
	conv.flush()
}

// A message changes while its page is read from Postgres. The client has already received the event, so the
// page must show the change.
func TestPageChangedDuringRead(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	old := conv.send(alice, "old")
	for range 5 {
		conv.send(alice, "older")
	}
	conv.sendUntilEvicted(alice)
	conv.flush()
	for name, startRead := range map[string]func() turn.Outcome{
		"page": func() turn.Outcome {
			return conv.state.storedPage(conv.turn(by(alice)), protocol.PageGrant{Limit: 3, Newer: true})
		},
		"around": func() turn.Outcome {
			out, err := conv.state.Around(conv.turn(by(alice)), old.ID, 5)
			if err != nil {
				t.Fatal(err)
			}
			return out
		},
	} {
		continuation, err := startRead().Task(conv.ctx)
		if err != nil {
			t.Fatal(err)
		}
		edited := name + " edited"
		if _, err := do(conv, (*State).editMessage, by(alice), protocol.EditMessage{ID: old.ID, Spans: new(text(edited))}); err != nil {
			t.Fatal(err)
		}
		reply, err := conv.perform(continuation(conv.turn(protocol.Caller{})))
		if err != nil {
			t.Fatal(err)
		}
		if page := reply.(*protocol.PageGrant).Page; !bytes.Contains(page, []byte(edited)) {
			t.Errorf("%s shows the old text: %s", name, page)
		}
	}
}
