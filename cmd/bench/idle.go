//go:build linux

package main

import (
	"context"
	"time"
)

// idle measures the CPU time of a server with a few quiet sockets. A whole minute includes one run of the frequent tasks.
func idle(ctx context.Context, s *setup) {
	const period = time.Minute
	progress("idle: 10 quiet connections")
	server := s.startServer(ctx)
	defer server.stop()
	defer openSession(ctx, &serverTarget{setup: s, server: server}, 10 /* clients */, 10 /* at a time */).close()
	check(pause(ctx, memoryRest))
	otherLoad := watchOtherLoad()
	before := server.cpuUsage()
	check(pause(ctx, period))
	spent := server.cpuUsage().since(before)
	add := func(name string, seconds float64) {
		s.results.add(result{name: name + ": ms of CPU per second", value: 1000 * seconds / period.Seconds(), otherCPUs: otherLoad.cpus()})
	}
	add("idle server", spent.server)
	add("its Postgres", spent.postgres)
}
