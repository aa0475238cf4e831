package servertest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// The list of a community with thousands of members has each of them once: members who are online at
// the top, and everybody by name below the heading of a group.
func TestRosterOfManyMembers(t *testing.T) {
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
