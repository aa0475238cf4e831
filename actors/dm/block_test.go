package dm

import (
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// A block refuses messages in every group of two members, also in one that has shrunk to two, but not in a
// larger one.
func TestBlockInGroups(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	writer := writebehind.New(db.DB, writebehind.Config{})
	n := startNode(t, db.DB, writer)
	two, three := db.newGroup([2]protocol.UserID{}, []protocol.UserID{alice, bob}), db.newGroup([2]protocol.UserID{}, []protocol.UserID{alice, bob, carol})
	send := func(by protocol.UserID, group protocol.GroupID) error {
		text := "hello"
		return n.ask(group, &protocol.Command[protocol.SendMessage]{Caller: protocol.Caller{UserID: by}, Req: protocol.SendMessage{
			ID: protocol.NewID[protocol.MessageID](), DirectMessageGroupID: &group, Spans: []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: &text}},
		}})
	}
	expectForbidden := func(what string, err error) {
		t.Helper()
		if !protocol.HasCode(err, protocol.CodeForbidden) {
			t.Errorf("%s: %v, want forbidden", what, err)
		}
	}
	expectSuccess := func(what string, err error) {
		t.Helper()
		if err != nil {
			t.Errorf("%s: %v", what, err)
		}
	}
	notifyGroup := func(blocked bool) { // as user actors do after a change of a block
		t.Helper()
		groups, err := db.GroupsAffectedByBlock(t.Context(), bob, alice)
		if err != nil || !slices.Equal(groups, []protocol.GroupID{two}) {
			t.Fatalf("groups with only alice and bob: %v, %v", groups, err)
		}
		expectSuccess("notify the group", n.ask(two, &protocol.PairBlocked{Blocked: blocked}))
	}

	expectSuccess("before the block", send(bob, two))
	_, err := db.BlockUser(t.Context(), alice, bob, protocol.InstantOf(time.Now()))
	expectSuccess("block", err)
	notifyGroup(true)
	expectForbidden("blocked user", send(bob, two))
	expectForbidden("blocking user", send(alice, two))
	expectForbidden("add a third member", n.ask(two, &protocol.Command[protocol.AddDirectMembers]{
		Caller: protocol.Caller{UserID: bob}, Req: protocol.AddDirectMembers{UserIDs: []protocol.UserID{carol}},
	}))
	expectSuccess("in a group of three", send(bob, three))
	expectSuccess("leave", n.ask(three, &protocol.Command[protocol.LeaveDirect]{Caller: protocol.Caller{UserID: carol}}))
	expectForbidden("in a group that has shrunk", send(bob, three))

	db.exec(`DELETE FROM direct_message_group_member WHERE group_id = $1`, three)
	expectSuccess("unblock", db.UnblockUser(t.Context(), alice, bob))
	notifyGroup(false)
	expectSuccess("after the block", send(bob, two))
	n.stop()
	if err := writer.Close(t.Context()); err != nil {
		t.Error(err)
	}
}

// A group that has shrunk to two members reads whether they block each other.
func TestShrunkGroupReadsBlock(t *testing.T) {
	s := &State{group: &persistence.Group{IsGroup: true, Members: []protocol.UserID{alice, bob, carol, {4}}}}
	if out := s.removeMember(protocol.UserID{4}); len(out.Timers) != 0 {
		t.Errorf("three members: %+v", out)
	}
	out := s.removeMember(carol)
	if len(out.Timers) != 1 {
		t.Fatalf("two members: %+v", out)
	}
	if _, ok := out.Timers[0].Msg.(*protocol.PairBlocked); !ok {
		t.Errorf("timer %+v", out.Timers[0])
	}
}

// A new block applies even if Postgres does not answer, but not to a group that a third member has joined.
func TestBlockAppliesBeforeRead(t *testing.T) {
	for _, members := range [][]protocol.UserID{{alice, bob}, {alice, bob, carol}} {
		s := &State{group: &persistence.Group{IsGroup: true, Members: members}}
		if _, err := s.updateBlock(turn.Turn{}, &protocol.PairBlocked{Blocked: true}); err != nil || s.isBlocked() != (len(members) == 2) {
			t.Errorf("%d members: blocked %t, %v", len(members), s.isBlocked(), err)
		}
	}
}
