package servertest

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load/large"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// growingRows are the rows of the matrix that may cost more in a larger community, by the reason.
var growingRows = map[string][]string{
	"counts all accounts or messages for an admin": {
		"instance.stats", "storage.instance", "storage.list", "sso.settings", "community.pages", "community.inspect", "member.browse",
	},
	"takes a channel from all members": {"community.delete", "community.remove", "channel.update/close"},
	"loads the community":              {"community.restore", "community.purge"},
	"counts up to 100,000 messages":    {"retention.previewChannel"},
	"reads the whole database":         {"backup.download"},
	"searches the whole history":       {"search.community", "search.community/author", "search.messages"},
}

// isNegligible reports whether a statement's buffers can be those of the catalog, which a connection reads when it first plans
// a trigger or a foreign key. About 90 of those lead to an account.
func isNegligible(s large.Statement) bool {
	return s.Buffers < 1300 || strings.HasPrefix(s.SQL, "DELETE FROM app_user") && s.Buffers < 40_000
}

// TestOperationGrowth sends each request of the matrix in a community of both large.Sizes, and compares the buffers that
// Postgres reads. Background jobs don't count.
func TestOperationGrowth(t *testing.T) {
	testenv.Part(t, "long")
	const maxFactor = 3
	mayGrow := slices.Concat(slices.Collect(maps.Values(growingRows))...)
	rows := readMatrix(t)
	var costs [2]map[string]large.Cost
	t.Run("members", func(t *testing.T) {
		for i, size := range large.Sizes {
			t.Run(fmt.Sprint(size.Members), func(t *testing.T) {
				t.Parallel()
				costs[i] = newGrownScene(t, size).measureAll(rows)
			})
		}
	})
	for _, r := range rows {
		small, big := costs[0][r.name], costs[1][r.name]
		if len(big.Statements) == 0 || isNegligible(big.Statements[0]) {
			continue
		}
		report := t.Logf
		if big.Buffers > maxFactor*small.Buffers && !slices.Contains(mayGrow, r.name) {
			report = t.Errorf
		}
		report("%s: %.0f and %.0f buffers (%.1f times), %.0f of them in: %.300s",
			r.name, small.Buffers, big.Buffers, big.Buffers/small.Buffers, big.Statements[0].Buffers, big.Statements[0].SQL)
	}
}

// grownScene is a scene whose community is large. Its caller is an admin there.
type grownScene struct {
	*scene
	t        *testing.T
	postgres *large.Postgres
	node     *node
	added    large.Added
	botToken string
	column   byte // the letter of the persona that the caller plays
	isFresh  bool // no request has changed anything
}

func newGrownScene(t *testing.T, size large.Size) *grownScene {
	t.Helper()
	g := &grownScene{t: t}
	var err error
	g.postgres, err = large.StartPostgres(t.Context(), pgtest.Dir(t))
	g.check(err)
	t.Cleanup(func() { g.check(g.postgres.Stop(context.Background())) })
	g.node = startNode(t, "--database-url", g.postgres.URL())
	g.scene = newStage(t, g.postgres.URL(), g.node).newScene(t, personaOf('A'))
	g.check(g.node.stop())
	g.added, err = g.postgres.Grow(t.Context(), g.vars["community"], size)
	g.check(err)
	g.check(g.postgres.PauseJobs(t.Context()))
	token, hash := protocol.NewBotToken(protocol.UserID(g.id("bot")), 1)
	g.botToken = token
	g.exec(`UPDATE bot SET token_hash = $2 WHERE user_id = $1`, g.id("bot"), hash[:])
	g.exec(`UPDATE membership SET joined_at = now() - interval '3 years' WHERE user_id = $1`, g.id("me"))
	undo, err := os.ReadFile("testdata/undo.sql")
	g.check(err)
	g.exec(string(undo))
	g.node.start()
	return g
}

func (g *grownScene) check(err error) {
	g.t.Helper()
	if err != nil {
		g.t.Fatal(err)
	}
}

