package garbage

import "testing"

func TestGovernor(t *testing.T) {
	t.Parallel()
	var g governor
	state := heapState{live: 40 << 20}
	for _, period := range []struct {
		name                string
		allocatedMB, heldMB uint64
		wantRelease         bool
	}{
		{"a reconnect storm", 300, 120, false},
		{"calm after the storm", 1, 120, true},
		{"heartbeats", 2, 65, false},
		{"heartbeats have made much garbage", 2, 70, true},
		{"users chat", 10, 90, false},
		{"users still chat", 3, 120, false},
		{"calm after the chat", 0, 120, true},
		{"nothing happens", 0, 60, false},
		{"clients leave", 5, 60, false},
		{"calm after they left", 0, 60, true},
	} {
		state.allocated, state.held = state.allocated+period.allocatedMB<<20, period.heldMB<<20
		if got := g.mustRelease(state); got != period.wantRelease {
			t.Fatalf("%s: release = %t", period.name, got)
		}
		if period.wantRelease {
			state.held = 60 << 20
			g.recordRelease(state)
		}
	}
}
