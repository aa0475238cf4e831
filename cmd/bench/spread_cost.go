//go:build linux

package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/cmd/load/crowd"
	"github.com/rookery-chat/rookery/cmd/load/large"
)

// messageCost is the result of a spreadRun. The counts and CPU times are totals: see perMessage.
type messageCost struct {
	run     spreadRun
	report  *crowd.Report
	seconds float64
	readers float64 // of an average message

	envelopes        float64
	nodeMessages     float64 // in the envelopes
	byType           map[string]typeTraffic
	mostEnvelopes    float64 // sent and received by one node
	channelEnvelopes float64 // the same among the nodes that run a channel's actor
	wire             wireTraffic

	cpu                    cpuUsage // without idle
	busiestCPU             float64  // likewise
	busiestNode            int
	idle                   cpuUsage // see measureIdle
	machineCPUs, otherCPUs float64  // busy cores: in all, and with unrelated programs

	database large.Cost
	commits  float64 // of transactions that wrote
}

func (m messageCost) messages() float64                { return float64(m.report.Storage.Total()) }
func (m messageCost) rate() float64                    { return m.messages() / m.seconds }
func (m messageCost) perMessage(total float64) float64 { return total / m.messages() }

// deliveredShare is near 1, but not exactly: some messages are on their way when the measurement begins and ends.
func (m messageCost) deliveredShare() float64 {
	return m.perMessage(float64(m.report.Delivery.Total())) / m.readers
}

// err says why the figures don't count.
func (m messageCost) err() error {
	switch {
	case m.report.Failed > 0:
		return fmt.Errorf("%s: %d requests failed, the first one with: %w", m.run, m.report.Failed, m.report.FirstFailure)
	case m.messages() == 0:
		return fmt.Errorf("%s: no message was stored", m.run)
	case m.deliveredShare() < 0.9:
		return fmt.Errorf("%s: readers received only %.0f%% of the messages", m.run, 100*m.deliveredShare())
	case m.wire.isIncomplete:
		return fmt.Errorf("%s: a connection between nodes ended, so its traffic is unknown", m.run)
	}
	return nil
}

// measureIdle returns the CPU time per second of an average node, and of Postgres, before anyone has connected. It takes the
// quietest of a few seconds, because nodes that have just started still run jobs.
func (c *spreadCrowd) measureIdle(ctx context.Context) cpuUsage {
	read := func() cpuUsage {
		used := cpuUsage{postgres: treeCPU(c.postgresPID)}
		for _, node := range c.nodes {
			used.server += cpuOf(node.cmd.Process.Pid) / float64(len(c.nodes))
		}
		return used
	}
	var node, postgres []float64
	for range 7 {
		before := read()
		check(pause(ctx, time.Second))
		used := read().since(before)
		node = append(node, used.server)
		postgres = append(postgres, used.postgres)
	}
	return cpuUsage{server: slices.Min(node), postgres: slices.Min(postgres)}
}

// spreadCounters are the counters of a cluster at one moment. Only report and database count since the previous reading.
type spreadCounters struct {
	at                                       time.Time
	report                                   *crowd.Report
	database                                 large.Cost
	stats                                    []serverStats
	nodeCPU                                  []float64
	postgresCPU, machineCPU, nextTransaction float64
	wire                                     wireCounters
}

func (c *spreadCrowd) readCounters(ctx context.Context) spreadCounters {
	now := spreadCounters{at: time.Now(), report: c.crowd.TakeReport(), machineCPU: machineCPU(), stats: make([]serverStats, len(c.nodes))}
	for _, node := range c.nodes {
		now.nodeCPU = append(now.nodeCPU, cpuOf(node.cmd.Process.Pid))
	}
	now.postgresCPU = treeCPU(c.postgresPID) - cpuOf(int(c.postgres.Admin.PgConn().PID()))
	now.wire = readWireCounters(ctx, c.nodes)
	together(len(c.nodes), func(i int) { now.stats[i] = c.nodes[i].stats(ctx) })
	now.database = must(c.postgres.Take(ctx))
	// The commits in pg_stat_database include reads, and lag by up to ten seconds.
	check(c.postgres.Admin.QueryRow(ctx, "SELECT pg_snapshot_xmax(pg_current_snapshot())::text::float8").Scan(&now.nextTransaction))
	return now
}

func (c *spreadCrowd) measureCost(ctx context.Context) messageCost {
	otherLoad := watchOtherLoad()
	before := c.readCounters(ctx)
	check(pause(ctx, c.run.duration-time.Since(before.at)))
	after := c.readCounters(ctx)
	seconds := after.at.Sub(before.at).Seconds()
	m := messageCost{
		run: c.run, report: after.report, seconds: seconds, readers: c.readers,
		byType: map[string]typeTraffic{}, wire: after.wire.since(before.wire),
		cpu: cpuUsage{postgres: after.postgresCPU - before.postgresCPU - c.idle.postgres*seconds}, idle: c.idle,
		machineCPUs: (after.machineCPU - before.machineCPU) / seconds, otherCPUs: otherLoad.cpus(),
		database: after.database, commits: after.nextTransaction - before.nextTransaction,
	}
	m.report.Failed += before.report.Failed
	m.report.FirstFailure = cmp.Or(before.report.FirstFailure, m.report.FirstFailure)
	for i := range c.nodes {
		cpu := after.nodeCPU[i] - before.nodeCPU[i] - c.idle.server*seconds
		m.cpu.server += cpu
		if cpu > m.busiestCPU {
			m.busiestNode, m.busiestCPU = i, cpu
		}
		m.addEnvelopes(before.stats[i], after.stats[i])
	}
	return m
}

// addEnvelopes adds the envelopes of one node.
func (m *messageCost) addEnvelopes(before, after serverStats) {
	sent := after.Cluster.Sent.Envelopes - before.Cluster.Sent.Envelopes
	received := after.Cluster.Received.Envelopes - before.Cluster.Received.Envelopes
	m.envelopes += sent
	m.nodeMessages += after.Cluster.Sent.Messages - before.Cluster.Sent.Messages
	m.mostEnvelopes = max(m.mostEnvelopes, sent+received)
	if after.Cluster.Activations["channel"] > 0 {
		m.channelEnvelopes = max(m.channelEnvelopes, sent+received)
	}
	for name, traffic := range after.Cluster.SentByType {
		sum := m.byType[name]
		sum.Messages += traffic.Messages - before.Cluster.SentByType[name].Messages
		sum.BodyBytes += traffic.BodyBytes - before.Cluster.SentByType[name].BodyBytes
		m.byType[name] = sum
	}
}
