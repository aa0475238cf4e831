//go:build linux

package main

import (
	"strconv"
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

// TestTrafficBetweenNodes compares with the last release that wrote each envelope at once. The short version keeps the
// rate of messages, because envelopes can share a write only if there are enough of them.
func TestTrafficBetweenNodes(t *testing.T) {
	oldBinary := testenv.File(t, "bin/rookery-7659a20f")
	binary := serverBinary(t)
	people := testenv.Size(400, spreadPeople)
	for _, s := range parseShapes("communities,channels,channel")[:testenv.Size(1, 3)] {
		t.Run(s.name, func(t *testing.T) {
			old := measureEightNodes(t, oldBinary, s, people)
			cost := measureEightNodes(t, binary, s, people)
			printSpread([]messageCost{cost}, []messageCost{old})
			if got, limit := cost.perMessage(cost.wire.writes), old.perMessage(old.wire.writes)/3; got > limit {
				t.Errorf("%.1f writes per message, want at most %.1f", got, limit)
			}
			if got, limit := cost.perMessage(cost.wire.bytes), old.perMessage(old.wire.bytes)/2; got > limit {
				t.Errorf("%.0f bytes per message, want at most %.0f", got, limit)
			}
		})
	}
}

// TestEnvelopesAtChannel checks that readers don't burden the node of their channel. It allows for some growth, because that node
// also has an eighth of the sockets and users.
func TestEnvelopesAtChannel(t *testing.T) {
	testenv.Slow(t)
	binary := serverBinary(t)
	most := testenv.Size(640, spreadPeople)
	readers := [2]int{most / 4, most}
	var envelopes [2]float64
	together(len(readers), func(i int) { // a run mostly waits
		t.Run(strconv.Itoa(readers[i]), func(t *testing.T) {
			cost := measureEightNodes(t, binary, parseShapes("channel")[0], readers[i])
			t.Logf("envelopes for %.0f messages: %v", cost.messages(), cost.byType)
			envelopes[i] = cost.perMessage(cost.channelEnvelopes)
		})
	})
	if !t.Failed() && envelopes[1] > 1.3*envelopes[0] {
		t.Errorf("%.1f envelopes per message with %d readers", envelopes, readers)
	}
}
