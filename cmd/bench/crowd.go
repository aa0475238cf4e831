//go:build linux

package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/cmd/load/large"
)

const (
	maxCrowdNodes    = 16
	maxPeople        = 20_000
	maxCrowdMembers  = 1_000_000
	maxCrowdChannels = 500
	parallelOpens    = 8 // people who open the client at the same time
	// crowdWarmUp lets the effects of connecting pass, such as presence events and each person's first read receipt.
	crowdWarmUp     = 15 * time.Second
	firstUnreadTime = 30 * time.Microsecond // for each person, after the first message of a channel
	// See measureNodeWithoutReader.
	probeAuthors  = 10
	probeMessages = 50
)

// crowdOptions are the flags of the command crowd.
type crowdOptions struct {
	people, members, channels, busyChannels, messages, nodes int
	knownAuthors                                             bool
	watching                                                 float64 // share of the people whose tab is visible
	interval, duration                                       time.Duration
}

// runCrowd is the command crowd. It measures what people cost who use the web client in one community.
func runCrowd(ctx context.Context, args []string) {
	flags := flag.NewFlagSet("crowd", flag.ExitOnError)
	s, o := &setup{results: &resultTable{}}, crowdOptions{}
	flags.StringVar(&s.binary, "rookery", "bin/rookery", "the server's binary")
	flags.StringVar(&s.profileDir, "profiles", "", "directory for a CPU profile of the first node, empty for none")
	flags.IntVar(&o.people, "people", 300, "people online")
	flags.IntVar(&o.members, "members", 0, "members of the community, if there are more than --people")
	flags.IntVar(&o.channels, "channels", 10, "channels of the community")
	flags.IntVar(&o.busyChannels, "busy-channels", maxCrowdChannels, "the most channels over which the people are spread")
	flags.IntVar(&o.messages, "messages", 0, "messages in the community's history")
	flags.BoolVar(&o.knownAuthors, "known-authors", false, "the tabs have been open for so long that they know all authors")
	flags.IntVar(&o.nodes, "nodes", 3, "nodes of the cluster, over which the people are spread evenly")
	flags.Float64Var(&o.watching, "watching", 1, "share of the people who watch their channel and the member list")
	flags.DurationVar(&o.interval, "interval", time.Minute, "time between two messages of a person")
	flags.DurationVar(&o.duration, "duration", time.Minute, "how long to measure")
	_ = flags.Parse(args)
	switch {
	case flags.NArg() > 0:
		fail("crowd takes only options, not %q", flags.Arg(0))
	case o.people < 1 || o.people > maxPeople:
		fail("--people must be from 1 to %d", maxPeople)
	case o.members < 0 || o.members > maxCrowdMembers:
		fail("--members must be from 0 to %d", maxCrowdMembers)
	case o.channels < 1 || o.channels > maxCrowdChannels:
		fail("--channels must be from 1 to %d", maxCrowdChannels)
	case o.busyChannels < 1:
		fail("--busy-channels must be at least 1")
	case o.messages < 0 || o.messages > maxMessages:
		fail("--messages must be from 0 to %d", maxMessages)
	case o.nodes < 1 || o.nodes > maxCrowdNodes:
		fail("--nodes must be from 1 to %d", maxCrowdNodes)
	case o.watching < 0 || o.watching > 1:
		fail("--watching must be from 0 to 1")
	case o.interval < time.Second || o.duration < time.Second:
		fail("--interval and --duration must be at least 1s")
	}
	debug.SetGCPercent(800) // a collection holds up all people at once, which would look like the server's delay
	c := &crowdCluster{setup: s}
	defer c.stop()
	c.create(ctx, large.Size{Members: max(o.members, o.people+1 /* the idle person */), Channels: o.channels, Messages: o.messages})
	c.channels = c.channels[:min(len(c.channels), o.busyChannels)]
	c.startNodes(ctx, o.nodes)
	c.measure(ctx, o)
}

