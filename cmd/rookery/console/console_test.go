package console

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/service/activity"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cmd/rookery/metrics"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/histogram"
)

// TestCallersShareAnAnswer has a hundred callers ask at the same time. The node reads its figures once.
func TestCallersShareAnAnswer(t *testing.T) {
	t.Parallel()
	n, err := cluster.Start(t.Context(), cluster.Config{Name: "holm"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = n.Stop(t.Context()) })
	var reads atomic.Int64
	if err := metrics.Share(n, func() metrics.Stats { reads.Add(1); return metrics.Stats{Version: "v1"} }); err != nil {
		t.Fatal(err)
	}
	c := New(n)
	c.cacheTime = time.Hour
	var callers sync.WaitGroup
	for range 100 {
		callers.Go(func() {
			if got := c.Get(t.Context()); len(got.Nodes) != 1 || got.Nodes[0].Name != "holm" || got.Nodes[0].Version != "v1" {
				t.Errorf("got %+v", got.Nodes)
			}
		})
	}
	callers.Wait()
	if reads.Load() != 1 {
		t.Errorf("the figures were read %d times", reads.Load())
	}
}

func channelOf(i int) string { return fmt.Sprintf("0190c42e-1111-7000-8000-%012d", i) }

// bigNode returns the figures of a node that is as busy as the packages that count allow.
func bigNode(i int) metrics.NodeStats {
	s := &metrics.Stats{Started: time.Unix(int64(i), 0), Processors: 4}
	s.Cluster.Activations = map[string]int64{"channel": 1_000_000, "user": 5_000_000}
	s.Cluster.MailboxWait = histogram.NewTimes().Snapshot()
	s.Activity.History = activity.History{Last: 100, Counts: slices.Repeat([]int64{1}, 90)}
	for j := range 128 {
		s.Activity.Busiest = append(s.Activity.Busiest, activity.Channel{ID: channelOf(i*1000 + j), PerMinute: float64(1000*i + 128 - j)})
	}
	for j := range 16 {
		from := cluster.Member{ID: fmt.Sprint("gone ", j), Name: strings.Repeat("n", 64)}
		s.Activity.Moves = append(s.Activity.Moves, activity.Move{From: from, Start: time.Unix(1000, 0), Actors: map[protocol.Kind]int64{"channel": 9}, Channel: channelOf(j)})
		s.Activity.Departures = append(s.Activity.Departures, activity.Departure{Node: from, At: time.Unix(900, 0)})
	}
	return metrics.NodeStats{Node: fmt.Sprintf("node %03d", i), Stats: s}
}

// TestSizeIsLimited describes a hundred nodes with millions of actors.
func TestSizeIsLimited(t *testing.T) {
	t.Parallel()
	var nodes []metrics.NodeStats
	for i := range 100 {
		nodes = append(nodes, bigNode(i))
	}
	c := describeCluster(time.Unix(2000, 0), cluster.View{}, nodes, nil)
	text, err := json.Marshal(c)
	if err != nil || len(text) > 32<<10 {
		t.Errorf("the answer has %d bytes (%v)", len(text), err)
	}
	if c.NodeCount != 100 || len(c.Nodes) != protocol.MaxConsoleNodes || c.Total.Actors["channel"] != 100_000_000 || c.Messages[0] != 100 {
		t.Errorf("%d nodes, %d of them described, with %v and %d messages", c.NodeCount, len(c.Nodes), c.Total.Actors, c.Messages[0])
	}
	if c.Channels[0].ID.String() != channelOf(99_000) || len(c.Channels) != protocol.MaxConsoleChannels || len(c.Events) != protocol.MaxConsoleEvents {
		t.Errorf("the %d busiest channels begin with %v; %d events", len(c.Channels), c.Channels[0], len(c.Events))
	}
}

// TestUnresponsiveNode: the others are described when one does not answer. Nodes with the same name are distinguished.
func TestUnresponsiveNode(t *testing.T) {
	t.Parallel()
	view := cluster.View{Members: []cluster.Member{{ID: "a", Name: "holm", Port: 1}, {ID: "b", Name: "holm", Port: 2}, {ID: "c", Name: "islet"}}}
	running := &metrics.Stats{}
	running.Activity.History = activity.History{Last: 7, Counts: []int64{1, 2, 3}}
	behind := &metrics.Stats{} // its clock is one period behind
	behind.Activity.History = activity.History{Last: 6, Counts: []int64{10, 20, 30}}
	c := describeCluster(time.Unix(0, 0), view, []metrics.NodeStats{{Node: "a", Stats: running}, {Node: "b", Error: "timeout"}, {Node: "c", Stats: behind}}, map[string]float64{"a": 0.25})
	names, states := []string{}, []string{}
	for _, n := range c.Nodes {
		names, states = append(names, n.Name), append(states, n.State)
	}
	if !slices.Equal(names, []string{"holm:1", "holm:2", "islet"}) || !slices.Equal(states, []string{protocol.NodeActive, protocol.NodeUnknown, protocol.NodeActive}) {
		t.Errorf("got %v, %v", names, states)
	}
	if c.Nodes[0].Processor != 0.25 || !slices.Equal(c.Messages, []int64{21, 32, 3}) {
		t.Errorf("processor %v, messages %v", c.Nodes[0].Processor, c.Messages)
	}
}
