//go:build linux

package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cluster/clustertest"
	"github.com/rookery-chat/rookery/protocol"
)

// Every node is connected to every other one, and most events go to all nodes. So what a node spends on the others is
//
//	number of nodes × cost of a connected node + events per second in the whole cluster × cost of an event
//
// The command nodes measures both costs in clusters of different sizes. All nodes run in this process, and have neither
// clients nor a database. On a busy machine, a node can wait so long for a processor that it is declared dead.
const (
	maxNodes        = 100                   // with more, the process has too many connections for its limit of open files
	steadyRate      = 4                     // events per second from each node, so that no connection becomes idle
	eventsPerBurst  = 50                    // events that a node sends at once
	burstPause      = 50 * time.Millisecond // between bursts; leaves processor time for gossip, by which nodes check each other
	measureNodesFor = 5 * time.Second
	clusterTimeout  = 30 * time.Second // for all nodes to know each other, and for events to arrive
)

// runNodes is the command nodes.
func runNodes(ctx context.Context, args []string) {
	flags := flag.NewFlagSet("nodes", flag.ExitOnError)
	list := flags.String("sizes", "4,8,16", "numbers of nodes, in ascending order")
	_ = flags.Parse(args)
	var sizes []int
	for text := range strings.SplitSeq(*list, ",") {
		size, err := strconv.Atoi(text)
		isAscending := len(sizes) == 0 || size > sizes[len(sizes)-1]
		if err != nil || size < 2 || size > maxNodes || !isAscending {
			fail("--sizes must be ascending numbers from 2 to %d, separated by commas", maxNodes)
		}
		sizes = append(sizes, size)
	}
	var results resultTable
	c := &simulatedCluster{}
	defer c.stop()
	for _, size := range sizes {
		c.grow(ctx, size)
		c.measure(ctx, &results, measureNodesFor)
	}
	results.print(os.Stdout)
}

// simulatedCluster is a cluster whose nodes run in this process.
type simulatedCluster struct {
	nodes    []*cluster.Node
	referee  clustertest.Referee
	received atomic.Int64 // events that the nodes have received, together
}

// grow starts nodes until the cluster has the given size, and waits until each of them knows all others.
func (c *simulatedCluster) grow(ctx context.Context, size int) {
	began := time.Now()
	for len(c.nodes) < size {
		c.nodes = append(c.nodes, c.startNode(ctx))
	}
	started := time.Now()
	for _, n := range c.nodes {
		for len(n.View().Members) != size {
			if time.Since(started) > clusterTimeout {
				fail("a node knows %d of %d nodes; the machine has too few free processors", len(n.View().Members), size)
			}
			check(pause(ctx, 10*time.Millisecond))
		}
	}
	progress("%d nodes started in %.1f s, and knew each other after %.1f s", size, started.Sub(began).Seconds(),
		time.Since(began).Seconds())
}

// startNode starts a node. Its only actor, the relay, counts the events that arrive. The node uses the same names for the
// relay and for the kinds of actors as the real server, so that the messages between nodes have their real size.
func (c *simulatedCluster) startNode(ctx context.Context) *cluster.Node {
	cfg := cluster.Config{
		Log: slog.New(slog.DiscardHandler), Name: fmt.Sprintf("node%d.example.com", len(c.nodes)), Listen: "127.0.0.1:0",
		Referee: &c.referee,
		Prepare: func(n *cluster.Node) error {
			_, err := n.Spawn("relay", actor.PropsFromFunc(func(ctx actor.Context) {
				if _, ok := ctx.Message().(*protocol.Fanout); ok {
					c.received.Add(1)
				}
			}))
			return err
		},
	}
	for _, kind := range []protocol.Kind{
		protocol.KindChannel, protocol.KindDM, protocol.KindCommunity, protocol.KindUser, protocol.KindInstance,
		protocol.KindVoiceRoom, protocol.KindReplay,
	} {
		cfg.Kinds = append(cfg.Kinds, cluster.Kind{Name: string(kind), Props: func(string) *actor.Props { return nil }})
	}
	if len(c.nodes) > 0 {
		cfg.Join = []string{c.nodes[0].GossipAddr()}
	}
	return must(cluster.Start(ctx, cfg))
}

func (c *simulatedCluster) stop() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	together(len(c.nodes), func(i int) { _ = c.nodes[i].Stop(ctx) }) // the process ends anyway
}

// usage is what all nodes together have used during a measurement.
type usage struct {
	cpu, seconds float64 // processor time and elapsed time, both in seconds
	events       float64 // that were published
	bytes        float64 // over the loopback interface
	otherCPUs    float64 // processors that unrelated programs used
}

// usageDuring calls f, and returns what was used during the call. It does not count events.
func usageDuring(f func()) usage {
	otherLoad := watchOtherLoad()
	began, cpuBefore, bytesBefore := time.Now(), cpuSeconds(), loopbackBytes()
	f()
	return usage{
		cpu: cpuSeconds() - cpuBefore, seconds: time.Since(began).Seconds(), bytes: loopbackBytes() - bytesBefore,
		otherCPUs: otherLoad.cpus(),
	}
}

