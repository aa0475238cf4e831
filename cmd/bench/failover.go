//go:build linux

package main

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"

	client "github.com/rookery-chat/rookery/cmd/load"
)

const (
	failoverNodes   = 3
	failoverClients = 15_000          // on all nodes together; they are members of one community
	failoverTimeout = 5 * time.Minute // of the whole measurement
	returnTimeout   = 2 * time.Minute // until all clients receive messages again
	calmSeconds     = 10              // how long latency is measured before the node fails, for comparison
)

// failover kills one of three nodes.
func failover(ctx context.Context, s *setup) { s.measureLossOfNode(ctx, "is killed", syscall.SIGKILL) }

// drain shuts one of three nodes down gracefully, so that it hands over its sessions.
func drain(ctx context.Context, s *setup) { s.measureLossOfNode(ctx, "drains", syscall.SIGTERM) }

// measureLossOfNode sends a signal to one of three nodes whose clients are all in one community. It measures how long
// it takes until the last client receives messages again. During that time, it also measures how long it takes to send a
// message through a surviving node. effect describes the signal for the table, such as "is killed".
func (s *setup) measureLossOfNode(ctx context.Context, effect string, signal syscall.Signal) {
	progress("%d clients on %d nodes, of which one %s", failoverClients, failoverNodes, effect)
	ctx, cancel := context.WithTimeout(ctx, failoverTimeout)
	defer cancel()
	s.addUsers(ctx, failoverClients)
	var nodes []*server
	defer func() {
		for _, node := range slices.Backward(nodes) { // the first node stops last, because it runs Postgres
			node.stop()
		}
	}()
	s.startCluster(ctx, &nodes)
	addrs := make([]string, len(nodes))
	for i, n := range nodes {
		addrs[i] = n.addr
	}
	otherPrograms := watchOtherLoad()
	// The child process "returning" opens the connections of all clients, and connects again when their node fails.
	child := spawn(ctx, "returning", "--addr", strings.Join(addrs, ","), "--conns", strconv.Itoa(failoverClients),
		"--tokens", s.tokenFile(), "--stream", "channel:"+s.generalChannel)
	defer child.stop()
	var ready readyLine
	child.readResult("ready", &ready)
	progress("all clients are connected after %.1f s", ready.Seconds)
	survivor, lostNode := nodes[0], nodes[failoverNodes-1]
	_ = survivor.waitUntilIdle(ctx) // go on after a timeout: with so many clients it might never be idle
	calmLatency := s.sendDuring(ctx, survivor, func() { check(pause(ctx, calmSeconds*time.Second)) })
	var report returnReport
	cpuBefore := survivor.cpuUsage()
	lossLatency := s.sendDuring(ctx, survivor, func() {
		const clientsOfLostNode = failoverClients / failoverNodes
		// Announce the failure to the child process, and wait until it is ready to measure.
		child.writeOrder(returnOrder{Clients: clientsOfLostNode, Timeout: returnTimeout.Seconds()})
		child.readResult("listening", nil)
		check(lostNode.cmd.Process.Signal(signal))
		child.readResult("returned", &report)
	})
	s.results.add(result{
		name: fmt.Sprintf("one of %d nodes %s, %d clients: s until the last client receives messages again",
			failoverNodes, effect, failoverClients),
		value: report.Seconds, otherCPUs: otherPrograms.cpus(),
		note: fmt.Sprintf("sends of others: p50 %.0f and p99 %.0f ms, before the failure %.0f and %.0f ms; "+
			"%d sessions continued, %d began anew; %d messages lost, %d repeated; %.1f CPU s of Postgres",
			lossLatency.Quantile(0.5), lossLatency.Quantile(0.99), calmLatency.Quantile(0.5), calmLatency.Quantile(0.99),
			report.Resumed, report.New, report.Lost, report.Repeated, survivor.cpuUsage().since(cpuBefore).postgres),
	})
}

// addUsers adds members to the community until there are n users.
func (s *setup) addUsers(ctx context.Context, n int) {
	if len(s.users) >= n {
		return
	}
	// The server is started only because it runs Postgres. It sees the new members only after a restart.
	server := s.startServer(ctx)
	defer server.stop()
	db := s.connectDatabase(ctx)
	defer db.Close(context.WithoutCancel(ctx))
	s.insertMembers(ctx, db, n-len(s.users))
	s.writeTokens()
}

