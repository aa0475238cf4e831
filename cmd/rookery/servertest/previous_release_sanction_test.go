package servertest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestSanctionEventsOnEveryNode gives a reader of the log, the target and another member sockets of both protocols on a node of
// this release and on one of the previous release, and sessions that resume. Each gets its own form of an event, once.
func TestSanctionEventsOnEveryNode(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	database := pgtest.Empty(t).Pool().Config().ConnString()
	old := joinCluster(t, database, nil, programPrefix+previousProgram(t))
	stage := newStage(t, database, old)
	var oldID string
	if err := stage.db.QueryRow(within(t), `SELECT node FROM actor_lease LIMIT 1`).Scan(&oldID); err != nil {
		t.Fatal(err)
	}
	current := joinCluster(t, database, []*node{old})
	stage.nodes = append(stage.nodes, current)
	awaitMembers(t, old, 2)
	awaitMembers(t, current, 2)

	var s *scene
	await(t, "a community runs on the current node", func() bool {
		s = stage.newCommunity(t, personaOf('A'))
		call{operationNamed("community.get"), s.fill(t, `{"id":"$community"}`)}.send(t, current, s.token)
		var host string
		if err := stage.db.QueryRow(within(t), `SELECT node FROM actor_lease WHERE id = $1`, s.vars["community"]).Scan(&host); err != nil {
			t.Fatal(err)
		}
		return host != oldID
	})
	nobody := protocol.UserID{}.String()
	forms := map[string]string{"founder": s.vars["me"] + " noise", "target": nobody + " noise", "witness": nobody + " "}
	a := newAudience(t, s, "founder", "target", "witness")
	var checks []func()
	for name, form := range forms {
		token, want := stage.token(t, s.id(name), newID()), []string{"userTimedOut " + form, "timeoutRemoved " + form, "userBanned " + form}
		expect := func(socket string, events []receivedEvent) {
			var got []string
			for _, e := range events {
				if moderator := gjson.GetBytes(e.payload, "moderatorId"); moderator.Exists() {
					got = append(got, fmt.Sprint(e.name, " ", moderator, " ", gjson.GetBytes(e.payload, "reason")))
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("the %s got %q over %s, want %q", name, got, socket, want)
			}
		}
		for i, n := range stage.nodes {
			live := dialNative(t, n, token)
			live.awaitEvent("ready")
			socketIO := connectViewer(t, name, n, s, token)
			a.viewers = append(a.viewers, socketIO)
			checks = append(checks, func() {
				expect(fmt.Sprint("Socket.IO at node ", i), socketIO.takeEvents())
				expect(fmt.Sprint("the native protocol at node ", i), a.readUpToBarrier(live))
			})
			for j, next := range stage.nodes {
				broken := dialNative(t, n, token)
				session := gjson.GetBytes(broken.awaitEvent("ready").D, "session").Str
				broken.conn.Close()
				checks = append(checks, func() {
					position := map[string]any{"session": session, "n": broken.lastEvent}
					resumed := dialNativeWith(t, next, token, map[string]any{"resume": position})
					resumed.lastEvent = broken.lastEvent
					resumed.awaitEvent("resumed")
					expect(fmt.Sprintf("a session that moved from node %d to %d", i, j), a.readUpToBarrier(resumed))
				})
			}
		}
	}
	for _, operation := range []string{"moderation.timeout", "moderation.removeTimeout", "moderation.ban"} {
		request := s.fill(t, `{"communityId":"$community","userId":"$target","reason":"noise","durationSeconds":60}`)
		if got := (call{operationNamed(operation), request}).send(t, current, s.token); got.status >= 300 {
			t.Fatal(got)
		}
	}
	a.awaitDelivery(t, current)
	for _, check := range checks {
		check()
	}
	expectCleanLogs(t, stage.nodes...)
}

// readUpToBarrier returns the events before the message of awaitDelivery.
func (a *audience) readUpToBarrier(c *nativeClient) (events []receivedEvent) {
	for {
		f := c.readFrame()
		e := receivedEvent{f.Ev, f.D}
		if a.isBarrier(e) {
			return events
		}
		events = append(events, e)
	}
}
