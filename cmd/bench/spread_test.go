//go:build linux

package main

import (
	"math"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// measureEightNodes waits for heartbeats, and measures for the full duration, only in the soak.
func measureEightNodes(t *testing.T, binary string, s shape, people int) (cost messageCost) {
	t.Helper()
	testenv.Program(t, "ss")
	run := spreadRun{binary: binary, shape: s, nodes: 8, people: people, warmUp: spreadWarmUp, duration: spreadDuration}
	if !testenv.IsSoak() {
		run.warmUp = 0
		run.duration /= 2
	}
	if err := catch(func() {
		cost = run.measure(t.Context())
		check(cost.err())
	}); err != nil {
		t.Fatal(err)
	}
	if cost.wire.writes == 0 || cost.wire.bytes == 0 || cost.channelEnvelopes == 0 {
		t.Fatalf("%s: counted %+v between nodes, and %v envelopes at a channel", run, cost.wire, cost.channelEnvelopes)
	}
	return cost
}

// TestTrafficBetweenNodes limits the cost of a message, which is far higher without pauses, or if each envelope is written at once and
// uncompressed. The short version keeps the rate of messages, because envelopes can share a write only if there are enough of them.
func TestTrafficBetweenNodes(t *testing.T) {
	testenv.Part(t, "network")
	limits := map[string]struct{ messages, writes, bytes float64 }{
		"passive": {19, 16, 9_000}, "friends": {36, 25, 22_000}, "channel": {math.Inf(1), 105, 50_000},
	}
	binary, people := testenv.Server(t), testenv.Size(60, peoplePerNode)
	for _, s := range parseShapes("passive,friends,channel")[:testenv.Size(1, 3)] {
		t.Run(s.name, func(t *testing.T) {
			cost := measureEightNodes(t, binary, s, people)
			printSpread([]messageCost{cost}, nil)
			if polls := cost.byType["*askPresence"].Messages; testenv.IsSoak() && polls > 0 { // without a warm-up, people still arrive
				t.Errorf("%.0f requests for member lists that haven't changed", polls)
			}
			if got, limit := cost.perMessage(cost.nodeMessages), limits[s.name].messages; got > limit {
				t.Errorf("%.1f messages between nodes per message, want at most %.0f", got, limit)
			}
			if got, limit := cost.perMessage(cost.wire.writes), limits[s.name].writes; got > limit {
				t.Errorf("%.1f writes per message, want at most %.0f", got, limit)
			}
			if got, limit := cost.perMessage(cost.wire.bytes), limits[s.name].bytes; got > limit {
				t.Errorf("%.0f bytes per message, want at most %.0f", got, limit)
			}
		})
	}
}

// TestEnvelopesAtChannel holds the node of a channel to limits in which the number of readers doesn't appear. The read marks
// alone would exceed them, if each had its own envelopes.
func TestEnvelopesAtChannel(t *testing.T) {
	testenv.Part(t, "network")
	cost := measureEightNodes(t, testenv.Server(t), parseShapes("channel")[0], testenv.Size(120, 300))
	printSpread([]messageCost{cost}, nil)
	const (
		peers      = 7
		perMessage = peers + 4           // its event, request and reply, and the author's receipt with its event
		perSecond  = 2 * peers * (5 + 3) // in each direction: five bundles of deferred messages, a ping, a pong, and a check of storage
	)
	if limit := perMessage*cost.messages() + perSecond*cost.seconds; cost.channelEnvelopes > limit {
		t.Errorf("%.0f envelopes, want at most %.0f", cost.channelEnvelopes, limit)
	}
	marks := cost.byType["*markReads"].Messages + cost.byType["*op/receipt.mark"].Messages
	if limit := cost.messages() + 2*peers*(cost.seconds+1); marks == 0 || marks > limit {
		t.Errorf("%.0f requests with read marks, want at most %.0f", marks, limit)
	}
}