// startCluster starts nodes that share the Postgres of the first node. It appends each node to *nodes as soon as the
// node runs, so that the caller can stop the running nodes if a later one fails to start.
func (s *setup) startCluster(ctx context.Context, nodes *[]*server) {
	firstClusterAddr := must(freeport.Addr())
	first := s.startServer(ctx, "--cluster-listen", firstClusterAddr)
	*nodes = append(*nodes, first)
	s.joinNodes(ctx, nodes, failoverNodes, s.databaseURL(ctx), firstClusterAddr)
}

// joinNodes adds nodes to the only one in *nodes until there are size of them, and waits until all know each other.
func (s *setup) joinNodes(ctx context.Context, nodes *[]*server, size int, url, firstClusterAddr string) {
	first := (*nodes)[0]
	var mu sync.Mutex
	together(size-1, func(i int) {
		ownDataDir := filepath.Join(s.dataDir, "node"+strconv.Itoa(i+1)) // s.startServer would use that of the first node
		node := startServer(ctx, s.binary, ownDataDir,
			"--database-url", url, "--cluster-listen", must(freeport.Addr()), "--join", firstClusterAddr,
			"--files", filepath.Join(first.dataDir, "uploads"))
		node.profileDir = s.profileDir
		mu.Lock()
		defer mu.Unlock()
		*nodes = append(*nodes, node)
	})
	deadline := time.Now().Add(startTimeout)
	for _, node := range *nodes {
		for node.stats(ctx).Nodes < size {
			if time.Now().After(deadline) {
				fail("the nodes don't find each other; the machine has too few free processors")
			}
			check(pause(ctx, 100*time.Millisecond))
		}
	}
}

// sendDuring sends messages to a node until the function action returns, and returns their latencies. Every sender
// writes to a private channel. One more user writes to the general channel, which all clients receive.
func (s *setup) sendDuring(ctx context.Context, node *server, action func()) *client.Histogram {
	const senderInterval, generalInterval = 3 * time.Second, time.Second
	sending, cancel := context.WithCancel(ctx)
	defer cancel()
	latencies := make([]client.Histogram, senders+1) // the last one is for the user in the general channel
	var all errgroup.Group
	start := time.Now()
	for i := range latencies {
		var schedule sendSchedule
		if hasPrivateChannel := i < senders; hasPrivateChannel {
			firstDue := start.Add(senderInterval / senders * time.Duration(i)) // so that the senders take turns
			schedule = sendSchedule{channel: s.senderChannels[i], firstDue: firstDue, interval: senderInterval, count: new(0)}
		} else {
			schedule = sendSchedule{channel: s.generalChannel, firstDue: start, interval: generalInterval, count: &s.generalMessages}
		}
		all.Go(func() error {
			return catch(func() { s.sendOnSchedule(sending, node, s.users[i].token, schedule, &latencies[i]) })
		})
	}
	action()
	cancel()
	check(all.Wait())
	sum := &client.Histogram{}
	for i := range latencies {
		sum.Merge(&latencies[i])
	}
	return sum
}

// sendSchedule says when a user sends messages to a channel.
type sendSchedule struct {
	channel  string
	firstDue time.Time
	interval time.Duration
	count    *int // messages sent so far; gives each message its number
}

// sendOnSchedule sends messages until ctx ends. The latency of each counts from the time when it was due, and includes
// retries after errors.
func (s *setup) sendOnSchedule(ctx context.Context, node *server, token string, schedule sendSchedule,
	latency *client.Histogram) {
	conn := dialHTTP(context.WithoutCancel(ctx), node.addr)
	defer conn.close()
	for due := schedule.firstDue; ; due = due.Add(schedule.interval) {
		if pause(ctx, time.Until(due)) != nil {
			return // the measurement has ended
		}
		*schedule.count++
		text, nonce := messageText(*schedule.count, messageSize, 0 /* no due time in the marker */), newID()
		post := func() { postMessage(conn, token, schedule.channel, nonce, text) }
		for catch(post) != nil { // retry until it succeeds
			if pause(ctx, 100*time.Millisecond) != nil {
				return // the measurement has ended
			}
		}
		latency.Add(int64(time.Since(due)))
	}
}
