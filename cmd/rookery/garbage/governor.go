package garbage

import (
	"context"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

const (
	// gcPercent is the value of GOGC: the collector runs when the heap has grown by this share of the live heap. Lower values
	// pack the data of new connections more densely, but make a reconnect storm take much longer.
	gcPercent    = 200
	governPeriod = 3 * time.Second

	// The server is calm in a period in which it allocates at most this share of its live heap, or calmMinBytes.
	calmAllocationPercent = 5
	calmMinBytes          = 1 << 20

	calmGrowthPercent = 15 // a calm server releases memory again when it has grown this much since the last release
)

// Govern lets the server spend memory while it is busy, and return the memory to the system when it is calm. It
// runs until ctx ends. Do not run it if the operator has set GOGC.
func Govern(ctx context.Context) {
	defer debug.SetGCPercent(debug.SetGCPercent(gcPercent))
	ticker := time.NewTicker(governPeriod)
	defer ticker.Stop()
	var g governor
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		if g.mustRelease(readHeapState()) {
			debug.FreeOSMemory()
			g.recordRelease(readHeapState())
		}
	}
}

// heapState is what the governor knows about the process at one moment.
type heapState struct {
	allocated uint64 // bytes since the start of the process
	live      uint64 // bytes that the last collection has found in use
	held      uint64 // bytes that the Go runtime has taken from the system and not returned
}

func readHeapState() heapState {
	samples := []metrics.Sample{
		{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"},
	}
	metrics.Read(samples)
	return heapState{
		allocated: samples[0].Value.Uint64(), live: samples[1].Value.Uint64(), held: samples[2].Value.Uint64() - samples[3].Value.Uint64(),
	}
}

// governor decides at the end of each period whether to release memory.
type governor struct {
	previous     heapState // at the end of the previous period
	afterRelease heapState // after the last release of memory
	wasBusy      bool      // since the last release; it may have freed memory without growing, as when clients leave
}

// mustRelease ends a period, and starts the next one.
func (g *governor) mustRelease(now heapState) bool {
	isCalm := now.allocated-g.previous.allocated <= max(now.live*calmAllocationPercent/100, calmMinBytes)
	hasGrown := now.held > g.afterRelease.held*(100+calmGrowthPercent)/100
	g.previous, g.wasBusy = now, g.wasBusy || !isCalm
	return isCalm && (g.wasBusy || hasGrown)
}

func (g *governor) recordRelease(now heapState) { *g = governor{previous: now, afterRelease: now} }
