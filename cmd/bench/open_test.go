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
	old, now := statementsPerOpening(t, testenv.File(t, "bin/rookery-7659a20f")), statementsPerOpening(t, serverBinary(t))
	t.Logf("%.0f statements, and %.0f in release 1.0.0", now, old)
	if now < 2 || now > 10 || now > old/3 {
		t.Error("want 2 to 10 statements, and at most a third of the release's")
	}
}
