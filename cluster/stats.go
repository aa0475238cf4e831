package cluster

import (
	"sync"
	"sync/atomic"

	"github.com/rookery-chat/rookery/protocol/histogram"
)

// counterMap has a counter for each key. It is safe for concurrent use.
type counterMap struct{ byKey sync.Map }

func (m *counterMap) counter(key any) *atomic.Int64 {
	c, ok := m.byKey.Load(key)
	if !ok {
		c, _ = m.byKey.LoadOrStore(key, &atomic.Int64{})
	}
	return c.(*atomic.Int64)
}

// counters are the values from which a node makes its Stats.
type counters struct {
	asks, retries, dropped, rejoins atomic.Int64

	received    atomic.Uint64        // asks that this node put into mailboxes
	mailboxWait *histogram.Histogram // how long every 16th of these asks waited there
}

// Stats are the numbers of a node. Activations is the present value; the others count since the start.
type Stats struct {
	Asks        int64              // calls of Ask and AskNode
	Retries     int64              // messages that were sent again for the same ask
	Dropped     int64              // messages that had no receiver, found the queue to a node full, or could not be encoded
	Rejoins     int64              // how often this node was declared dead and joined again
	Activations map[string]int64   // by kind
	MailboxWait histogram.Snapshot // how long asks waited in mailboxes, in nanoseconds; every 16th ask is measured
}

// Stats returns the present statistics.
func (n *Node) Stats() Stats {
	c := &n.counters
	s := Stats{
		Asks: c.asks.Load(), Retries: c.retries.Load(), Dropped: c.dropped.Load(), Rejoins: c.rejoins.Load(),
		Activations: map[string]int64{}, MailboxWait: c.mailboxWait.Snapshot(),
	}
	for name, k := range n.kinds {
		s.Activations[name] = k.active.Load()
	}
	return s
}
