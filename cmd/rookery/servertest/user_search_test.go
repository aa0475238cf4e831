package servertest

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// startOfID matches the part of a user's ID that is also in the usernames of a scene.
var startOfID = regexp.MustCompile(`[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}`)

// TestNoOperationListsStrangers sends every operation that an account without a community may send, and every read of a community's
// admin and bot. No answer may name a user of another scene.
func TestNoOperationListsStrangers(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	database := pgtest.URL(t)
	n := startWalkedNode(t, database)
	scenes, rows := newPersonaScenes(t, newStage(t, database, n)), readMatrix(t)
	checkEveryOperationListed(t, rows)
	dialNative(t, n, scenes.byLetter['m'].token).awaitEvent("ready") // a stranger who is online
	exposed := map[string]bool{}
	for i, p := range personas {
		for _, r := range rows {
			isWalked := p.letter == 'n' || strings.ContainsRune("ABU", rune(p.letter)) && isRead(r.op)
			if !isWalked || r.cells[i] != p.letter {
				continue
			}
			scene := scenes.forAttempt(t, r, i)
			for _, input := range withBroadSearch(scene.fill(t, r.request)) {
				sentAt := time.Now().Truncate(time.Millisecond)
				strangers := scene.strangersIn(t, call{r.op, input}.send(t, n, scene.token).body, sentAt)
				if p.letter == 'U' {
					exposed[r.op.Name] = exposed[r.op.Name] || len(strangers) > 0
				} else if len(strangers) > 0 {
					t.Errorf("%s %v shows the %s these strangers: %v", r.name, input, p.name, strangers)
				}
			}
		}
	}
	for _, name := range []string{"user.search", "user.list", "user.adminList"} { // so the walk would notice a leak
		if !exposed[name] {
			t.Errorf("%s shows a user manager no strangers", name)
		}
	}
}

// withBroadSearch returns a request with the largest page, and a copy for each search text that is empty or common.
func withBroadSearch(input map[string]any) []map[string]any {
	if _, isPaged := input["limit"]; isPaged {
		input["limit"] = protocol.MaxPage
	}
	variants := []map[string]any{input}
	for _, field := range []string{"q", "query", "search"} {
		if _, searches := input[field]; !searches {
			continue
		}
		for _, text := range []string{"", "e"} {
			variant := maps.Clone(input)
			variant[field] = text
			variants = append(variants, variant)
		}
	}
	return variants
}

// strangersIn returns the users of other scenes whose ID or username is in a text. A request may show an account that it has created.
func (s *scene) strangersIn(t *testing.T, text string, createdBefore time.Time) []string {
	t.Helper()
	own := append(slices.Collect(maps.Values(s.vars)), s.stage.ownerID) // who has made some of the scene's invites
	names, err := persistence.Collect(within(t), s.stage.db, pgx.RowTo[string],
		`SELECT username FROM app_user WHERE left(id::text, 18) = ANY ($1) AND id::text <> ALL ($2) AND created_at < $3 LIMIT 5`,
		startOfID.FindAllString(text, -1), own, createdBefore)
	if err != nil {
		t.Fatal(err)
	}
	return names
}
