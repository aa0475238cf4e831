package metrics

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"go.yaml.in/yaml/v4"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol/histogram"
)

// examples returns figures with a value for every label.
func examples() Stats {
	times := histogram.NewTimes()
	times.Observe(3_000_000)
	rows := histogram.New(1, 10)
	rows.Observe(5)
	return Stats{
		Version: "v1", Cluster: cluster.Stats{Activations: map[string]int64{"channel": 7}, MailboxWait: times.Snapshot()},
		Replicas: persistence.ReplicaStats{Usable: map[string]bool{"db2:5432": true, "db3:5432": false}},
		HTTP:     httpapi.Stats{Responses: map[string]uint64{"2xx": 12}},
		Writer:   writebehind.Stats{CommitTime: times.Snapshot(), CommitRows: rows.Snapshot()},
	}
}

// TestNames checks the names and units against the rules of Prometheus.
func TestNames(t *testing.T) {
	t.Parallel()
	problems, err := testutil.GatherAndLint(newRegistry(examples))
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range problems {
		t.Errorf("%s: %s", p.Metric, p.Text)
	}
}

func TestValues(t *testing.T) {
	t.Parallel()
	want := `
# HELP rookery_commit_rows Rows of each commit of the write queue.
# TYPE rookery_commit_rows histogram
rookery_commit_rows_bucket{le="1"} 0
rookery_commit_rows_bucket{le="10"} 1
rookery_commit_rows_bucket{le="+Inf"} 1
rookery_commit_rows_sum 5
rookery_commit_rows_count 1
# HELP rookery_actors Actors in memory, by kind.
# TYPE rookery_actors gauge
rookery_actors{kind="channel"} 7
# HELP rookery_database_replica_usable 1 if this node uses the read replica, 0 if it is down, lags or is no standby of the primary.
# TYPE rookery_database_replica_usable gauge
rookery_database_replica_usable{replica="db2:5432"} 1
rookery_database_replica_usable{replica="db3:5432"} 0
`
	if err := testutil.GatherAndCompare(newRegistry(examples), strings.NewReader(want), "rookery_commit_rows", "rookery_actors",
		"rookery_database_replica_usable"); err != nil {
		t.Error(err)
	}
}

func TestToken(t *testing.T) {
	t.Parallel()
	handler := RequireToken("the right token", Handler(examples))
	for header, want := range map[string]int{"": 401, "Bearer ": 401, "Bearer the wrong token": 401, "Bearer the right token": 200} {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/metrics", nil)
		r.Header.Set("Authorization", header)
		if handler(w, r); w.Code != want {
			t.Errorf("Authorization %q: got status %d, want %d", header, w.Code, want)
		}
	}
}

// metricName matches metrics in queries and in the manual.
var metricName = regexp.MustCompile(`\b(rookery|go|process)_[a-z0-9_]+`)

// exported returns the names of all metrics. Histograms have three.
func exported(t *testing.T) map[string]bool {
	t.Helper()
	families, err := newRegistry(examples).Gather()
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]bool{}
	for _, f := range families {
		names[f.GetName()] = true
		if f.GetMetric()[0].GetHistogram() != nil {
			for _, suffix := range []string{"_bucket", "_sum", "_count"} {
				names[f.GetName()+suffix] = true
			}
		}
	}
	return names
}

// TestQueries: the dashboard and the alerts use only metrics that exist, and the manual describes every alert.
func TestQueries(t *testing.T) {
	t.Parallel()
	var dashboard struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr string }
		}
	}
	if err := json.Unmarshal(read(t, "monitoring/dashboard.json"), &dashboard); err != nil {
		t.Fatal(err)
	}
	var alerts struct {
		Groups []struct {
			Rules []struct{ Alert, Expr string }
		}
	}
	if err := yaml.Unmarshal(read(t, "monitoring/alerts.yml"), &alerts); err != nil {
		t.Fatal(err)
	}
	queries := map[string][]string{} // by title
	for _, p := range dashboard.Panels {
		for _, target := range p.Targets {
			queries[p.Title] = append(queries[p.Title], target.Expr)
		}
	}
	page := string(read(t, "docs/monitoring.md"))
	for _, g := range alerts.Groups {
		for _, rule := range g.Rules {
			queries[rule.Alert] = append(queries[rule.Alert], rule.Expr)
			if !strings.Contains(page, "| `"+rule.Alert+"` |") {
				t.Errorf("the manual does not say what to do about %s", rule.Alert)
			}
		}
	}
	if len(queries) < 20 {
		t.Fatalf("only %d queries were found", len(queries))
	}
	known := exported(t)
	for title, list := range queries {
		for _, query := range list {
			names := metricName.FindAllString(query, -1)
			if len(names) == 0 && !strings.HasPrefix(query, "up{") {
				t.Errorf("%s: %s has no metric", title, query)
			}
			for _, name := range names {
				if !known[name] {
					t.Errorf("%s uses %s, which does not exist", title, name)
				}
			}
		}
	}
}

// TestManual: the manual lists every metric of this server, and no other.
func TestManual(t *testing.T) {
	t.Parallel()
	known, listed := exported(t), map[string]bool{}
	for _, name := range metricName.FindAllString(string(read(t, "docs/monitoring.md")), -1) {
		if listed[name] = true; !known[name] {
			t.Errorf("the manual has %s, which does not exist", name)
		}
	}
	families, err := newRegistry(examples).Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range families {
		if strings.HasPrefix(f.GetName(), "rookery_") && !listed[f.GetName()] {
			t.Errorf("the manual lacks %s", f.GetName())
		}
	}
}

// read returns a file below deploy.
func read(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile("../../../deploy/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return content
}
