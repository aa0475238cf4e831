package servertest

import (
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestAvailabilityAndMutes has an owner and bob at two nodes.
func TestAvailabilityAndMutes(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2)
	setup, err := nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	id, token, err := nodes[0].api().Register(within(t), "bob", setup.Invite)
	if err != nil {
		t.Fatal(err)
	}
	owner, bob := newSocketClient(t, "owner", setup.UserID, setup.Token, nodes[0]), newSocketClient(t, "bob", id, token, nodes[1])
	testAvailability(owner, bob, setup.Community)
	testMutes(owner, bob, setup)
}

// testAvailability checks that all ways to ask for bob's presence agree.
func testAvailability(owner, bob *socketClient, community string) {
	answers := func() (list []string) {
		var one protocol.PresenceOf
		var multi, bulk protocol.Presences
		var roster protocol.Roster
		owner.call("GET", "/api/presence/user/"+bob.id, nil, &one)
		owner.call("GET", "/api/presence/users/"+bob.id+","+owner.id, nil, &multi) // asks the community
		owner.call("GET", "/api/presence/users/bulk", nil, &bulk)
		owner.call("GET", "/api/membership/community/"+community+"/roster", nil, &roster)
		row := roster.Rows[slices.IndexFunc(roster.Rows, func(r protocol.RosterRow) bool { return r.UserID.String() == bob.id })]
		return slices.Compact([]string{
			fmt.Sprintf("%t %s", one.IsOnline, one.Availability), fmt.Sprintf("%t %s", row.Online, row.Availability),
			fmt.Sprintf("%t %s", multi.Presence[bob.id], multi.Availability[bob.id]),
			fmt.Sprintf("%t %s", bulk.Presence[bob.id], bulk.Availability[bob.id]),
		})
	}
	for _, step := range []struct{ choice, event, text, want string }{
		{"dnd", "userOnline", "dnd", "true dnd"},
		{"idle", "userOnline", "idle", "true idle"},
		{"invisible", "userOffline", bob.id, "false "},
		{"online", "userOnline", bob.id, "true "},
	} {
		bob.call("PUT", "/api/presence/availability", map[string]any{"availability": step.choice}, nil)
		bob.awaitEvent("availabilityUpdated", step.choice)
		owner.awaitEvent(step.event, step.text)
		if got := answers(); !slices.Equal(got, []string{step.want}) {
			owner.t.Errorf("%s: the answers are %q, want only %q", step.choice, got, step.want)
		}
	}
}

// testMutes checks that only mentions notify bob while he has muted a place.
func testMutes(owner, bob *socketClient, setup *load.Owner) {
	var group struct{ ID string }
	owner.call("POST", "/api/direct-messages", map[string]any{"userIds": []string{bob.id}}, &group)
	bob.call("PUT", "/api/notifications/channels/"+setup.General+"/override", map[string]any{"level": "all"}, nil)
	for path, body := range map[string]func(text string) map[string]any{
		"/api/notifications/communities/" + setup.Community + "/mute": func(text string) map[string]any { return load.MessageBody(setup.General, text) },
		"/api/notifications/direct-messages/" + group.ID + "/mute":    func(text string) map[string]any { return directMessageBody(group.ID, text) },
	} {
		bob.call("PUT", path, map[string]any{"durationSeconds": 3600}, nil)
		muted := owner.send(body("muted"))
		mention := body("")
		mention["spans"] = []any{bob.mention()}
		bob.awaitEvent("newNotification", owner.send(mention))
		var inbox protocol.NotificationPage
		bob.call("GET", "/api/notifications", nil, &inbox)
		if slices.ContainsFunc(inbox.Notifications, func(n protocol.ShownNotification) bool { return n.MessageID.String() == muted }) {
			owner.t.Errorf("%s: a message without a mention has notified bob", path)
		}
		bob.call("DELETE", path, nil, nil)
		bob.awaitEvent("newNotification", owner.send(body("unmuted")))
	}
}
