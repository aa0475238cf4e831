package persistence_test

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestReferee(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: pgtest.FewConnections(pgtest.URL(t)), IsClustered: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	if got := db.Connections(); got != 8 {
		t.Errorf("%d connections with pool_max_conns=8", got)
	}
	r := db.Referee()
	beat := func(self protocol.NodeRecord) protocol.NodeTable {
		t.Helper()
		table, err := r.Heartbeat(t.Context(), &self)
		if err != nil {
			t.Fatal(err)
		}
		return table
	}
	change := func(version int64, node protocol.NodeRecord) {
		t.Helper()
		if err := r.ChangeMembers(t.Context(), version, []protocol.NodeRecord{node}); err != nil {
			t.Fatal(err)
		}
	}
	expect := func(when string, want ...string) protocol.NodeTable {
		t.Helper()
		table, err := db.NodeTable(t.Context())
		var got []string
		for _, n := range table.Nodes {
			got = append(got, n.ID+map[bool]string{true: " in", false: " out: "}[n.IsMember]+n.Problem)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Fatalf("%s: %q, %v, want %q", when, got, err, want)
		}
		return table
	}

	beat(protocol.NodeRecord{ID: "a", Problem: "waits"})
	version := beat(protocol.NodeRecord{ID: "b", Problem: "waits"}).Version
	change(version, protocol.NodeRecord{ID: "b", IsMember: true})
	change(version, protocol.NodeRecord{ID: "a", IsMember: true})
	change(expect("two decisions at one version", "b in", "a out: waits").Version, protocol.NodeRecord{ID: "a", IsMember: true})
	expect("in the order of admission", "b in", "a in")

	reporting := protocol.NodeRecord{ID: "b", Unreachable: []string{"a"}}
	first, table := beat(reporting).Nodes[0], beat(reporting)
	if b, a := table.Nodes[0], table.Nodes[1]; b.HeartbeatAt.Equal(first.HeartbeatAt) || b.Age != 0 || a.Age == 0 || len(b.Unreachable) != 1 {
		t.Errorf("after two heartbeats of b: %+v", table)
	}
	change(table.Version, protocol.NodeRecord{ID: "a", Problem: "cut off"})
	beat(protocol.NodeRecord{ID: "a"})
	version = expect("a heartbeat after the decision", "b in", "a out: cut off").Version

	if err := r.Resign(t.Context(), "b"); err != nil {
		t.Fatal(err)
	}
	if _, err := db.Pool().Exec(t.Context(), `UPDATE cluster_node SET heartbeat_at = now() - interval '1 hour'`); err != nil {
		t.Fatal(err)
	}
	if table = beat(protocol.NodeRecord{ID: "c"}); table.Version == version {
		t.Error("a node has left without a new version")
	}
	change(table.Version, protocol.NodeRecord{ID: "c", IsMember: true})
	expect("an hour later", "c in")
}

func TestNoLockOutlastsMembership(t *testing.T) {
	t.Parallel()
	ctx, url := t.Context(), pgtest.FewConnections(pgtest.URL(t))
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var table protocol.NodeTable
	nodes := map[string]*persistence.DB{}
	for key, name := range []string{"deciding", "bystander", "frozen", "rejoined"} {
		db, err := persistence.Open(ctx, persistence.Config{URL: url, IsClustered: true})
		check(err)
		t.Cleanup(db.Close)
		conn, err := db.Pool().Acquire(ctx)
		check(err)
		t.Cleanup(conn.Release)
		_, err = conn.Exec(ctx, `SELECT pg_advisory_lock($1::bigint)`, key)
		check(err)
		table, err = db.Referee().Heartbeat(ctx, &protocol.NodeRecord{ID: name})
		check(err)
		nodes[name] = db
	}
	_, err := nodes["rejoined"].Referee().Heartbeat(ctx, &protocol.NodeRecord{ID: "its new ID"})
	check(err)
	db := nodes["deciding"]
	check(db.Referee().ChangeMembers(ctx, table.Version, []protocol.NodeRecord{{ID: "frozen"}, {ID: "rejoined"}}))
	_, err = db.Pool().Exec(ctx, `SET LOCAL lock_timeout = '1min'; SELECT pg_advisory_xact_lock(2)`)
	check(err)
	var held []int
	check(db.Pool().QueryRow(ctx, `SELECT array_agg(key) FROM generate_series(0, 3) AS key
		WHERE NOT pg_try_advisory_xact_lock(key)`).Scan(&held))
	if !slices.Equal(held, []int{0, 1, 3}) {
		t.Errorf("the locks %v are held, want all but that of the frozen node", held)
	}
}
