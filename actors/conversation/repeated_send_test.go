package conversation

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestRecentSendsAreLimited(t *testing.T) {
	s := newRecentSends()
	for i := range 3 * maxSends {
		s.add(sentMessage{id: protocol.MessageID{byte(i), byte(i >> 8)}, author: protocol.UserID{1}, nonce: string(rune('a' + i)), at: 1})
	}
	if len(s.list) > maxSends || len(s.byKey) > 2*maxSends {
		t.Errorf("%d sends, %d keys", len(s.list), len(s.byKey))
	}
	s.expire(2+sendsKeptFor, maxSends)
	if len(s.list)+len(s.byKey) != 0 {
		t.Errorf("after their expiry: %d sends, %d keys", len(s.list), len(s.byKey))
	}
}

// A request with the id or the nonce of an earlier one gets the message of that one, also from a new owner.
func TestRepeatedSend(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	r := conv.sendRequest("once")
	r.Nonce = "n1"
	first, err := do(conv, (*State).sendMessage, by(alice), r)
	if err != nil {
		t.Fatal(err)
	}
	repeat := func(c protocol.Caller, change func(*protocol.SendMessage)) any {
		t.Helper()
		r := r
		change(&r)
		got, err := do(conv, (*State).sendMessage, c, r)
		if err != nil {
			t.Fatal(err)
		}
		return got
	}
	otherID := func(r *protocol.SendMessage) { r.ID = newMessageID() }
	for range 2 {
		if got := repeat(by(alice), func(*protocol.SendMessage) {}); string(encode(got)) != string(encode(first)) {
			t.Errorf("same id gave %+v", got)
		}
		if got := repeat(by(alice), otherID); string(encode(got)) != string(encode(first)) {
			t.Errorf("same nonce gave %+v", got)
		}
		conv.restart()
	}
	if got := repeat(by(bob), otherID).(*protocol.Message); got.ID == r.ID {
		t.Error("a nonce of one author applies to another author")
	}
	conv.now += sendsKeptFor + 1
	if got := repeat(by(alice), otherID).(*protocol.Message); got.ID == r.ID {
		t.Error("a nonce does not expire")
	}
	conv.flush()
	if got := conv.storedSeqs(); !slices.Equal(got, []int64{1, 2, 3}) {
		t.Errorf("seqs %v", got)
	}
}

// TestDelayedSend repeats a send a month later, after something has happened to its message.
func TestDelayedSend(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	alice, bob := env.users[0], env.users[1]
	type id = protocol.MessageID
	for _, c := range []struct {
		name      string
		meanwhile func(*testConversation, id)
		author    protocol.UserID
		want      string
	}{
		{"in memory", func(*testConversation, id) {}, alice, "same"},
		{"evicted", func(c *testConversation, _ id) { c.sendUntilEvicted(bob) }, alice, "same"},
		{"new owner", func(c *testConversation, _ id) { c.restart() }, alice, "same"},
		{"deleted", func(c *testConversation, m id) { c.mustDelete(by(alice), m) }, alice, "gone"},
		{"removed", func(c *testConversation, m id) { c.mustRemove(bob, m) }, alice, "gone"},
		{"other author", func(c *testConversation, m id) { c.mustDelete(by(alice), m) }, bob, "new"},
	} {
		conv := env.newChannel(t)
		r := conv.sendRequest("once")
		r.Nonce, r.Delayed = "the same in each channel", true
		conv.mustPerform(conv.state.sendMessage(conv.turn(by(alice)), r))
		if len(conv.state.pendingReceipts) > 0 {
			t.Errorf("%s: the send has marked the channel as read", c.name)
		}
		first := r.ID
		c.meanwhile(conv, first)
		conv.now += 31 * 24 * 3600 * 1000
		r.ID = newMessageID()
		reply, err := do(conv, (*State).sendMessage, by(c.author), r)
		names := map[id]string{first: "same", r.ID: "new"}
		var got string
		switch m := reply.(type) {
		case *protocol.Message:
			got = names[m.ID]
		case *protocol.MessageNotInMemory:
			got = names[m.ID]
		}
		if protocol.HasCode(err, protocol.CodeGone) {
			got = "gone"
		}
		if got != c.want {
			t.Errorf("%s: got %q (%v), want %q", c.name, got, err, c.want)
		}
	}
}

// Clients ask whether a message was stored by repeating its nonce without content.
func TestEmptyRetryOnlyAsks(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newGroup(t), by(env.users[0])
	send, ask := conv.sendRequest("once"), conv.sendRequest("")
	send.Nonce, ask.Nonce, ask.Delayed = "n", "n", true
	if _, err := do(conv, (*State).sendMessage, alice, ask); !protocol.HasCode(err, protocol.CodeInvalid) {
		t.Errorf("before the send: %v", err)
	}
	out, err := conv.state.sendMessage(conv.turn(alice), send)
	if out.Task != nil {
		t.Error("an ordinary send waits for a query")
	}
	conv.mustPerform(out, err)
	conv.now += sendsKeptFor + 1
	if got, err := do(conv, (*State).sendMessage, alice, ask); err != nil || got.(*protocol.Message).ID != send.ID {
		t.Errorf("after the send: %v, %v", got, err)
	}
}
