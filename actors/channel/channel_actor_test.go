package channel

import (
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestChannelActor sends the main operations to a channel actor, and checks the replies, events and stored rows.
func TestChannelActor(t *testing.T) {
	t.Parallel()
	n := startNode(t)
	channel := n.newChannel()
	alice, owner := by(n.members[0]), protocol.Caller{UserID: n.members[1], Owner: true}
	req := sendRequest(channel, "hello")
	if _, err := do(n, channel, protocol.MessageSend, by(n.outsider), req); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("outsider: %v", err)
	}
	unknown := protocol.NewID[protocol.ChannelID]()
	if _, err := do(n, unknown, protocol.MessageSend, alice, sendRequest(unknown, "x")); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("unknown channel: %v", err)
	}
	if _, err := do(n, unknown, protocol.MessageSend, owner, sendRequest(unknown, "x")); !errors.Is(err, errNoChannel) {
		t.Errorf("unknown channel, owner of the instance: %v", err)
	}
	reply, err := do(n, channel, protocol.MessageSend, alice, req)
	if err != nil {
		t.Fatal(err)
	}
	m := reply.(*protocol.Message)
	if f := n.expectEvent("newMessage"); f.Seq != 1 || f.Epoch == 0 {
		t.Errorf("event %+v", f)
	}
	select {
	case got := <-n.receipts:
		if got.Message != m.ID {
			t.Errorf("receipt %+v", got)
		}
	case <-time.After(time.Minute):
		t.Error("the author's user actor got no receipt")
	}
	if stored, err := n.db.Message(t.Context(), m.ID); err != nil || encode(stored) != encode(m) { // the reply means that it is stored
		t.Errorf("stored %+v: %v", stored, err)
	}
	if _, err := do(n, channel, protocol.ReactionAdd, alice, protocol.AddReaction{MessageID: m.ID, Emoji: "👍"}); err != nil {
		t.Fatal(err)
	}
	n.expectEvent("reactionAdded")
	if _, err := do(n, channel, protocol.MessageEdit, alice, protocol.EditMessage{ID: m.ID, Spans: new(text("edited"))}); err != nil {
		t.Fatal(err)
	}
	n.expectEvent("updateMessage")
	n.node.Send(string(protocol.KindChannel), channel.String(), &protocol.Typing{User: alice.UserID, Active: true})
	n.expectEvent("userTyping")
	reply, err = do(n, channel, protocol.MessageList, alice, protocol.ListMessages{Limit: 50})
	if err != nil {
		t.Fatal(err)
	}
	var page protocol.MessagePage
	if err := json.Unmarshal(reply.(*protocol.PageGrant).Page, &page); err != nil {
		t.Fatal(err)
	}
	if len(page.Messages) != 1 || *page.Messages[0].SearchText != "edited" || len(page.Messages[0].Reactions) != 1 {
		t.Errorf("page %+v", page)
	}
	if _, err := do(n, channel, protocol.MessageDelete, alice, protocol.DeleteMessage{ID: m.ID}); err != nil {
		t.Fatal(err)
	}
	n.expectEvent("deleteMessage")
	reply, err = do(n, channel, protocol.MessageGet, alice, protocol.GetMessage{ID: m.ID})
	if _, isGrant := reply.(*protocol.MessageNotInMemory); err != nil || !isGrant {
		t.Errorf("get: %+v %v", reply, err)
	}
}

// The channel is deleted in Postgres, so Postgres refuses the next message. Clients get an event that withdraws
// it, and the activation stops.
func TestRefusedMessage(t *testing.T) {
	t.Parallel()
	n := startNode(t)
	channel := n.newChannel()
	alice := by(n.members[0])
	if _, err := do(n, channel, protocol.MessageSend, alice, sendRequest(channel, "one")); err != nil {
		t.Fatal(err)
	}
	n.expectEvent("newMessage")
	n.exec(`DELETE FROM channel WHERE id = $1`, channel)
	if _, err := do(n, channel, protocol.MessageSend, alice, sendRequest(channel, "two")); !errors.Is(err, protocol.ErrInternal) {
		t.Errorf("refused message: %v", err)
	}
	n.expectEvent("newMessage")
	n.expectEvent("deleteMessage")
	for {
		_, err := do(n, channel, protocol.MessageList, alice, protocol.ListMessages{Limit: 50})
		if errors.Is(err, protocol.ErrForbidden) {
			return // the answer of the next activation, which knows that there is no channel
		}
		if t.Context().Err() != nil {
			t.Fatal("the activation does not stop")
		}
	}
}

// After a user has sent a message, a timer stores that he has read the channel up to it.
func TestReceiptTimer(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	n := startNode(t)
	channel := n.newChannel()
	alice := n.members[0]
	if _, err := do(n, channel, protocol.MessageSend, by(alice), sendRequest(channel, "hello")); err != nil {
		t.Fatal(err)
	}
	storedReceipt := func() (seq int64) {
		t.Helper()
		if err := n.db.Pool().QueryRow(t.Context(), `SELECT coalesce(max(last_read_seq), 0) FROM read_receipt WHERE user_id = $1 AND channel_id = $2`,
			alice, channel).Scan(&seq); err != nil {
			t.Fatal(err)
		}
		return seq
	}
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for timeout := time.After(time.Minute); storedReceipt() != 1; {
		select {
		case <-tick.C:
		case <-timeout:
			t.Fatal("the receipt was not stored")
		}
	}
}
