package cluster

import (
	"log/slog"
	"strings"
	"testing"
)

// A node that listens on a loopback address warns if a seed is on another machine. The test contacts no seed.
func TestLoopbackWarning(t *testing.T) {
	for join, wantWarning := range map[string]bool{"127.0.0.1:1": false, "[::1]:1": false, "192.0.2.1:1": true} {
		var log strings.Builder
		g := &membership{node: &Node{
			ctx: t.Context(), cfg: Config{Listen: "127.0.0.1:0", Join: []string{join}}, log: slog.New(slog.NewTextHandler(&log, nil)),
		}}
		if err := g.chooseAddresses(); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(log.String(), "listens on a loopback address") != wantWarning {
			t.Errorf("join %s: %s", join, log.String())
		}
	}
}
