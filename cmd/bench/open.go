//go:build linux

package main

import (
	"context"
	"flag"
	"fmt"

	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/cmd/load/large"
)

// openRun lets people open the web client whom the nodes haven't seen yet, in a community that is in use.
type openRun struct {
	binary, profileDir                string
	people, parallel, channels, nodes int
}

// openCost is that of all people.
type openCost struct {
	seconds  float64
	cpu      cpuUsage
	postgres large.Cost
}

// runOpen is the command open.
func runOpen(ctx context.Context, args []string) {
	flags, r := flag.NewFlagSet("open", flag.ExitOnError), openRun{}
	binary := flags.String("rookery", "bin/rookery", "the server's binary")
	against := flags.String("against", "", "another binary to compare with")
	flags.StringVar(&r.profileDir, "profiles", "", "directory for a CPU profile of the first node, empty for none")
	flags.IntVar(&r.people, "people", 1000, "people who open the client")
	flags.IntVar(&r.parallel, "parallel", parallelOpens, "of whom this many at a time")
	flags.IntVar(&r.channels, "channels", 10, "channels of the community")
	flags.IntVar(&r.nodes, "nodes", 1, "nodes of the cluster")
	_ = flags.Parse(args)
	if flags.NArg() > 0 || min(r.people, r.parallel, r.channels, r.nodes) < 1 ||
		max(r.people, r.parallel) > maxPeople || r.channels > maxCrowdChannels || r.nodes > maxCrowdNodes {
		fail("open takes only options: 1 to %d people, 1 to %d channels, and 1 to %d nodes", maxPeople, maxCrowdChannels, maxCrowdNodes)
	}
	for _, r.binary = range []string{*against, *binary} {
		if r.binary == "" {
			continue
		}
		cost, count := r.measure(ctx), float64(r.people)
		fmt.Printf("%s: %.1f s; each: %.1f statements, %.2f ms of CPU on the nodes, %.2f in Postgres\n",
			r.binary, cost.seconds, cost.postgres.Calls/count, cost.cpu.server/count*1e3, cost.cpu.postgres/count*1e3)
		printMostFrequent("statements per person", callsByStatement(cost.postgres), count)
	}
}

func (r openRun) measure(ctx context.Context) openCost {
	const messagesPerChannel, shownChannels = 50, 5
	c := &crowdCluster{setup: &setup{binary: r.binary, profileDir: r.profileDir, results: &resultTable{}}}
	defer c.stop()
	c.create(ctx, large.Size{Members: r.people + 1, Channels: r.channels, Messages: r.channels * messagesPerChannel})
	c.startNodes(ctx, r.nodes)
	people, shown := c.newCrowd(), c.channels[:min(len(c.channels), shownChannels)]
	for _, channel := range shown {
		author := must(people.Open(ctx, c.visit(c.users[r.people], channel)))
		check(author.Say(ctx, 0 /* typing time */))
		author.Close()
	}
	all := make([]*crowd.Person, r.people)
	defer together(len(all), func(i int) {
		if all[i] != nil {
			all[i].Close()
		}
	})
	defer c.nodes[0].startCPUProfile(ctx, "open", 5 /* seconds */)()
	before := c.totals(ctx)
	must(c.postgres.Take(ctx))
	together(r.parallel, func(first int) {
		for i := first; i < len(all); i += r.parallel {
			visit := c.visit(c.users[i], shown[i%len(shown)])
			visit.Node = i % r.nodes
			all[i] = must(people.Open(ctx, visit))
		}
	})
	postgres, after := must(c.postgres.Take(ctx)), c.totals(ctx)
	return openCost{after.at.Sub(before.at).Seconds(), after.cpu.since(before.cpu), postgres}
}