func (c *crowdCluster) measure(ctx context.Context, o crowdOptions) {
	people := c.newCrowd()
	c.measureNodeWithoutReader(ctx, people)
	// The idle person shows the general channel, in which no one writes during the measurement.
	idleUser := c.users[o.people]
	idle := must(people.Open(ctx, c.visit(idleUser, c.generalChannel)))
	defer idle.Close()

	all := make([]*crowd.Person, o.people)
	chatCtx, stopChats := context.WithCancel(ctx)
	var chats sync.WaitGroup
	defer func() {
		stopChats()
		chats.Wait()
		together(len(all), func(i int) {
			if all[i] != nil {
				all[i].Close()
			}
		})
	}()
	c.openClients(ctx, people, all, o)
	// The first message of a channel goes to everyone, as "unread". A real crowd doesn't begin with that in all channels at once.
	for _, p := range all[:min(len(all), len(c.channels))] {
		check(p.Say(ctx, 0 /* typing time */))
		check(pause(ctx, time.Duration(len(all))*firstUnreadTime))
	}
	for _, p := range all {
		chats.Go(func() { p.Chat(chatCtx, o.interval) })
	}
	check(pause(ctx, crowdWarmUp))

	progress("measuring for %s", o.duration)
	otherLoad := watchOtherLoad()
	waitForProfile := c.nodes[0].startCPUProfile(ctx, "crowd", o.duration.Seconds())
	before, idleBefore := c.totals(ctx), idle.ReceivedBytes()
	warmUp := people.TakeReport()
	must(c.postgres.Take(ctx))
	check(pause(ctx, o.duration))
	report, cost := people.TakeReport(), must(c.postgres.Take(ctx))
	idleBytes, after := idle.ReceivedBytes()-idleBefore, c.totals(ctx)
	waitForProfile()

	messages := float64(report.Storage.Total())
	if messages == 0 {
		fail("no message was stored: raise --duration")
	}
	lookups := report.Requests["user.multi"] + report.Requests["nickname.list"] + report.Requests["role.ofMembers"]
	noise := report.Requests["receipt.mark"] + report.Events["readReceiptUpdated"] + report.Events["userTyping"]
	seconds := after.at.Sub(before.at).Seconds()
	otherCPUs := otherLoad.cpus()
	for _, r := range []result{
		{name: "Postgres statements per message", value: cost.Calls / messages, goal: atMost(8),
			note: fmt.Sprintf("people: %d, messages: %.0f, seconds: %.0f", o.people, messages, seconds)},
		{name: "lookups of authors per message", value: float64(lookups) / messages},
		{name: "frames of receipts and typing per delivered message", value: float64(noise) / float64(report.Events["newMessage"])},
		{name: "KB of WAL per message", value: cost.WALBytes / messages / 1e3, goal: atMost(8)},
		{name: "KB per minute to an idle web client", value: float64(idleBytes) / 1e3 / seconds * 60, goal: atMost(3)},
		{name: "KB between all nodes per message", value: (after.nodeBytes - before.nodeBytes) / messages / 1e3,
			note: fmt.Sprintf("%.1f events; includes typing, receipts and member lists", (after.nodeEvents-before.nodeEvents)/messages)},
		{name: "CPU ms per second: all nodes", value: (after.cpu.server - before.cpu.server) / seconds * 1e3},
		{name: "CPU ms per second: Postgres", value: (after.cpu.postgres - before.cpu.postgres) / seconds * 1e3},
		{name: "ms until a reader has a message, p99", value: report.Delivery.Quantile(0.99), goal: atMost(400)},
		{name: "ms until a message is stored, p99", value: report.Storage.Quantile(0.99)},
	} {
		r.otherCPUs = otherCPUs
		*c.results = append(*c.results, r)
	}
	printMostFrequent("requests per message", report.Requests, messages)
	printMostFrequent("events per message", report.Events, messages)
	printMostFrequent("statements per message", callsByStatement(cost), messages)
	c.results.print(os.Stdout)
	if failed := warmUp.Failed + report.Failed; failed > 0 {
		fail("%d requests failed, the first one with: %w", failed, cmp.Or(warmUp.FirstFailure, report.FirstFailure))
	}
}

