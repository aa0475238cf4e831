package servertest

import (
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestReadReplica follows a server whose replica works, lags and dies. Package persistence tests the other failures.
func TestReadReplica(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	pair := pgtest.NewAsynchronousPair(t)
	metricsAddr := freeAddr(t)
	n := startNode(t, "--database-url", pair.PrimaryURL(), "--database-replica-url", pair.StandbyURL(), "--metrics-listen", metricsAddr)
	setup, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	owner := newSocketClient(t, "owner", setup.UserID, setup.Token, n)
	expectFound := func(texts ...string) {
		t.Helper()
		if found := owner.search("channel/"+setup.General, "plan"); !slices.Equal(found, texts) {
			t.Fatalf("found %q, want %q", found, texts)
		}
	}
	hasMetric := func(line string) bool {
		_, page := readPage(t, "http://"+metricsAddr+"/metrics", "")
		return strings.Contains(page, "\nrookery_database_replica_"+line+"\n")
	}
	standby, _ := url.Parse(pair.StandbyURL())

	owner.sendText(setup.General, "plan A")
	await(t, "the replica answers a search", func() bool {
		expectFound("plan A")
		return !hasMetric("reads_total 0")
	})
	pair.PauseReplay()
	owner.sendText(setup.General, "plan B")
	expectFound("plan B", "plan A")
	await(t, "the metric shows the lag", func() bool { return hasMetric(`usable{replica="` + standby.Host + `"} 0`) })
	pair.ResumeReplay()
	await(t, "the replica is used again", func() bool { return hasMetric(`usable{replica="` + standby.Host + `"} 1`) })

	pair.KillStandby()
	expectFound("plan B", "plan A")
	n.expectDoctorProblem(t, standby.Host+" is not used")
	if password, _ := standby.User.Password(); n.hasLogged(password) {
		t.Error("the log has the password of the replica")
	}
}
