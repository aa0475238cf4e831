package cluster

import (
	"sync"
	"sync/atomic"

	"github.com/rookery-chat/rookery/protocol/histogram"
	"github.com/rookery-chat/rookery/protocol/wirepb"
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
	toPeers                         sentCounter
	fromPeers                       trafficCounter

	received    atomic.Uint64        // asks that this node put into mailboxes
	mailboxWait *histogram.Histogram // how long every 16th of these asks waited there
}

// Traffic is what a node has sent to other nodes, or received from them. It leaves out gossip.
type Traffic struct {
	Envelopes int64 // that remoting has carried: bundles, and single messages
	Messages  int64 // of all types, including asks, answers and events
	Events    int64 // messages with an event for the clients of the receiving node
	Bytes     int64 // estimated size of all messages, without TLS and TCP
}

// eventType is the Envelope.Type of a *protocol.Fanout.
const eventType = "*fanout"

type trafficCounter struct{ envelopes, messages, events, bytes atomic.Int64 }

func (c *trafficCounter) add(env *wirepb.Envelope) {
	c.messages.Add(1)
	c.bytes.Add(envelopeSize(env))
	if env.Type == eventType {
		c.events.Add(1)
	}
}

func (c *trafficCounter) load() Traffic {
	return Traffic{Envelopes: c.envelopes.Load(), Messages: c.messages.Load(), Events: c.events.Load(), Bytes: c.bytes.Load()}
}

// TypeTraffic is what a node has sent of one Envelope.Type.
type TypeTraffic struct{ Messages, BodyBytes int64 }

// sentCounter also counts by type. Received messages aren't counted that way, because a peer could name any number of types.
type sentCounter struct {
	trafficCounter
	messagesByType, bodyBytesByType counterMap
}

func (c *sentCounter) add(env *wirepb.Envelope) {
	c.trafficCounter.add(env)
	var key any = env.Type
	c.messagesByType.counter(key).Add(1)
	c.bodyBytesByType.counter(key).Add(int64(len(env.Body)))
}

func (c *sentCounter) loadByType() map[string]TypeTraffic {
	byType := map[string]TypeTraffic{}
	for key, messages := range c.messagesByType.byKey.Range {
		byType[key.(string)] = TypeTraffic{Messages: messages.(*atomic.Int64).Load(), BodyBytes: c.bodyBytesByType.counter(key).Load()}
	}
	return byType
}

// Stats are the numbers of a node. Activations and Out are present values; the others count since the start.
type Stats struct {
	Asks        int64                  // calls of Ask and AskNode
	Retries     int64                  // messages that were sent again for the same ask
	Dropped     int64                  // messages that had no receiver, found the queue to a node full, or could not be encoded
	Rejoins     int64                  // how often this node was put out of the cluster
	Out         string                 // see Node.OutReason
	Sent        Traffic                // to other nodes
	SentByType  map[string]TypeTraffic // by Envelope.Type
	Received    Traffic                // from other nodes
	Activations map[string]int64       // by kind
	MailboxWait histogram.Snapshot     // how long asks waited in mailboxes, in nanoseconds; every 16th ask is measured
}

// Stats returns the present statistics.
func (n *Node) Stats() Stats {
	c := &n.counters
	s := Stats{
		Asks: c.asks.Load(), Retries: c.retries.Load(), Dropped: c.dropped.Load(), Rejoins: c.rejoins.Load(),
		Out: n.OutReason(), Sent: c.toPeers.load(), SentByType: c.toPeers.loadByType(), Received: c.fromPeers.load(),
		Activations: map[string]int64{}, MailboxWait: c.mailboxWait.Snapshot(),
	}
	for name, k := range n.kinds {
		s.Activations[name] = k.active.Load()
	}
	return s
}
