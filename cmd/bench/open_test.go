//go:build linux

package main

import (
	"math"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// statementsPerOpening lets one person after the other open the client, so that they share no statement.
func statementsPerOpening(t *testing.T, binary string) (sum float64) {
	t.Helper()
	run := openRun{binary: binary, people: 150, parallel: 1, channels: 20, nodes: 3}
	var cost openCost
	if err := catch(func() { cost = run.measure(t.Context()) }); err != nil {
		t.Fatal(err)
	}
	for sql, calls := range callsByStatement(cost.postgres) {
		each := math.Round(float64(calls) / float64(run.people)) // 0 for the nodes' background work
		if strings.Contains(sql, "SET last_seen") {              // it waits for others, which a quiet server doesn't have
			each = 1
		}
		if sum += each; each > 0 {
			t.Logf("%.0f %.100s", each, sql)
		}
	}
	return sum
}

func TestStatementsOfFirstScreen(t *testing.T) {
	testenv.Part(t, "network")
	if count := statementsPerOpening(t, testenv.Server(t)); count < 2 || count > 10 {
		t.Errorf("%.0f statements, want 2 to 10", count)
	}
}
