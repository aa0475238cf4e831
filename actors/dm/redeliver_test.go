package dm

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// A node stores a change of members and crashes before all nodes have acknowledged it. When the group is loaded
// again, all nodes put the sockets of the members into the topic and remove all others.
func TestRedeliverMembers(t *testing.T) {
	t.Parallel()
	db := newDB(t)
	byAlice := protocol.Caller{UserID: alice}
	leave := &protocol.Command[protocol.LeaveDirect]{Caller: byAlice}
	changes := []struct {
		name          string
		pair          [2]protocol.UserID
		before, after []protocol.UserID
		change        any
		posts         int // messages about the change
	}{
		{name: "leave", before: []protocol.UserID{alice, bob}, change: leave, after: []protocol.UserID{bob}, posts: 1},
		{name: "last member leaves", before: []protocol.UserID{alice}, change: leave},
		{
			name: "add", before: []protocol.UserID{alice, bob}, after: []protocol.UserID{alice, bob, carol}, posts: 1,
			change: &protocol.Command[protocol.AddDirectMembers]{Caller: byAlice, Req: protocol.AddDirectMembers{UserIDs: []protocol.UserID{carol}}},
		},
		{
			name: "open again", pair: [2]protocol.UserID{alice, bob}, before: []protocol.UserID{alice}, after: []protocol.UserID{alice, bob},
			change: &protocol.GroupOpened{Users: []protocol.UserID{alice, bob}},
		},
	}

	// The first node has a closed writer, so it cannot store that a change was acknowledged, nor the message about it.
	closed := writebehind.New(db.DB, writebehind.Config{})
	if err := closed.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	first := startNode(t, db.DB, closed)
	groups := make([]protocol.GroupID, len(changes))
	for i, c := range changes {
		groups[i] = db.newGroup(c.pair, c.before)
		if err := first.ask(groups[i], c.change); (err != nil) != (c.posts > 0) {
			t.Errorf("%s: %v", c.name, err)
		}
	}
	first.stop()

	writer := writebehind.New(db.DB, writebehind.Config{})
	next := startNode(t, db.DB, writer)
	compare := func(a, b protocol.UserID) int { return bytes.Compare(a[:], b[:]) }
	outsider := &protocol.Command[protocol.GetDirect]{Caller: protocol.Caller{UserID: protocol.UserID{9}}}
	for i, c := range changes {
		if err := next.ask(groups[i], outsider); !errors.Is(err, protocol.ErrForbidden) { // loads the group
			t.Errorf("%s: outsider: %v", c.name, err)
		}
		joined, kept := next.nextRedelivery(groups[i])
		slices.SortFunc(joined, compare)
		kept = slices.SortedFunc(slices.Values(kept), compare) // a copy, because the actor uses the list
		if !slices.Equal(joined, c.after) || !slices.Equal(kept, c.after) {
			t.Errorf("%s: %v joined and %v stayed, want %v", c.name, joined, kept, c.after)
		}
	}
	next.stop()
	if err := writer.Close(t.Context()); err != nil {
		t.Error(err)
	}
	for i, c := range changes {
		var posts, unposted int
		err := db.Pool().QueryRow(t.Context(), `SELECT count(*), (SELECT count(*) FROM unposted_member_change)
			FROM message WHERE direct_message_group_id = $1 AND author_id = $2`, groups[i], alice).Scan(&posts, &unposted)
		if err != nil || posts != c.posts || unposted != 0 {
			t.Errorf("%s: %d messages and %d unposted changes, %v, want %d and 0", c.name, posts, unposted, err, c.posts)
		}
	}
	var unacknowledged int
	if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM untold_change`).Scan(&unacknowledged); err != nil || unacknowledged != 0 {
		t.Errorf("%d changes are still unacknowledged, %v", unacknowledged, err)
	}
}
