package conversation

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func wantError(t *testing.T, err error, want *protocol.Error) {
	t.Helper()
	if got, ok := errors.AsType[*protocol.Error](err); !ok || got.Code != want.Code || got.Message != want.Message {
		t.Errorf("error = %v, want %v", err, want)
	}
}

// storedPins returns the pins of a channel in the order in which they were added.
func storedPins(t *testing.T, conv *testConversation) []protocol.PinnedMessage {
	t.Helper()
	conv.flush()
	list, err := conv.db.Pins(conv.ctx, protocol.InChannel(conv.channel), protocol.MessageID{}, 10)
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func TestPins(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	mod := protocol.Caller{UserID: env.users[0], Owner: true}
	first, second := conv.send(env.users[1], "first"), conv.send(env.users[2], "second")
	pin := func(id protocol.MessageID) error {
		conv.now++
		_, err := doLogged(conv, &protocol.MessagePin.Operation, (*State).pinMessage, mod, protocol.PinMessage{MessageID: id})
		return err
	}
	unpin := func(id protocol.MessageID) error {
		_, err := doLogged(conv, &protocol.MessageUnpin.Operation, (*State).unpinMessage, mod, protocol.UnpinMessage{MessageID: id})
		return err
	}
	wantError(t, pin(newMessageID()), errNoMessage)
	wantError(t, unpin(second.ID), errNotPinned)
	conv.events = nil
	for _, id := range []protocol.MessageID{second.ID, first.ID} {
		if err := pin(id); err != nil {
			t.Fatal(err)
		}
	}
	wantError(t, pin(first.ID), errPinned)
	if got := eventNames(conv.events); !slices.Equal(got, []string{"messagePinned", "messagePinned"}) || !strings.Contains(string(conv.events[0].Payload), `"pinnedBy":"`+mod.UserID.String()) {
		t.Errorf("events %v", got)
	}
	list := storedPins(t, conv)
	if len(list) != 2 || list[0].ID != second.ID || list[1].ID != first.ID || list[0].Author.ID != env.users[2] || *list[0].PinnedBy != mod.UserID || len(list[0].Spans) != 1 {
		t.Fatalf("pins = %+v", list)
	}
	if next, err := conv.db.Pins(conv.ctx, protocol.InChannel(conv.channel), second.ID, 10); err != nil || len(next) != 1 || next[0].ID != first.ID {
		t.Errorf("second page of pins: %+v, %v", next, err)
	}
	if page := conv.list(protocol.ListMessages{Limit: 10}); !page.Messages[0].Pinned || page.Messages[0].PinnedAt == nil {
		t.Errorf("the page does not show the pin: %+v", page.Messages[0])
	}
	conv.restart()
	wantError(t, pin(first.ID), errPinned)
	if err := unpin(second.ID); err != nil {
		t.Fatal(err)
	}
	if list := storedPins(t, conv); len(list) != 1 || list[0].ID != first.ID {
		t.Errorf("pins = %+v", list)
	}
	entries := moderationLog(t, env)
	if len(entries) != 3 || entries[0].Action != protocol.LogUnpin || entries[2].Action != protocol.LogPin || *entries[2].TargetMessageID != second.ID ||
		*entries[2].ModeratorID != mod.UserID || string(entries[2].Metadata) != "null" || entries[2].TargetUserID != nil {
		t.Errorf("log = %+v", entries)
	}

	// Deleting a pinned message first publishes messageUnpinned, because clients then fetch the pins again.
	conv.events = nil
	conv.mustDelete(mod, first.ID)
	if got := eventNames(conv.events); !slices.Equal(got, []string{"messageUnpinned", "deleteMessage"}) || !strings.Contains(string(conv.events[0].Payload), first.ID.String()) {
		t.Errorf("events %v", got)
	}
	parent := conv.send(env.users[1], "parent")
	reply, err := do(conv, (*State).sendReply, protocol.Caller{UserID: env.users[1]}, replyRequest(parent.ID, "reply"))
	if err != nil {
		t.Fatal(err)
	}
	conv.events = nil
	if err := pin(reply.(*protocol.Message).ID); err != nil {
		t.Fatal(err)
	}
	if got := eventNames(conv.events); !slices.Equal(got, []string{"messagePinned", "updateThreadReply"}) || !strings.Contains(string(conv.events[1].Payload), `"pinned":true`) {
		t.Errorf("events of a reply %v", got)
	}
	conv.events = nil
	if _, err := do(conv, (*State).deleteByModerator, mod, protocol.RemoveMessage{MessageID: parent.ID}); err != nil {
		t.Fatal(err)
	}
	if got := eventNames(conv.events); !slices.Equal(got, []string{"messageUnpinned", "deleteMessage"}) {
		t.Errorf("events of a deleted thread with a pin: %v", got)
	}
	if list := storedPins(t, conv); len(list) != 0 {
		t.Errorf("pins of a deleted thread: %+v", list)
	}
	plain := conv.send(env.users[1], "parent")
	if _, err := do(conv, (*State).sendReply, protocol.Caller{UserID: env.users[1]}, replyRequest(plain.ID, "reply")); err != nil {
		t.Fatal(err)
	}
	conv.mustDelete(mod, plain.ID)
	if m, err := conv.db.Message(conv.ctx, reply.(*protocol.Message).ID); err == nil && m != nil {
		t.Errorf("reply in a deleted thread: %+v", m)
	}
	conv.send(env.users[1], "first")

	t.Run("refused", func(t *testing.T) {
		conv.refuseNext = true
		if err := pin(second.ID); err == nil {
			t.Fatal("the caller got a success for a refused pin")
		}
		conv.flush()
		if list := storedPins(t, conv); len(list) != 0 {
			t.Errorf("pins = %+v", list)
		}
		if err := pin(second.ID); err != nil {
			t.Errorf("pin again: %v", err)
		}
	})
}
