//go:build linux

package main

import (
	"context"
	"fmt"
	"time"
)

const (
	idleClients = 10_000
	// memoryRest is how long bench waits before it reads the server's memory, so that the server can free its garbage.
	memoryRest = 25 * time.Second
)

// memory measures how much memory an empty server takes, and how much each idle connection adds. Each connection
// belongs to another user.
func memory(ctx context.Context, s *setup) {
	progress("memory: %d idle connections", idleClients)
	bareKiB := measureBareMemory(ctx)
	server := s.startServer(ctx)
	defer server.stop()
	target := &serverTarget{setup: s, server: server}
	// Connect a few clients first, so that the server's one-time allocations do not count as memory per connection.
	// openSession connects the clients, and close disconnects them.
	openSession(ctx, target, 10 /* clients */, 10 /* at a time */).close()
	check(server.waitUntilIdle(ctx))
	check(pause(ctx, memoryRest))
	empty := server.processSize(ctx)
	otherLoad := watchOtherLoad() // measures the processor use of unrelated programs
	clients := openSession(ctx, target, idleClients, defaultHandshakes /* at a time */)
	defer clients.close()
	justConnected := server.processSize(ctx)
	check(pause(ctx, memoryRest))
	rested := server.processSize(ctx)
	s.results.add(result{
		name: "memory of an empty server: MiB", value: float64(empty.rss) / (1 << 20), otherCPUs: otherLoad.cpus(),
		note: fmt.Sprintf("%d MiB of it are pages of the program file, which the system can drop", empty.fileRSS>>20),
	})
	s.results.add(result{
		name:  fmt.Sprintf("memory per idle connection, %d users: KiB", idleClients),
		value: kibPerClient(rested.rss - empty.rss), base: bareKiB, baseName: bareLoop,
		otherCPUs: otherLoad.cpus(),
		note:      fmt.Sprintf("%.1f KiB right after connecting", kibPerClient(justConnected.rss-empty.rss)),
	})
	s.results.add(result{
		name:  fmt.Sprintf("goroutines per %d idle connections", idleClients),
		value: float64(rested.goroutines - empty.goroutines), goal: atMost(100), otherCPUs: otherLoad.cpus(),
		note: fmt.Sprintf("%d before, %d with all", empty.goroutines, rested.goroutines),
	})
	if s.profileDir != "" {
		server.writeHeapProfile(ctx, "memory")
		progress("heap in use after a garbage collection: %d MiB", server.stats(ctx).Heap>>20)
	}
}

// measureBareMemory returns the KiB that the bare loop needs for an idle connection.
func measureBareMemory(ctx context.Context) float64 {
	bare := childTarget{command: "floor"}.start(ctx)
	empty, _ := rss(bare.pid()) // bytes of resident memory
	clients := connectClients(ctx, bare, idleClients, defaultHandshakes /* at a time */)
	defer clients.close() // also stops the bare loop
	full, _ := rss(bare.pid())
	return kibPerClient(full - empty)
}

func kibPerClient(bytes int) float64 { return float64(bytes) / idleClients / 1024 }

// processSize is the memory and the number of goroutines of the server.
type processSize struct {
	rss, fileRSS int // bytes of resident memory, and the part of it that is mapped from files
	goroutines   int
}

func (s *server) processSize(ctx context.Context) processSize {
	size := processSize{goroutines: s.stats(ctx).Goroutines}
	size.rss, size.fileRSS = rss(s.cmd.Process.Pid)
	return size
}
