package servertest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// The list of a community with thousands of members has each of them once: members who are online at
// the top, and everybody by name below the heading of a group.
func TestRosterOfManyMembers(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const many = 5000
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	stage := newStage(t, url, n)
	scene := stage.newScene(t, personaOf('m'))
	stage.exec(t, `
		WITH u AS (INSERT INTO app_user (id, username, display_name, password_hash)
			SELECT gen_random_uuid(), 'crowd' || n, 'Crowd ' || lpad((n * 7919 % $2)::text, 5, '0'), 'x' FROM generate_series(1, $2::int) AS n RETURNING id),
		m AS (INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), id, $1 FROM u)
		INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), u.id, $1, r.id FROM u JOIN role r ON r.community_id = $1 AND r.name = 'Member'`, scene.id("community"), many)

	online := []string{"Crowd 00007", "Crowd 02500", "Crowd 04999"}
	for _, name := range online {
		var id protocol.AnyID
		if err := stage.db.QueryRow(within(t), `SELECT id FROM app_user WHERE display_name = $1`, name).Scan(&id); err != nil {
			t.Fatal(err)
		}
		dialNative(t, n, stage.token(t, id, newID())).awaitFrame("ready", func(f frame) bool { return f.Ev == "ready" })
	}
	api := n.api().WithToken(scene.token)
	page := func(offset int) (r protocol.Roster) {
		t.Helper()
		path := fmt.Sprintf("/api/membership/community/%s/roster?limit=100&offset=%d", scene.vars["community"], offset)
		if err := api.Call(within(t), "GET", path, nil, &r); err != nil {
			t.Fatal(err)
		}
		return r
	}
	await(t, "all who are connected are online", func() bool { return page(0).Groups[0].Count == len(online) })

	start, requests, seen := time.Now(), 0, map[protocol.UserID]bool{}
	var before string
	for offset := 0; ; offset += 100 {
		r := page(offset)
		if len(r.Rows) == 0 {
			break
		}
		requests++
		for i, row := range r.Rows {
			shown := row.User.Username
			if row.User.DisplayName != nil {
				shown = *row.User.DisplayName
			}
			name := strings.ToLower(shown)
			if at := offset + i; at < len(online) && (!row.Online || shown != online[at]) || at >= len(online) && row.Online {
				t.Fatalf("member %d is %s, online: %t", at, name, row.Online)
			} else if isFirstOffline := at == len(online); !isFirstOffline && name < before {
				t.Fatalf("%s stands below %s", name, before)
			}
			before, seen[row.UserID] = name, true
		}
	}
	total := 0
	for _, group := range page(0).Groups {
		total += group.Count
	}
	if len(seen) != total || total <= many {
		t.Errorf("%d members are in the list, the groups have %d", len(seen), total)
	}
	t.Logf("%d pages took %v", requests, time.Since(start))
}

// followedRoster is a client's copy of a compact window.
type followedRoster struct {
	client *nativeClient
	protocol.Roster
}

func followRoster(t *testing.T, n *node, token, community string) *followedRoster {
	t.Helper()
	r := &followedRoster{client: dialNativeWith(t, n, token, map[string]any{"mode": "focused"})}
	f := r.client.call(1, "member.window", map[string]any{"communityId": community, "offset": 0, "count": 50, "compact": true})
	if json.Unmarshal(f.OK, &r.Roster) != nil {
		t.Fatalf("got reply %s, error %+v", f.OK, f.Err)
	}
	return r
}

// awaitNames applies events until the window has these names. Those of online members end with a star.
func (r *followedRoster) awaitNames(t *testing.T, want string) {
	t.Helper()
	for {
		var names []string
		for _, row := range r.Rows {
			names = append(names, *row.User.DisplayName+map[bool]string{true: "*"}[row.Online])
		}
		if strings.Join(names, " ") == want {
			return
		}
		t.Logf("the window has %q, waiting for %q", names, want)
		var change protocol.MemberWindow
		if err := json.Unmarshal(r.client.awaitEvent("memberWindow").D, &change); err != nil {
			t.Fatal(err)
		}
		rows := make([]protocol.RosterRow, change.Count)
		copy(rows, r.Rows)
		for _, m := range change.Moved {
			copy(rows[m.Index:], r.Rows[m.From:m.From+m.Count])
		}
		for _, changed := range change.Rows {
			var row protocol.RosterRow
			if err := json.Unmarshal(changed.Row, &row); err != nil {
				t.Fatal(err)
			}
			rows[changed.Index] = row
		}
		r.Rows = rows
	}
}

// Windows on two nodes follow all kinds of changes. An instance owner outside the community doesn't get the lastSeen of
// the rows that the members share, and a member who loses the permission gets an empty window.
func TestSharedRoster(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	stage := sharedStage(t)
	scene := stage.newCommunity(t, personaOf('m'))
	first, last, community := stage.nodes[0], stage.nodes[len(stage.nodes)-1], scene.vars["community"]
	tokenOf := func(name string) string { return stage.token(t, scene.id(name), newID()) }
	call := func(name, method, path string, body any) {
		t.Helper()
		if err := first.api().WithToken(tokenOf(name)).Call(within(t), method, path, body, nil); err != nil {
			t.Fatal(err)
		}
	}
	stage.exec(t, `UPDATE app_user SET last_seen = now() - interval '1 day' WHERE id = $1`, scene.id("target"))
	mine, witness := followRoster(t, first, scene.token, community), followRoster(t, last, tokenOf("witness"), community)
	awaitBoth := func(want string) {
		t.Helper()
		mine.awaitNames(t, want)
		witness.awaitNames(t, want)
	}
	awaitBoth("me* witness* founder silenced target")

	for name, seesLastSeen := range map[string]bool{"me": true, "owner": false} {
		var r protocol.Roster
		f := dialNative(t, first, tokenOf(name)).call(1, "member.window", map[string]any{"communityId": community, "offset": 4, "count": 1})
		if json.Unmarshal(f.OK, &r) != nil || len(r.Rows) != 1 || (r.Rows[0].User.LastSeen != nil) != seesLastSeen {
			t.Errorf("%s got %s, error %+v", name, f.OK, f.Err)
		}
	}

	call("target", "PATCH", "/api/users/profile", map[string]any{"displayName": "abel"})
	call("founder", "POST", "/api/membership", map[string]any{"communityId": community, "userId": scene.vars["stranger"]})
	call("founder", "POST", "/api/roles/community/"+community+"/assign", map[string]any{"userId": scene.vars["witness"], "roleId": scene.vars["moderatorRole"]})
	awaitBoth("witness* me* abel founder silenced stranger")
	call("stranger", "DELETE", "/api/membership/leave/"+community, nil)
	awaitBoth("witness* me* abel founder silenced")
	call("owner", "DELETE", "/api/users/admin/"+scene.vars["silenced"], nil)
	awaitBoth("witness* me* abel founder")
	call("founder", "DELETE", "/api/roles/community/"+community+"/users/"+scene.vars["me"]+"/roles/"+scene.vars["memberRole"], nil)
	mine.awaitNames(t, "")
}
