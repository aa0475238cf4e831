package persistence_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/internal/declared"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// Postgres may answer an EXISTS by hashing its result for all outer rows. With stale statistics it does so even if the subquery
// pairs everyone in a community, and then two users wait for millions of rows.
func TestNoStatementHashesPairs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	conn, err := pgtest.New(t).Pool().Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Release()
	// Without indexes, hashing wins wherever it is possible.
	const settings = `SET plan_cache_mode = force_generic_plan; SET enable_indexscan = off; SET enable_bitmapscan = off`
	if _, err := conn.Exec(t.Context(), settings); err != nil {
		t.Fatal(err)
	}
	hashed := regexp.MustCompile(`hashed (SubPlan \w+)`)
	filtersByUser := regexp.MustCompile(`\(user_id = `)
	scanOfUsers := regexp.MustCompile(`Scan on (membership|community_ban|role_assignment|channel_membership|direct_message_group_member) `)
	for location, sql := range declared.Queries() {
		if !strings.Contains(sql, "SELECT") {
			continue
		}
		plan := genericPlan(t, conn.Conn(), location, sql)
		for _, match := range hashed.FindAllStringSubmatch(plan, -1) {
			before, after, _ := strings.Cut(plan, " "+match[1]+"\n")
			indent := before[strings.LastIndex(before, "\n")+1:]
			subplan := regexp.MustCompile(`^(` + indent + `  .*\n?)*`).FindString(after)
			if subplan == "" || len(scanOfUsers.FindAllString(subplan, -1)) > 1 && !filtersByUser.MatchString(subplan) {
				t.Errorf("%s needs RowExists for\n%s", location, subplan)
			}
		}
	}
}

// insertCrowd creates the community $1 with $2 newcomers. Half of them are banned, and the others are members with a role.
const insertCrowd = `
	WITH crowd AS (SELECT gen_random_uuid() AS id, i % 2 = 0 AS banned FROM generate_series(1, $2::int) AS i),
	c AS (INSERT INTO community (id, name) VALUES ($1::uuid, $1::text)),
	r AS (INSERT INTO role (id, name, community_id) VALUES ($1, 'crowd', $1)),
	u AS (INSERT INTO app_user (id, username, password_hash) SELECT id, left(id::text, 18), '' FROM crowd),
	m AS (INSERT INTO membership (id, user_id, community_id, pending) SELECT id, id, $1, false FROM crowd WHERE NOT banned),
	a AS (INSERT INTO role_assignment (id, user_id, role_id, community_id) SELECT id, id, $1, $1 FROM crowd WHERE NOT banned),
	b AS (INSERT INTO community_ban (id, user_id, community_id) SELECT id, id, $1 FROM crowd WHERE banned)
	INSERT INTO newcomer (community_id, user_id, joined_at) SELECT $1, id, now() FROM crowd`

// Postgres expects one row of a community that has filled since the last statistics, and may then join two of its lists by
// comparing every pair.
func TestReadsOfNewCommunityAreLinear(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const crowd = 1000
	ctx := t.Context()
	tx, err := pgtest.New(t).Pool().Begin(ctx) // hides the rows from autovacuum
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(ctx) }()
	community := protocol.NewID[protocol.AnyID]()
	fill := &pgx.Batch{}
	fill.Queue(insertCrowd, protocol.NewID[protocol.AnyID](), crowd)
	fill.Queue(`ANALYZE community, role, app_user, membership, role_assignment, community_ban, newcomer`)
	fill.Queue(insertCrowd, community, crowd)
	if err := tx.SendBatch(ctx, fill).Close(); err != nil {
		t.Fatal(err)
	}
	argOfType := map[uint32]any{
		pgtype.UUIDOID: community, pgtype.UUIDArrayOID: []protocol.AnyID{community}, pgtype.TimestamptzOID: time.Now().Add(-time.Hour),
		pgtype.Int4OID: 100, pgtype.Int8OID: 100, pgtype.TextOID: "", pgtype.BoolOID: false,
	}
	readsCommunity, checked := regexp.MustCompile(`(?s)^\s*SELECT .*community_id = \$`), 0
	for location, sql := range declared.Queries() {
		if !readsCommunity.MatchString(sql) {
			continue
		}
		checked++
		statement, err := tx.Prepare(ctx, location, sql)
		if err != nil {
			t.Fatal(err)
		}
		args := make([]any, len(statement.ParamOIDs))
		for i, oid := range statement.ParamOIDs {
			args[i] = argOfType[oid]
		}
		rows, _ := tx.Query(ctx, `EXPLAIN (ANALYZE, TIMING OFF, COSTS OFF) `+sql, args...) // CollectRows returns the error
		plan, err := pgx.CollectRows(rows, pgx.RowTo[string])
		if err != nil {
			t.Fatalf("%s: %v", location, err)
		}
		if read, line := busiestNode(plan); read > 10*crowd {
			t.Errorf("%s reads %d rows in %s", location, read, line)
		}
	}
	if checked < 50 {
		t.Errorf("only %d statements were checked", checked)
	}
}

var rowCount = regexp.MustCompile(`rows=(\d+)\S* loops=(\d+)|Rows Removed by Filter: (\d+)`)

// busiestNode finds the node of an executed plan that has read the most rows.
func busiestNode(plan []string) (mostRows int, busiest string) {
	loops, node := 0, ""
	for _, line := range plan {
		match := rowCount.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		if match[2] != "" {
			loops, _ = strconv.Atoi(match[2])
			node = strings.TrimSpace(line)
		}
		if rows, _ := strconv.Atoi(match[1] + match[3]); rows*loops > mostRows {
			mostRows, busiest = rows*loops, node
		}
	}
	return mostRows, busiest
}