func (c *crowdCluster) visit(u user, channel string) crowd.Visit {
	return crowd.Visit{Token: u.token, User: u.id, Community: c.community, Channel: channel}
}

// openClients fills all with people, spread evenly over the channels and nodes. The share o.watching of them opens the member list,
// and the others hide their tab.
func (c *crowdCluster) openClients(ctx context.Context, people *crowd.Crowd, all []*crowd.Person, o crowdOptions) {
	must(c.postgres.Take(ctx))
	before := c.totals(ctx)
	defer c.nodes[0].startCPUProfile(ctx, "open", 10 /* seconds */)()
	nodes := spreadEvenly(len(all), len(c.nodes))
	together(parallelOpens, func(first int) {
		for i := first; i < len(all); i += parallelOpens {
			visit := c.visit(c.users[i], c.channels[i%len(c.channels)])
			visit.Node = nodes[i]
			all[i] = must(people.Open(ctx, visit))
			if o.knownAuthors {
				all[i].KnowEveryone()
			}
			if float64(i) < o.watching*float64(len(all)) {
				check(all[i].ShowMembers())
			} else {
				all[i].Hide()
			}
		}
	})
	after, cost, count := c.totals(ctx), must(c.postgres.Take(ctx)), float64(len(all))
	cpu := after.cpu.since(before.cpu)
	c.results.add(result{
		name: "seconds until all have opened the client", value: after.at.Sub(before.at).Seconds(),
		note: fmt.Sprintf("each: %.1f statements, %.1f ms of CPU on the nodes, %.1f in Postgres",
			cost.Calls/count, cpu.server/count*1e3, cpu.postgres/count*1e3),
	})
}

// measureNodeWithoutReader lets one person after the other send messages, and measures how many bytes each message causes
// on the nodes without clients. The lowest result is that of a node that runs the actor of neither the channel nor the author.
func (c *crowdCluster) measureNodeWithoutReader(ctx context.Context, people *crowd.Crowd) {
	others := c.nodes[1:]
	if len(others) < 2 {
		return
	}
	var results []float64
	for _, author := range c.users[:min(probeAuthors, len(c.users))] {
		sender := must(people.Open(ctx, c.visit(author, c.generalChannel)))
		received := make([]float64, len(others))
		for i, node := range others {
			received[i] = -node.stats(ctx).Cluster.Received.Bytes
		}
		for range probeMessages {
			check(sender.Say(ctx, 0 /* typing time */))
		}
		for i, node := range others {
			received[i] += node.stats(ctx).Cluster.Received.Bytes
		}
		sender.Close()
		results = append(results, slices.Min(received)/probeMessages)
	}
	c.results.add(result{
		name: "bytes per message to a node without a reader or the channel's actor", value: slices.Min(results), goal: atMost(50),
		note: fmt.Sprintf("up to %.0f on the node with the author's actor", slices.Max(results)),
	})
}

func callsByStatement(cost large.Cost) map[string]int {
	calls := map[string]int{}
	for _, s := range cost.Statements {
		calls[s.SQL] += int(s.Calls)
	}
	return calls
}

// printMostFrequent prints the largest counts, divided by the number of messages or people.
func printMostFrequent(what string, counts map[string]int, divisor float64) {
	const lines = 12
	names := slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Compare(counts[b], counts[a]) })
	fmt.Printf("\nthe most frequent %s:\n", what)
	for _, name := range names[:min(lines, len(names))] {
		fmt.Printf("%9.2f  %.120s\n", float64(counts[name])/divisor, strings.Join(strings.Fields(name), " "))
	}
}
