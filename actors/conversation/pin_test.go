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
	list, err := conv.db.Pins(conv.ctx, conv.channel, protocol.MessageID{}, 10)
	if err != nil {
		t.Fatal(err)
	}
	return list
}

// moderationLog returns the log of the community, newest entry first.
func moderationLog(t *testing.T, env *environment) []protocol.ModerationEntry {
	t.Helper()
	log, err := env.db.ModerationLog(t.Context(), env.community, "", 50, 0)
	if err != nil {
		t.Fatal(err)
	}
	return log.Logs
}

func TestPins(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	mod := protocol.Caller{UserID: env.users[0], Owner: true}
	first, second := conv.send(env.users[1], "first"), conv.send(env.users[2], "second")
	pin := func(id protocol.MessageID) error {
		conv.now++
		_, err := do(conv, (*State).pinMessage, mod, protocol.PinMessage{MessageID: id})
		return err
	}
	unpin := func(id protocol.MessageID) error {
		_, err := do(conv, (*State).unpinMessage, mod, protocol.UnpinMessage{MessageID: id})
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
	if next, err := conv.db.Pins(conv.ctx, conv.channel, second.ID, 10); err != nil || len(next) != 1 || next[0].ID != first.ID {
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

// A message that a moderator removed is hidden everywhere, but its row keeps the content and the reason.
func TestRemoveMessage(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	mod := protocol.Caller{UserID: env.users[0], Owner: true}
	kept, bad := conv.send(env.users[1], "kept"), conv.send(env.users[2], "bad")
	reason := "rude"
	remove := func(id protocol.MessageID) error {
		_, err := do(conv, (*State).deleteByModerator, mod, protocol.RemoveMessage{MessageID: id, Reason: &reason})
		return err
	}
	if _, err := do(conv, (*State).pinMessage, mod, protocol.PinMessage{MessageID: bad.ID}); err != nil {
		t.Fatal(err)
	}
	wantError(t, remove(newMessageID()), errNoMessage)
	conv.events = nil
	if err := remove(bad.ID); err != nil {
		t.Fatal(err)
	}
	if got := eventNames(conv.events); !slices.Equal(got, []string{"messageUnpinned", "deleteMessage"}) || !strings.Contains(string(conv.events[1].Payload), `"directMessageGroupId":null`) {
		t.Errorf("events %v", conv.events)
	}
	wantError(t, remove(bad.ID), errRemoved)
	for _, restarted := range []bool{false, true} {
		if restarted {
			conv.restart()
		}
		if page := conv.list(protocol.ListMessages{Limit: 10}); !slices.Equal(messageIDs(page.Messages), []protocol.MessageID{kept.ID}) {
			t.Errorf("restarted %v: page %v", restarted, messageIDs(page.Messages))
		}
		if page := decodePage(t, conv.storedPage(protocol.PageGrant{Limit: 10})); !slices.Equal(messageIDs(page.Messages), []protocol.MessageID{kept.ID}) {
			t.Errorf("restarted %v: page from Postgres %v", restarted, messageIDs(page.Messages))
		}
		wantError(t, remove(bad.ID), errRemoved)
		_, err := do(conv, (*State).pinMessage, mod, protocol.PinMessage{MessageID: bad.ID})
		wantError(t, err, errNoMessage)
		_, err = do(conv, (*State).editMessage, by(env.users[2]), protocol.EditMessage{ID: bad.ID, Spans: new(text("again"))})
		wantError(t, err, errNoMessage)
	}
	if list := storedPins(t, conv); len(list) != 0 {
		t.Errorf("pins = %+v", list)
	}
	var storedReason string
	var wasPinned bool
	var spans int
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT deleted_by_reason, pinned, json_array_length(spans) FROM message WHERE id = $1 AND deleted_by = $2 AND deleted_at IS NOT NULL`,
		bad.ID, mod.UserID).Scan(&storedReason, &wasPinned, &spans); err != nil || storedReason != reason || wasPinned || spans != 1 {
		t.Errorf("row: %q, pinned %v, %d spans, %v", storedReason, wasPinned, spans, err)
	}
	entry := moderationLog(t, env)[0]
	if entry.Action != protocol.LogDeleteMessage || *entry.Reason != reason || *entry.TargetMessageID != bad.ID || entry.TargetUserID != nil ||
		!strings.Contains(string(entry.Metadata), env.users[2].String()) {
		t.Errorf("entry = %+v %s", entry, entry.Metadata)
	}
	if m := conv.send(env.users[1], "next"); m.Seq != bad.Seq+1 {
		t.Errorf("seq %d after %d", m.Seq, bad.Seq)
	}
}

// Memory removes a deleted alias group from mentions in the same way as Postgres.
func TestAliasDeleted(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	group := protocol.NewID[protocol.AliasGroupID]()
	env.exec(t, `INSERT INTO alias_group (id, name, community_id) VALUES ($1, $2, $3)`, group, group.String(), env.community)
	name := group.String()
	req := conv.sendRequest("hello")
	req.Spans = append(req.Spans, protocol.SpanInput{Type: protocol.SpanAlias, Text: &name, AliasID: &name})
	if _, err := do(conv, (*State).sendMessage, by(env.users[1]), req); err != nil {
		t.Fatal(err)
	}
	conv.flush()
	env.exec(t, `DELETE FROM alias_group WHERE id = $1`, group)
	if _, err := conv.state.removeDeletedAlias(conv.turn(protocol.Caller{}), &protocol.AliasDeleted{Group: group}); err != nil {
		t.Fatal(err)
	}
	inMemory := conv.list(protocol.ListMessages{Limit: 10})
	if inMemory.Messages[0].Spans[1].AliasID != nil {
		t.Errorf("spans in memory: %+v", inMemory.Messages[0].Spans)
	}
	if stored := decodePage(t, conv.storedPage(protocol.PageGrant{Limit: 10})); stored.Messages[0].Spans[1].AliasID != nil {
		t.Errorf("stored spans: %+v", stored.Messages[0].Spans)
	}
}
