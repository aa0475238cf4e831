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

// TestPresenceAfterRestart restarts the last node. Users who had left or turned invisible never appear online again. Those
// in the grace period go offline, and those with a connection stay online.
func TestPresenceAfterRestart(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	for _, row := range []struct {
		name     string
		nodes    int
		isKilled bool
	}{{"single stop", 1, false}, {"single kill", 1, true}, {"cluster stop", 2, false}, {"cluster kill", 2, true}} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			database := pgtest.URL(t)
			var nodes []*node
			if row.nodes == 1 {
				nodes = []*node{startNode(t, "--database-url", database)}
			} else {
				nodes = startCluster(t, database, row.nodes)
			}
			first, last := nodes[0], nodes[len(nodes)-1]
			setup, err := first.api().Setup(within(t))
			if err != nil {
				t.Fatal(err)
			}
			connect := func(name string) (users []*socketClient) {
				for i := range 4 { // several, so that some of their actors are on the last node
					id, token, err := first.api().Register(within(t), fmt.Sprint(name, i), setup.Invite)
					if err != nil {
						t.Fatal(err)
					}
					users = append(users, newSocketClient(t, fmt.Sprint(name, i), id, token, first))
				}
				return users
			}
			db := connectDatabase(t, database)
			awaitStored := func(online int) {
				await(t, "the presence is stored", func() bool {
					var count int
					err := db.QueryRow(t.Context(), `SELECT count(*) FROM app_user WHERE still_online`).Scan(&count)
					return err == nil && count == online
				})
			}
			left, inGrace := connect("left"), connect("grace")
			newSocketClient(t, "owner", setup.UserID, setup.Token, first)
			awaitStored(len(left) + len(inGrace) + 1)
			left[0].call("PUT", "/api/presence/availability", map[string]any{"availability": "invisible"}, nil)
			for _, user := range left[1:] {
				user.socket.Close()
			}
			awaitStored(len(inGrace) + 1) // after the grace period
			for _, user := range inGrace {
				user.socket.Close()
			}

			if row.isKilled {
				last.crash()
			} else if err := last.stop(); err != nil {
				t.Fatal(err)
			}
			last.start()
			await(t, "the node is ready", func() bool { return isReady(t, last) })
			if first == last {
				newSocketClient(t, "owner", setup.UserID, setup.Token, first)
			}
			for _, user := range left {
				if byUser, byCommunity := askPresence(t, last, setup, user.id); byUser || byCommunity {
					t.Errorf("%s is online again: says the user's actor %t, the community %t", user.name, byUser, byCommunity)
				}
			}
			for _, user := range inGrace {
				await(t, user.name+" is offline", func() bool {
					byUser, byCommunity := askPresence(t, last, setup, user.id)
					return !byUser && !byCommunity
				})
			}
			await(t, "the owner is online", func() bool {
				byUser, byCommunity := askPresence(t, last, setup, setup.UserID)
				return byUser && byCommunity
			})
		})
	}
}

// askPresence returns whether a user is online according to the user's actor, and to that of the community.
func askPresence(t *testing.T, n *node, owner *load.Owner, user string) (byUser, byCommunity bool) {
	t.Helper()
	asker := &socketClient{t: t, name: "owner", api: n.api().WithToken(owner.Token)}
	var one protocol.PresenceOf
	var all protocol.CommunityPresence
	asker.call("GET", "/api/presence/user/"+user, nil, &one)
	asker.call("GET", "/api/presence/community/"+owner.Community, nil, &all)
	return one.IsOnline, slices.ContainsFunc(all.OnlineUserIDs, func(id protocol.UserID) bool { return id.String() == user })
}
