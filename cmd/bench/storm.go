//go:build linux

package main

import (
	"context"
	"fmt"
)

const (
	stormClients    = 5000 // clients that connect in total
	stormHandshakes = 512  // how many of them may be connecting at a time, from the TCP connect to the subscription
)

// storm measures what it costs when many clients connect at once after a restart: the upgrade to a websocket, the check
// of the token, joining rooms, and presence. The bare loop only upgrades and answers the handshake.
func storm(ctx context.Context, s *setup) {
	bare := measureBareStorm(ctx)
	for _, mode := range []string{"socketio", "native"} {
		otherLoad := watchOtherLoad() // measures the processor time of unrelated programs
		cost := s.measureStorm(ctx, mode)
		otherCPUs := otherLoad.cpus()
		prefix := fmt.Sprintf("%d %s clients connect: ", stormClients, mode)
		s.results.add(result{
			name: prefix + "server CPU s per 1000", value: cost.server, base: bare.server, baseName: bareLoop,
			goal: atMost(0.25), otherCPUs: otherCPUs,
		})
		s.results.add(result{
			name: prefix + "Postgres CPU s per 1000", value: cost.postgres, goal: atMost(0.05), otherCPUs: otherCPUs,
			note: fmt.Sprintf("%.2f statements per client", cost.statements),
		})
		s.results.add(result{
			name: prefix + "s until all are subscribed", value: cost.seconds, base: bare.seconds, baseName: bareLoop,
			goal: atMost(1), otherCPUs: otherCPUs,
		})
	}
}

// stormCost is what a connection storm takes.
type stormCost struct {
	server, postgres float64 // processor seconds per 1000 clients
	statements       float64 // of Postgres, per client; a batch or a transaction counts as one
	seconds          float64 // until all clients are subscribed
}

// measureBareStorm connects the clients to the bare loop.
func measureBareStorm(ctx context.Context) stormCost {
	process := childTarget{command: "floor"}.start(ctx)
	cpuBefore := cpuOf(process.pid())
	clients := connectClients(ctx, process, stormClients, stormHandshakes)
	defer clients.close() // also stops the process
	cpuSeconds := cpuOf(process.pid()) - cpuBefore
	return stormCost{server: cpuSeconds / stormClients * 1000, seconds: clients.connectSeconds}
}

// measureStorm starts the server and connects the clients. The processor time counts until the server is idle again, so
// it includes work that follows the logins, such as publishing presence.
func (s *setup) measureStorm(ctx context.Context, mode string) stormCost {
	server := s.startServer(ctx)
	defer server.stop()
	target := &serverTarget{setup: s, server: server, mode: mode}
	// Connect a few clients first, so that the server has loaded the community.
	openSession(ctx, target, 10 /* clients */, 10 /* at a time */).close()
	check(server.waitUntilIdle(ctx)) // work after the start, such as indexing the names of the new users, does not count
	waitForProfile := server.startCPUProfile(ctx, "storm-"+mode, 5 /* seconds */)
	startUsage := server.cpuUsage()
	startStats := server.stats(ctx)
	clients := openSession(ctx, target, stormClients, stormHandshakes) // connects them, and waits until the server is idle
	defer clients.close()
	spent := server.cpuUsage().since(startUsage)
	statements := server.stats(ctx).Database.Uses - startStats.Database.Uses
	waitForProfile()
	return stormCost{
		server: spent.server / stormClients * 1000, postgres: spent.postgres / stormClients * 1000,
		statements: statements / stormClients, seconds: clients.connectSeconds,
	}
}
