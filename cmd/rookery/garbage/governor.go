package garbage

import (
	"context"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

// Settings of the governor, which tunes Go's garbage collector. The collector runs when the heap has grown by GOGC
// percent of the live heap. The server is calm in a period in which the collector does not run.
const (
	lowGOGC           = 25  // saves memory
	highGOGC          = 200 // saves processor time
	governPeriod      = 3 * time.Second
	busyCollections   = 5  // the server counts as busy from this many garbage collections per period
	stormSockets      = 60 // this many new connections per period count as a connection storm
	calmGrowthPercent = 15 // a calm server releases memory again when it has grown this much since the last release
)

// Govern lets the server spend memory while it is busy, and return the memory to the system when it is calm. It
// runs until ctx ends. sockets returns the number of open connections. Do not run it if the operator has set GOGC.
//
// A connection storm does not count as being busy. With highGOGC, the data of the new connections would be scattered
// among so much garbage that each connection would occupy 50 % more memory for as long as it is open.
func Govern(ctx context.Context, sockets func() int) {
	formerGOGC := debug.SetGCPercent(lowGOGC)
	defer debug.SetGCPercent(formerGOGC)
	ticker := time.NewTicker(governPeriod)
	defer ticker.Stop()
	var g governor
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		switch g.decide(readHeapState(sockets())) {
		case raiseGOGC:
			debug.SetGCPercent(highGOGC)
		case releaseMemory:
			debug.SetGCPercent(lowGOGC)
			debug.FreeOSMemory()
			g.recordRelease(readHeapState(sockets()))
		case wait:
		}
	}
}

// heapState is what the governor knows about the process at one moment.
type heapState struct {
	collections uint64 // since the start of the process
	bytes       uint64 // that the Go runtime has taken from the system and not returned
	sockets     int    // open connections
}

func readHeapState(sockets int) heapState {
	samples := []metrics.Sample{
		{Name: "/gc/cycles/total:gc-cycles"}, {Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"},
	}
	metrics.Read(samples)
	collections, total, released := samples[0].Value.Uint64(), samples[1].Value.Uint64(), samples[2].Value.Uint64()
	return heapState{collections: collections, bytes: total - released, sockets: sockets}
}

// governor decides at the end of each period. An example:
//
//	period  collections  new connections  memory  decision
//	1       9            5,000             90 MB  wait: a connection storm
//	2       0            0                 90 MB  releaseMemory, which leaves 60 MB
//	3       0            0                 65 MB  wait: heartbeats have made a little garbage
//	4       0            0                 70 MB  releaseMemory: more than 15 % above 60 MB
//	5       8            0                 90 MB  raiseGOGC: busy
//	6       2            0                180 MB  wait: not calm yet
//	7       0            0                150 MB  releaseMemory
type governor struct {
	previous     heapState // at the end of the previous period
	afterRelease heapState // after the last release of memory
}

type decision uint8

const (
	wait decision = iota
	raiseGOGC
	releaseMemory // and lower GOGC
)

// decide returns what to do at the end of a period, and starts the next period.
func (g *governor) decide(now heapState) decision {
	collections, newSockets := now.collections-g.previous.collections, now.sockets-g.previous.sockets
	g.previous = now
	collectedSinceRelease := now.collections != g.afterRelease.collections // if so, there may be free memory to return
	hasGrown := now.bytes > g.afterRelease.bytes*(100+calmGrowthPercent)/100
	switch {
	case collections >= busyCollections && newSockets < stormSockets:
		return raiseGOGC
	case collections == 0 && (collectedSinceRelease || hasGrown):
		return releaseMemory
	default:
		return wait
	}
}

// recordRelease records the state after a release. A release runs the collector, which must not count as load.
func (g *governor) recordRelease(now heapState) { g.previous, g.afterRelease = now, now }