func (g *grownScene) exec(sql string, args ...any) {
	g.t.Helper()
	_, err := g.postgres.Admin.Exec(g.t.Context(), sql, args...)
	g.check(err)
}

// reset reverts all requests, and loads the community and its channel "general" in a new node.
func (g *grownScene) reset(column byte) {
	g.node.crash()
	g.exec(`SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()`)
	g.exec(`SELECT meter.undo(); DELETE FROM cluster_node`)
	if column == 'O' {
		g.exec(`UPDATE app_user SET role = 'OWNER' WHERE id = $1`, g.id("me"))
	}
	g.node.start()
	g.column, g.isFresh = column, true
	g.check(g.node.api().WithToken(g.botToken).Call(within(g.t), "GET", "/api/messages/channel/"+g.vars["general"], nil, nil))
}

// measuredColumn returns the persona as which a row is measured, and whether its request succeeds.
func (r row) measuredColumn() (letter byte, succeeds bool) {
	for _, letter := range []byte("AOB") {
		if strings.IndexByte(r.cells, letter) >= 0 {
			return letter, true
		}
	}
	return 'O', false
}

// measureAll resets the scene only when a request fails after earlier changes, because that takes seconds.
func (g *grownScene) measureAll(rows []row) map[string]large.Cost {
	order := func(r row) string { // by persona, and reads first
		column, _ := r.measuredColumn()
		return fmt.Sprint(column, r.op.Method != http.MethodGet)
	}
	costs := map[string]large.Cost{}
	for _, r := range slices.SortedStableFunc(slices.Values(rows), func(a, b row) int { return cmp.Compare(order(a), order(b)) }) {
		column, succeeds := r.measuredColumn()
		if isVariant := r.name != r.op.Name; isVariant && (!succeeds || column == 'B') { // this bot is no admin
			continue
		}
		if r.op.Name == protocol.RoleReorder.Name { // it must list all roles
			r.request = strings.Replace(r.request, `"]`, `","`+strings.Join(g.added.Roles, `","`)+`"]`, 1)
		}
		if column != g.column {
			g.reset(column)
		}
		cost, got := g.measure(r)
		if succeeds && got.status != r.status && !g.isFresh {
			g.reset(column)
			cost, got = g.measure(r)
		}
		if succeeds && got.status != r.status {
			g.t.Errorf("%s as %c: %s", r.name, column, got)
		}
		costs[r.name], g.isFresh = cost, g.isFresh && r.op.Method == http.MethodGet
	}
	return costs
}

func (g *grownScene) measure(r row) (large.Cost, answer) {
	ctx, token := g.t.Context(), g.token
	if g.column == 'B' {
		token = g.botToken
	}
	g.check(g.postgres.Settle(ctx))
	_, err := g.postgres.Take(ctx)
	g.check(err)
	got := call{r.op, g.fill(g.t, r.request)}.send(g.t, g.node, token)
	// Reviewing the notifications of all members would take minutes, and so would reverting it. So each counts as a buffer.
	var reviewed float64
	g.check(g.postgres.Admin.QueryRow(ctx, `SELECT count(*) FROM notification_review r LEFT JOIN LATERAL (
		SELECT FROM notification WHERE channel_id = r.channel_id OFFSET 0) AS n ON true`).Scan(&reviewed))
	if reviewed > 5000 {
		g.reset(g.column)
		return large.Cost{Buffers: reviewed, Statements: []large.Statement{{SQL: "reviews of notifications", Buffers: reviewed}}}, got
	}
	g.check(g.postgres.Settle(ctx))
	cost, err := g.postgres.Take(ctx)
	g.check(err)
	// A while after its start, a node looks once for users who haven't reconnected. No request causes that.
	isOfStart := func(s large.Statement) bool {
		return strings.HasPrefix(s.SQL, "SELECT u.id FROM app_user u WHERE (u.last_seen")
	}
	if i := slices.IndexFunc(cost.Statements, isOfStart); i >= 0 {
		cost.Buffers -= cost.Statements[i].Buffers
		cost.Statements = slices.Delete(cost.Statements, i, i+1)
	}
	return cost, got
}
