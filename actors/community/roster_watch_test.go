package community

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// A node hears once of the next change, and polls only while it gets a cached list.
func TestRosterWatchers(t *testing.T) {
	t.Parallel()
	_, w := stateWithRoles(2 * maxOnlineForPresenceEvents)
	report := func(user protocol.UserID, isOnline bool) (notified int) {
		out, _ := w.s.recordPresence(w.turn(protocol.Caller{}), &protocol.MemberPresence{User: user, Online: isOnline})
		return len(out.Messages)
	}
	watch := func(node string) bool {
		out, _ := w.s.answerRosterQuery(w.turn(protocol.Caller{}), &protocol.RosterQuery{Watcher: node})
		return out.Reply.(*protocol.PresenceAnswer).Roster.IsWatched
	}
	users := w.s.roster.byName
	w.now += 1000
	for _, u := range users {
		report(u, true)
	}
	if !watch("one") || !watch("two") {
		t.Fatal("a node doesn't watch")
	}
	same, first, second := report(users[0], true), report(users[0], false), report(users[1], false)
	if same != 0 || first != 2 || second != 0 {
		t.Errorf("notified %d nodes without a change, %d of the first, and %d of the second", same, first, second)
	}
	if watch("one") {
		t.Error("a node with an outdated list would stop asking")
	}
	if w.now += milliseconds(2*presenceStaleAfter) + 1; !watch("one") {
		t.Error("a node with the current list must keep polling")
	}
	out, _ := w.s.checkPresence(w.turn(protocol.Caller{}), &checkPresenceTimer{})
	if len(out.Messages) != 1 || out.Messages[0].Node != "one" {
		t.Errorf("expired presence caused %+v", out.Messages)
	}
}
