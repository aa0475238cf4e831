package conversation

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// doLogged is do with the request's entry in the audit log, as package turn adds it.
func doLogged[Req any](conv *testConversation, op *protocol.Operation, handler func(*State, turn.Turn, Req) (turn.Outcome, error),
	c protocol.Caller, req Req) (any, error) {
	conv.t.Helper()
	t := conv.turn(c)
	t.Audit = op.AuditRecord(&protocol.Command[Req]{Caller: c, Req: req}, t.Self)
	out, err := ifExists(handler)(conv.state, t, req)
	return conv.perform(turn.Audit{Record: t.Audit}.AddTo(out), err)
}

// moderationLog returns the log of the community, newest entry first.
func moderationLog(t *testing.T, env *environment) []protocol.ModerationEntry {
	t.Helper()
	page := protocol.ListModerationLog{CommunityID: env.community, Limit: 50}
	log, err := env.db.ModerationLog(t.Context(), page, protocol.Caller{Owner: true}, protocol.AuditGrant{})
	if err != nil {
		t.Fatal(err)
	}
	return log.Logs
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
		_, err := doLogged(conv, &protocol.MessageDeleteByModerator.Operation, (*State).deleteByModerator, mod,
			protocol.RemoveMessage{MessageID: id, Reason: &reason})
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
