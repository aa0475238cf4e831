//go:build linux

package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// figure is a cell in the table of the command spread, with the name of its row.
type figure struct {
	name  string
	value float64
}

// figures returns a column of the table. sameBinary has the runs with all numbers of nodes.
func (m messageCost) figures(sameBinary []messageCost) []figure {
	column := []figure{
		{"messages between nodes", m.perMessage(m.nodeMessages)},
		{"envelopes that carry them", m.perMessage(m.envelopes)},
		{"  in and out of the node with the most", m.perMessage(m.mostEnvelopes)},
		{"  the same among nodes with a channel", m.perMessage(m.channelEnvelopes)},
		{"writes between nodes", m.perMessage(m.wire.writes)},
		{"KB between nodes", m.perMessage(m.wire.bytes) / 1e3},
		{"CPU ms: busiest node", m.perMessage(m.busiestCPU) * 1e3},
		{"CPU ms: all nodes", m.perMessage(m.cpu.server) * 1e3},
		{"CPU ms: Postgres", m.perMessage(m.cpu.postgres) * 1e3},
		{"Postgres statements", m.perMessage(m.database.Calls)},
		{"Postgres commits that wrote", m.perMessage(m.commits)},
		{"ms until delivered, median", m.report.Delivery.Quantile(0.5)},
		{"ms until delivered, p99", m.report.Delivery.Quantile(0.99)},
		{"ms until acknowledged, median", m.report.Storage.Quantile(0.5)},
		{"ms until acknowledged, p99", m.report.Storage.Quantile(0.99)},
		{"run: messages per second", m.rate()},
		{"run: % delivered", m.deliveredShare() * 100},
		{"run: failures", float64(m.report.Failed)},
		{"run: idle CPU ms per second of a node", m.idle.server * 1e3},
		{"run: idle CPU ms per second of Postgres", m.idle.postgres * 1e3},
		{"run: busy cores", m.machineCPUs},
		{"run: cores of unrelated programs", m.otherCPUs},
	}
	if i := slices.IndexFunc(sameBinary, func(other messageCost) bool { return other.run.nodes == 1 }); i >= 0 {
		single := sameBinary[i]
		gain := single.perMessage(single.busiestCPU) / m.perMessage(m.busiestCPU)
		column = append(column, figure{"gain over one node, by CPU time", gain})
		if m.run.coreShare != 0 {
			column = append(column, figure{"gain over one node, by highest rate", m.rate() / single.rate()})
		}
	}
	return column
}

// printSpread prints the runs of one shape. oldCosts is empty, or has the same runs with another binary.
func printSpread(costs, oldCosts []messageCost) {
	last := costs[len(costs)-1]
	fmt.Printf("\n%s, %d people per node: per chat message, with its share of typing, read marks and member lists.\n", last.run.shape.name,
		last.run.people)
	fmt.Printf("Only the CPU times are less the idle cost, which is that of the same cluster before anyone connects.\n\n%-40s", "nodes")
	for _, cost := range costs {
		fmt.Printf(" |%7d", cost.run.nodes)
		if len(oldCosts) > 0 {
			fmt.Printf("%7s%6s", "old", "ratio")
		}
	}
	for row, label := range last.figures(costs) {
		fmt.Printf("\n%-40s", label.name)
		for i, cost := range costs {
			value := cost.figures(costs)[row].value
			fmt.Printf(" |%7s", formatNumber(value))
			if len(oldCosts) == 0 {
				continue
			}
			if old := oldCosts[i].figures(oldCosts)[row].value; old != 0 {
				fmt.Printf("%7s%6.2f", formatNumber(old), value/old)
			} else {
				fmt.Printf("%7d%6s", 0, "")
			}
		}
	}
	fmt.Println()
	for _, cost := range costs {
		cost.printEnvelopes()
	}
	printMostFrequent("requests", last.report.Requests, last.messages())
	printMostFrequent("events", last.report.Events, last.messages())
	printMostFrequent("statements", callsByStatement(last.database), last.messages())
}

func (m messageCost) printEnvelopes() {
	if len(m.byType) == 0 {
		return
	}
	fmt.Printf("\nmessages between %d nodes and the bytes of their bodies, per chat message:\n", m.run.nodes)
	fmt.Println("(operations with the same request or reply go by one name: message.send is dm.send)")
	mostFirst := func(a, b string) int { return cmp.Compare(m.byType[b].Messages, m.byType[a].Messages) }
	for _, name := range slices.SortedFunc(maps.Keys(m.byType), mostFirst) {
		if sent := m.byType[name]; sent.Messages > 0 {
			fmt.Printf("%9.2f %8.0f  %s\n", m.perMessage(sent.Messages), m.perMessage(sent.BodyBytes), cmp.Or(name, "(empty answer)"))
		}
	}
}
