//go:build linux

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
)

const (
	capPeriod     = 50_000 // microseconds; a node that has used its share waits for the next period
	minCoreShare  = 0.02   // the kernel's smallest quota is a millisecond
	capRateStep   = 1.25
	maxSpreadRate = 10_000
	maxCarriedP99 = 1000 // milliseconds
)

// findHighestRate caps the nodes and raises the rate step by step. It returns the cost at the last rate that they carried.
func (c *spreadCrowd) findHighestRate(ctx context.Context) (carried messageCost) {
	for _, node := range c.nodes {
		group := createCPUGroup()
		defer group.remove(node.cmd.Process.Pid)
		group.limit(node.cmd.Process.Pid, c.run.coreShare)
	}
	for rate := c.run.shape.rate * float64(c.run.nodes); rate <= maxSpreadRate; rate *= capRateStep {
		cost := c.chat(ctx, rate)
		p99 := max(cost.report.Delivery.Quantile(0.99), cost.report.Storage.Quantile(0.99))
		progress("%s: stored %.1f per second; p99 %.0f ms, %d failures, %.2f of the machine's cores busy",
			c.run, cost.rate(), p99, cost.report.Failed, cost.machineCPUs)
		if cost.err() != nil || p99 > maxCarriedP99 || cost.rate() < 0.9*rate {
			break
		}
		carried = cost
	}
	if carried.report == nil {
		fail("%s doesn't carry the first rate: lower --rate or --people, or raise --cap", c.run)
	}
	return carried
}

const (
	cgroupV1Root = "/sys/fs/cgroup/cpu"
	cgroupV2Root = "/sys/fs/cgroup"
)

// cpuGroup is the directory of a cgroup for one process.
type cpuGroup string

func createCPUGroup() cpuGroup {
	root := cgroupV1Root
	if _, err := os.Stat(root); err != nil {
		root = cgroupV2Root
	}
	dir, err := os.MkdirTemp(root, "rookery-bench-")
	if err != nil {
		fail("--cap needs the right to create a cgroup: %w", err)
	}
	return cpuGroup(dir)
}

func (g cpuGroup) limit(pid int, coreShare float64) {
	quota := int(coreShare * capPeriod)
	if g.parent() == cgroupV1Root {
		check(g.write("cpu.cfs_period_us", capPeriod))
		check(g.write("cpu.cfs_quota_us", quota))
	} else {
		check(g.write("cpu.max", quota, capPeriod))
	}
	check(g.write("cgroup.procs", pid))
}

func (g cpuGroup) remove(pid int) {
	_ = g.parent().write("cgroup.procs", pid) // fails if the process has ended
	_ = os.Remove(string(g))
}

func (g cpuGroup) parent() cpuGroup { return cpuGroup(filepath.Dir(string(g))) }

func (g cpuGroup) write(file string, values ...any) error {
	return os.WriteFile(filepath.Join(string(g), file), fmt.Appendln(nil, values...), 0o644)
}
