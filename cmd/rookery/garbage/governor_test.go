package garbage

import "testing"

// The first seven periods are the example of the comment on governor.
func TestGovernor(t *testing.T) {
	t.Parallel()
	var g governor
	var state heapState
	for i, period := range []struct {
		collections uint64
		newSockets  int
		megabytes   uint64
		want        decision
	}{
		{9, 5000, 90, wait}, {0, 0, 90, releaseMemory}, {0, 0, 65, wait}, {0, 0, 70, releaseMemory},
		{8, 0, 90, raiseGOGC}, {2, 0, 180, wait}, {0, 0, 150, releaseMemory},
		{0, 0, 60, wait},                                // the collection of a release is no load
		{1, -4000, 60, wait}, {0, 0, 60, releaseMemory}, // the memory of clients that have left
	} {
		state = heapState{state.collections + period.collections, period.megabytes << 20, state.sockets + period.newSockets}
		if got := g.decide(state); got != period.want {
			t.Fatalf("period %d: decision %d, want %d", i+1, got, period.want)
		}
		if period.want == releaseMemory {
			state = heapState{state.collections + 1, 60 << 20, state.sockets}
			g.recordRelease(state)
		}
	}
}
