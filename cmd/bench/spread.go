//go:build linux

package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	peoplePerNode = 240
	// spreadDuration is a multiple of the 8 seconds after which channels store their read marks.
	spreadDuration = 16 * time.Second
	// spreadWarmUp is how long after connecting a socket sends no heartbeat to its user's actor.
	spreadWarmUp = 15 * time.Second
)

// spreadRun describes one measurement of the command spread. Each has its own database and nodes.
type spreadRun struct {
	binary, profileDir string
	shape              shape
	nodes, people      int // people and shape.rate are per node
	duration           time.Duration
	warmUp             time.Duration // from the last connection until the measurement
	isLocal            bool          // all sockets that show a community go to the same node
	coreShare          float64       // to which each node is capped; 0: no cap
}

// runSpread is the command spread. It measures what a chat message costs when people and messages grow with the nodes.
func runSpread(ctx context.Context, args []string) {
	flags := flag.NewFlagSet("spread", flag.ExitOnError)
	var run spreadRun
	flags.StringVar(&run.binary, "rookery", "bin/rookery", "the server's binary")
	against := flags.String("against", "", "an older binary to measure too")
	shapeList := flags.String("shapes", "communities,passive", "also friends, which is communities with that template, and channel")
	nodeList := flags.String("nodes", "1,2,4,8", "sizes of the cluster; the gain needs 1 among them")
	flags.IntVar(&run.people, "people", peoplePerNode, "people online per node")
	rate := flags.Float64("rate", 0, "messages per second and node (default 10, and 0.625 for the shape channel)")
	flags.DurationVar(&run.duration, "duration", spreadDuration, "how long to measure; best a multiple of 8s")
	flags.DurationVar(&run.warmUp, "warm-up", spreadWarmUp, "time between connecting and measuring; less leaves out heartbeats")
	flags.BoolVar(&run.isLocal, "local", false, "choose a socket's node by a hash of its community, as a proxy can")
	flags.Float64Var(&run.coreShare, "cap", 0, "limit each node to this share of a core, and find the highest rate; needs root")
	flags.StringVar(&run.profileDir, "profiles", "", "directory for a CPU profile of the busiest node, taken after each measurement")
	_ = flags.Parse(args)
	sizes := parseNodeCounts(*nodeList)
	switch {
	case flags.NArg() > 0:
		fail("spread takes only options, not %q", flags.Arg(0))
	case run.people < roomSize || run.people*slices.Max(sizes) > maxPeople || run.people%roomSize != 0:
		fail("--people must be a multiple of %d, and up to %d on all nodes together", roomSize, maxPeople)
	case *rate != 0 && !(*rate >= 0.1 && *rate <= maxSpreadRate):
		fail("--rate must be from 0.1 to %d", maxSpreadRate)
	case run.duration < time.Second:
		fail("--duration must be at least 1s")
	case run.coreShare != 0 && !(run.coreShare >= minCoreShare && run.coreShare <= 1):
		fail("--cap must be from %v to 1", minCoreShare)
	}
	debug.SetGCPercent(800) // see runCrowd
	var failures error
	for _, run.shape = range parseShapes(*shapeList) {
		run.shape.rate = cmp.Or(*rate, run.shape.rate)
		var costs, oldCosts []messageCost
		for _, run.nodes = range sizes {
			if *against != "" {
				old := run
				old.binary = *against
				oldCosts = append(oldCosts, old.measure(ctx))
			}
			costs = append(costs, run.measure(ctx))
		}
		printSpread(costs, oldCosts)
		for _, cost := range append(costs, oldCosts...) {
			failures = errors.Join(failures, cost.err())
		}
	}
	check(failures)
}

func parseNodeCounts(list string) (counts []int) {
	for text := range strings.SplitSeq(list, ",") {
		count, err := strconv.Atoi(text)
		if err != nil || count < 1 || count > maxCrowdNodes {
			fail("--nodes must be numbers from 1 to %d, separated by commas", maxCrowdNodes)
		}
		counts = append(counts, count)
	}
	return counts
}

func (r spreadRun) String() string {
	return fmt.Sprintf("%s-%s-%d", filepath.Base(r.binary), r.shape.name, r.nodes)
}
