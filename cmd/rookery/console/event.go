package console

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/actors/service/activity"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cmd/rookery/metrics"
	"github.com/rookery-chat/rookery/protocol"
)

// events returns the latest changes in the cluster, newest first: nodes that started or left, and actors that moved. It
// merges what the nodes have recorded. names has the display name of each node, by id.
func events(nodes []metrics.NodeStats, names map[string]string) []protocol.ConsoleEvent {
	list := []protocol.ConsoleEvent{}
	departures := map[string]activity.Departure{} // the earliest report about each node that left, by node id
	for _, n := range nodes {
		if n.Stats == nil { // the figures of this node could not be read
			continue
		}
		list = append(list, protocol.ConsoleEvent{
			Type: protocol.NodeStarted, At: protocol.InstantOf(n.Stats.Started), Node: n.Node, Name: names[n.Node],
		})
		for _, m := range n.Stats.Activity.Moves { // each Move counts actors that n took over from one other node
			list = append(list, describeMove(m, n.Node, names))
		}
		for _, d := range n.Stats.Activity.Departures {
			if known, isKnown := departures[d.Node.ID]; !isKnown || d.At.Before(known.At) {
				departures[d.Node.ID] = d
			}
		}
	}
	for id, d := range departures {
		eventType := protocol.NodeFailed
		if d.Node.Draining { // a node drains before an orderly stop, but not before a crash
			eventType = protocol.NodeStopped
		}
		list = append(list, protocol.ConsoleEvent{Type: eventType, At: protocol.InstantOf(d.At), Node: id, Name: names[id]})
	}
	slices.SortFunc(list, func(a, b protocol.ConsoleEvent) int {
		return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(a.Node, b.Node))
	})
	return list[:min(len(list), protocol.MaxConsoleEvents)]
}

// describeMove returns the event for actors that newNode took over. Its Channel is one of the moved channels, as an
// example. SlowestMs is the longest time that one of the actors needed to load.
func describeMove(m activity.Move, newNode string, names map[string]string) protocol.ConsoleEvent {
	e := protocol.ConsoleEvent{
		Type: protocol.ActorsMoved, At: protocol.InstantOf(m.Start), Node: newNode, Name: names[newNode],
		From: m.From.ID, FromName: names[m.From.ID], Actors: map[string]int64{}, Channel: channelID(m.Channel),
		SlowestMs: int64(m.Slowest / time.Millisecond),
	}
	for kind, count := range m.Actors {
		e.Actors[string(kind)] = count
	}
	return e
}

// nodeNames returns a display name for each of the knownNodes, by node id. If nodes with different ports have the same
// name, the port is appended to distinguish them.
func nodeNames(view cluster.View, nodes []metrics.NodeStats) map[string]string {
	known := knownNodes(view, nodes)
	names := map[string]string{}
	portsByName := map[string]map[int]bool{} // a set of ports, not of ids: a restarted node has a new id but the same port
	for id, m := range known {
		name := cmp.Or(m.Name, m.Host, id)
		names[id] = name
		if portsByName[name] == nil {
			portsByName[name] = map[int]bool{}
		}
		portsByName[name][m.Port] = true
	}
	for id, m := range known {
		if len(portsByName[names[id]]) > 1 {
			names[id] += ":" + strconv.Itoa(m.Port)
		}
	}
	return names
}

// knownNodes returns every node that the view or the statistics mention, by node id.
func knownNodes(view cluster.View, nodes []metrics.NodeStats) map[string]cluster.Member {
	known := map[string]cluster.Member{}
	for _, n := range nodes {
		known[n.Node] = cluster.Member{ID: n.Node} // only the id; the view below has the details of present members
		if n.Stats == nil {
			continue
		}
		for _, m := range n.Stats.Activity.Moves {
			known[m.From.ID] = m.From
		}
		for _, d := range n.Stats.Activity.Departures {
			known[d.Node.ID] = d.Node
		}
	}
	for _, m := range view.Members {
		known[m.ID] = m
	}
	return known
}
