package servertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// Doctor and the overview name a node with a wrong clock on all other machines, until that node stops.
func TestDoctorNamesWrongClock(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	right := joinCluster(t, database, nil)
	owner, err := right.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	db, err := persistence.Open(t.Context(), persistence.Config{URL: database})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	// A test can't set a node's clock, so this node reads another time from Postgres.
	if _, err := db.Pool().Exec(t.Context(), `CREATE SCHEMA wrong;
		CREATE FUNCTION wrong.clock_timestamp() RETURNS timestamptz RETURN pg_catalog.clock_timestamp() - interval '2 hours'`); err != nil {
		t.Fatal(err)
	}
	wrong := joinCluster(t, database+"&search_path=public,wrong,pg_catalog", []*node{right}, "--node-name", "web2")
	awaitMembers(t, right, 2)
	want := "node web2 at " + wrong.addr + ": its clock is 2h0m0s ahead"
	for place, got := range map[string]string{
		"another node":             right.admin("doctor").out,
		"a machine without a node": right.admin("doctor", "--data", t.TempDir()).out,
		"the overview":             fetch(t, "GET", right.url()+"/api/instance/doctor", owner.Token).body,
	} {
		if !strings.Contains(got, want) || !strings.Contains(got, "NTP") || strings.Contains(got, "clock matches") {
			t.Errorf("%s says %s", place, got)
		}
	}
	if err := wrong.stop(); err != nil {
		t.Fatal(err)
	}
	if got := right.admin("doctor").out; strings.Contains(got, want) || !strings.Contains(got, "clock matches") {
		t.Errorf("after the node has stopped: %s", got)
	}
}
