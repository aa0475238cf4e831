package console

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/service/activity"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cmd/rookery/metrics"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/histogram"
)

// describeCluster summarizes the statistics of all nodes. cpuShares has each node's CPU utilization (0 to 1), by node id.
func describeCluster(now time.Time, view cluster.View, nodes []metrics.NodeStats,
	cpuShares map[string]float64) protocol.Console {
	c := protocol.Console{At: protocol.InstantOf(now), NodeCount: len(nodes)}
	c.Total.Actors = map[string]int64{}
	names := nodeNames(view, nodes)
	var mailboxWait, commitTime []histogram.Snapshot
	var histories []activity.History
	var channels []activity.Channel
	for _, n := range nodes {
		described := describeNode(n, view, names, cpuShares)
		c.Nodes = append(c.Nodes, described)
		if n.Stats == nil { // the node did not answer
			continue
		}
		addFigures(&c.Total, described.Figures)
		mailboxWait = append(mailboxWait, n.Stats.Cluster.MailboxWait)
		commitTime = append(commitTime, n.Stats.Writer.CommitTime)
		histories = append(histories, n.Stats.Activity.History)
		channels = append(channels, n.Stats.Activity.Busiest...)
	}
	slices.SortFunc(c.Nodes, func(a, b protocol.ConsoleNode) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	c.Nodes = firstOf(c.Nodes, protocol.MaxConsoleNodes)
	c.Channels = busiestChannels(channels)
	c.LastPeriod, c.Messages = sumHistories(histories)
	c.MailboxWait, c.CommitTime = sumTimes(mailboxWait), sumTimes(commitTime)
	c.Events = events(nodes, names)
	return c
}

func firstOf[T any](list []T, limit int) []T { return list[:min(len(list), limit)] }

func describeNode(n metrics.NodeStats, view cluster.View, names map[string]string,
	cpuShares map[string]float64) protocol.ConsoleNode {
	d := protocol.ConsoleNode{ID: n.Node, Name: names[n.Node], State: protocol.NodeUnknown, Rates: []float64{}}
	d.Figures.Actors = map[string]int64{}
	s := n.Stats
	if s == nil {
		return d
	}
	d.State = protocol.NodeActive
	if m, isMember := view.Member(n.Node); isMember && m.Draining {
		d.State = protocol.NodeDraining
	}
	d.Version, d.StartedAt, d.Memory = s.Version, protocol.InstantOf(s.Started).Ptr(), s.Heap
	d.Processor = math.Round(cpuShares[n.Node]*1000) / 1000 // three decimal places
	for _, c := range firstOf(s.Activity.Busiest, protocol.MaxConsoleRates) {
		d.Rates = append(d.Rates, c.PerMinute) // messages per minute in one of the node's busiest channels
	}
	// Add the figures instead of assigning them, so that d.Figures.Actors is never nil.
	addFigures(&d.Figures, protocol.ConsoleFigures{
		Connections: s.Sockets.Open, Resumable: int64(s.Sessions.Parked), Actors: s.Cluster.Activations,
		Calls: s.Voice.Rooms, Recordings: s.Voice.Recordings,
		QueuedRows: s.Writer.QueuedRows, DatabaseUsed: s.Database.Used, DatabaseCapacity: s.Database.Max,
	})
	return d
}

func addFigures(sum *protocol.ConsoleFigures, f protocol.ConsoleFigures) {
	sum.Connections += f.Connections
	sum.Resumable += f.Resumable
	sum.Calls += f.Calls
	sum.Recordings += f.Recordings
	sum.QueuedRows += f.QueuedRows
	sum.DatabaseUsed += f.DatabaseUsed
	sum.DatabaseCapacity += f.DatabaseCapacity
	for kind, count := range f.Actors {
		sum.Actors[kind] += count
	}
}

// busiestChannels returns the busiest of the channels of all nodes. A channel that has just moved may be in the lists
// of two nodes; its two rates are then summed.
func busiestChannels(all []activity.Channel) []protocol.ConsoleChannel {
	rates := map[protocol.ChannelID]float64{}
	for _, c := range all {
		if id := channelID(c.ID); id != nil {
			rates[*id] += c.PerMinute
		}
	}
	list := make([]protocol.ConsoleChannel, 0, len(rates))
	for id, rate := range rates {
		list = append(list, protocol.ConsoleChannel{ID: id, PerMinute: rate})
	}
	slices.SortFunc(list, func(a, b protocol.ConsoleChannel) int {
		return cmp.Or(cmp.Compare(b.PerMinute, a.PerMinute), slices.Compare(a.ID[:], b.ID[:]))
	})
	return firstOf(list, protocol.MaxConsoleChannels)
}

// channelID parses the id of a channel. It returns nil if text is not a valid id.
func channelID(text string) *protocol.ChannelID {
	id, err := protocol.ParseID[protocol.ChannelID](text)
	if err != nil {
		return nil
	}
	channel := id
	return &channel
}

// sumHistories sums the message counts of all nodes, period by period. Periods last 10 seconds and are numbered since
// 1970. The last element of counts belongs to the period with the number lastPeriod.
func sumHistories(histories []activity.History) (lastPeriod int64, counts []int64) {
	counts = []int64{}
	// Find the newest period of any node. h.Last is the number of the last period in h.Counts.
	for _, h := range histories {
		if h.Last > lastPeriod {
			lastPeriod, counts = h.Last, make([]int64, len(h.Counts))
		}
	}
	for _, h := range histories {
		periodsBehind := int(lastPeriod - h.Last) // not always 0, because the clocks of the nodes differ
		for i, count := range h.Counts {
			index := i - periodsBehind // if h is one period behind, its last count goes to the last element but one
			if index >= 0 && index < len(counts) {
				counts[index] += count
			}
		}
	}
	return lastPeriod, counts
}

// sumTimes merges histograms of durations, and converts their bucket bounds from nanoseconds to milliseconds.
func sumTimes(list []histogram.Snapshot) protocol.ConsoleTimes {
	sum := protocol.ConsoleTimes{Bounds: []float64{}, Counts: []uint64{}}
	for _, s := range list {
		if len(sum.Bounds) == 0 { // the first histogram that has buckets sets the bounds of the sum
			for _, bound := range s.Bounds {
				sum.Bounds = append(sum.Bounds, float64(bound)/float64(time.Millisecond))
			}
			sum.Counts = make([]uint64, len(s.Counts))
		}
		if len(s.Counts) != len(sum.Counts) { // the node runs another release, which has different buckets
			continue
		}
		for i, count := range s.Counts {
			sum.Counts[i] += count
		}
	}
	return sum
}
