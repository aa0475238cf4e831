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
