package deploy_test

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestAlertsGroupByJob: a rule that aggregates without the job would mix the figures of different servers.
func TestAlertsGroupByJob(t *testing.T) {
	t.Parallel()
	rules, err := os.ReadFile("monitoring/alerts.yml")
	if err != nil {
		t.Fatal(err)
	}
	aggregations := regexp.MustCompile(`\b(sum|count|min|max|avg) ?(by ?|without ?)?\(\w*`).FindAllString(string(rules), -1)
	if len(aggregations) == 0 {
		t.Error("no aggregation was found")
	}
	for _, aggregation := range aggregations {
		if !strings.HasSuffix(aggregation, " by (job") {
			t.Errorf("%s does not group by job", aggregation)
		}
	}
}

func TestAlertsWithPromtool(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	testenv.Program(t, "promtool")
	if out, err := exec.Command("promtool", "test", "rules", "testdata/alerts.yml").CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