// measure adds three results for the cluster's current size: the cost of a node without events, with a steady rate of
// events, and per event in bursts. Each measurement takes the duration d.
func (c *simulatedCluster) measure(ctx context.Context, results *resultTable, d time.Duration) {
	nodes := float64(len(c.nodes))
	perNodeAndSecond := func(total, seconds float64) float64 { return total / nodes / seconds }

	idle := usageDuring(func() { check(pause(ctx, d)) })
	results.add(result{
		name:  fmt.Sprintf("%.0f nodes: a node at rest: CPU ms per second", nodes),
		value: perNodeAndSecond(idle.cpu, idle.seconds) * 1e3, otherCPUs: idle.otherCPUs,
		note: fmt.Sprintf("%.1f KB per second from other nodes, %.1f MiB of memory",
			perNodeAndSecond(idle.bytes, idle.seconds)/1e3, float64(memoryInUse())/nodes/(1<<20)),
	})

	steady := c.publishFor(ctx, d, 1 /* event per node */, time.Second/steadyRate)
	results.add(result{
		name:  fmt.Sprintf("%.0f nodes: a node, each sends %d events per second to all: CPU ms per second", nodes, steadyRate),
		value: perNodeAndSecond(steady.cpu, steady.seconds) * 1e3, otherCPUs: steady.otherCPUs,
		note: fmt.Sprintf("%.1f KB per second from other nodes", perNodeAndSecond(steady.bytes, steady.seconds)/1e3),
	})

	bursts := c.publishFor(ctx, d, eventsPerBurst, burstPause)
	cpuPerEvent, bytesPerEvent := bursts.cpu/bursts.events, bursts.bytes/bursts.events
	results.add(result{
		name:  fmt.Sprintf("%.0f nodes: an event to all: CPU µs per node", nodes),
		value: cpuPerEvent / nodes * 1e6, otherCPUs: bursts.otherCPUs,
		note: fmt.Sprintf("%.2f KB per node; %.0f events per second, each to all nodes", bytesPerEvent/nodes/1e3,
			bursts.events/bursts.seconds),
	})
}

// publishFor publishes events again and again for the duration d. It pauses for the duration gap after each repetition.
func (c *simulatedCluster) publishFor(ctx context.Context, d time.Duration, eventsPerNode int, gap time.Duration) usage {
	repetitions := 0
	used := usageDuring(func() {
		for began := time.Now(); time.Since(began) < d; repetitions++ {
			c.publish(ctx, eventsPerNode)
			check(pause(ctx, gap))
		}
	})
	used.events = float64(repetitions * eventsPerNode * len(c.nodes))
	return used
}

// publish makes every node send events to all nodes, as a channel does that has readers on each. It returns when
// all have arrived.
func (c *simulatedCluster) publish(ctx context.Context, eventsPerNode int) {
	ids := make([]string, len(c.nodes))
	for i, n := range c.nodes {
		ids[i] = n.ID()
	}
	event := sampleEvent()
	published := eventsPerNode * len(ids)
	expected := c.received.Load() + int64(published*len(ids)) // every node receives every event, also its own
	for _, n := range c.nodes {
		for range eventsPerNode {
			n.SendToNodes(ids, "relay", event)
		}
	}
	for began := time.Now(); c.received.Load() < expected; {
		if time.Since(began) > clusterTimeout {
			fail("%d events have not arrived", expected-c.received.Load())
		}
		check(pause(ctx, time.Millisecond))
	}
}

// sampleEvent returns an event that is as large as that of a new chat message. Only its size matters.
func sampleEvent() *protocol.Fanout {
	const (
		textSize    = messageSize
		eventSize   = 2 * textSize
		payloadSize = eventSize - eventOverhead // without the bytes that Socket.IO puts around the payload
	)
	return &protocol.Fanout{
		Name: "newMessage", Topics: []protocol.Topic{{Kind: protocol.TopicKindChannel, ID: protocol.AnyID{1}}}, Seq: 1,
		Payload: payload(0 /* number */, textSize, payloadSize, 0 /* due time */), Message: protocol.MessageID{1},
	}
}

// loopbackBytes returns how many bytes all programs have sent over the loopback interface. Run bench in a network
// namespace of its own (unshare --net) to count only the nodes.
func loopbackBytes() float64 {
	_, line, _ := bytes.Cut(must(os.ReadFile("/proc/net/dev")), []byte("lo:"))
	received, _, _ := strings.Cut(strings.TrimSpace(string(line)), " ") // the first column; on loopback, it equals the bytes sent
	return must(strconv.ParseFloat(received, 64))
}

// memoryInUse returns the memory of this process without garbage.
func memoryInUse() uint64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapInuse + m.StackInuse
}
