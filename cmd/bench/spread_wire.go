//go:build linux

package main

import (
	"context"
	"fmt"
	"net/netip"
	"os/exec"
	"slices"
	"strconv"
	"strings"
)

// wireTraffic is what the kernel has sent between nodes, with the frames of TLS and gRPC, but without TCP's headers and gossip.
type wireTraffic struct {
	writes       float64 // TCP segments with data; on loopback, one holds a write of up to 64 KB
	bytes        float64
	isIncomplete bool
}

// wireCounters has the traffic of each end of each connection to a remoting port.
type wireCounters map[string]wireTraffic

// readWireCounters asks the kernel and not the nodes, so that it measures all releases alike.
func readWireCounters(ctx context.Context, nodes []*server) wireCounters {
	counters := wireCounters{}
	if len(nodes) == 1 {
		return counters
	}
	var filters []string
	for _, node := range nodes {
		gossip := must(netip.ParseAddrPort(node.cmd.Args[slices.Index(node.cmd.Args, "--cluster-listen")+1]))
		remoting := netip.AddrPortFrom(gossip.Addr(), gossip.Port()+1) // package freeport keeps it free
		filters = append(filters, fmt.Sprintf("src %s or dst %[1]s", remoting))
	}
	ss := exec.CommandContext(ctx, "ss", "--tcp", "--info", "--numeric", "--no-header", "--oneline", "state", "established",
		strings.Join(filters, " or "))
	for line := range strings.Lines(string(must(ss.Output()))) {
		fields := strings.Fields(line) // two queue lengths, two addresses, and the counters that aren't 0
		var traffic wireTraffic
		for _, field := range fields {
			switch name, value, _ := strings.Cut(field, ":"); name {
			case "data_segs_out":
				traffic.writes = must(strconv.ParseFloat(value, 64))
			case "bytes_sent":
				traffic.bytes = must(strconv.ParseFloat(value, 64))
			}
		}
		counters[fields[2]+" "+fields[3]] = traffic
	}
	return counters
}

func (c wireCounters) since(before wireCounters) (sum wireTraffic) {
	for end, traffic := range c {
		sum.writes += traffic.writes - before[end].writes
		sum.bytes += traffic.bytes - before[end].bytes
	}
	for end := range before {
		if _, isOpen := c[end]; !isOpen {
			sum.isIncomplete = true
		}
	}
	return sum
}
