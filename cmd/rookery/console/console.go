package console

import (
	"context"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cmd/rookery/metrics"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	// defaultCacheTime is how long Get reuses a result.
	defaultCacheTime = time.Second

	// nodeTimeout is how long Get waits for the other nodes. It is shorter than the timeout of package metrics, so that
	// the page soon shows that a node has failed.
	nodeTimeout = 800 * time.Millisecond
)

// Console describes the cluster. Use New to create one.
type Console struct {
	node      *cluster.Node
	cacheTime time.Duration // defaultCacheTime; longer in tests

	mu       sync.Mutex // held while the nodes are asked, so that other callers wait for the same result
	cached   protocol.Console
	cachedAt time.Time
	previous map[string]processorTime // the previous sample of each node, by node id
}

// processorTime is how much processor time a node had used at some moment.
type processorTime struct {
	at      time.Time
	seconds float64
}

// New returns a Console of the cluster that the node belongs to.
func New(n *cluster.Node) *Console { return &Console{node: n, cacheTime: defaultCacheTime} }

// Get returns the current overview of the cluster. It takes at most a second, even if nodes do not answer.
func (c *Console) Get(ctx context.Context) protocol.Console {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Since(c.cachedAt) < c.cacheTime {
		return c.cached
	}
	// Other callers share this result, so the query must go on even if this caller's ctx is cancelled.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), nodeTimeout)
	defer cancel()
	nodes := metrics.OfAllNodes(ctx, c.node)
	c.cached = describeCluster(time.Now(), c.node.View(), nodes, c.processorShares(nodes))
	c.cachedAt = time.Now()
	return c.cached
}

// processorShares returns the CPU utilization of each node since the previous call, by node id. The value 1 means that
// the node kept all its processors busy. For a node without a previous sample, it is the utilization since the node
// started.
func (c *Console) processorShares(nodes []metrics.NodeStats) map[string]float64 {
	shares, latest := map[string]float64{}, map[string]processorTime{}
	for _, n := range nodes {
		s := n.Stats
		if s == nil || s.Processors == 0 { // s is nil if the node has not answered
			continue
		}
		before, known := c.previous[n.Node]
		if !known {
			before = processorTime{at: s.Started}
		}
		latest[n.Node] = processorTime{s.Time, s.ProcessorSeconds}
		usedSeconds := s.ProcessorSeconds - before.seconds
		availableSeconds := s.Time.Sub(before.at).Seconds() * float64(s.Processors)
		if availableSeconds > 0 {
			// The ratio can exceed 1, because ProcessorSeconds is read a moment after s.Time. It can be negative, because
			// a node that cannot read its processor time reports 0.
			shares[n.Node] = min(max(usedSeconds/availableSeconds, 0), 1)
		}
	}
	c.previous = latest
	return shares
}
