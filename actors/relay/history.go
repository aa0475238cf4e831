package relay

import (
	"container/heap"
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// history holds the latest events of the node, so that interrupted sessions can resume. It belongs to the front, and
// decides when events expire. An event counts once, however many shards have it among their recent events (recent.go).
type history struct {
	byTopic map[protocol.Topic]*topicHistory // has no empty ones
	bytes   int                              // sum of delivery.size
}

// topicHistory holds the latest events of one topic.
type topicHistory struct {
	topic  protocol.Topic
	events []*delivery // oldest first
	bytes  int         // sum of delivery.size; an event of several topics counts in each
}

// expiry has the position of the last event that has expired, by topic. Shards share it and must not change it.
type expiry map[protocol.Topic]uint64

// What an event needs in memory besides its payload, roughly, in bytes.
const (
	deliveryOverhead = 400
	topicOverhead    = 100 // for each topic after the first
)

func (d *delivery) size() int {
	return deliveryOverhead + topicOverhead*(len(d.topics)-1) + len(d.frame.Event().Payload)
}

func (h *history) add(d *delivery) {
	for _, topic := range d.topics {
		t := h.byTopic[topic]
		if t == nil {
			t = &topicHistory{topic: topic}
			h.byTopic[topic] = t
		}
		if d.keptInTopics == 0 {
			h.bytes += d.size()
		}
		d.keptInTopics++
		t.events, t.bytes = append(t.events, d), t.bytes+d.size()
	}
}

// expireOldest removes the oldest event of a topic, and records that in expired.
func (h *history) expireOldest(t *topicHistory, expired expiry) {
	d := t.events[0]
	expired[t.topic] = d.position
	t.events, t.bytes = withoutFirst(t.events), t.bytes-d.size()
	if len(t.events) == 0 {
		delete(h.byTopic, t.topic)
	}
	if d.keptInTopics--; d.keptInTopics == 0 {
		h.bytes -= d.size()
	}
}

// expireBefore removes the events from before a time.
func (h *history) expireBefore(at int64) expiry {
	expired := expiry{}
	for _, t := range h.byTopic {
		for len(t.events) > 0 && t.events[0].at < at {
			h.expireOldest(t, expired)
		}
	}
	return expired
}

// shrinkTo removes events until the rest fits into maxBytes. It always takes the oldest event of the largest topic, so
// that a busy channel does not end the sessions of users who are not in it.
func (h *history) shrinkTo(maxBytes int) expiry {
	expired := expiry{}
	topics := largestFirst(slices.Collect(maps.Values(h.byTopic)))
	heap.Init(&topics)
	for h.bytes > maxBytes {
		h.expireOldest(topics[0], expired)
		heap.Fix(&topics, 0)
	}
	return expired
}

// oldestPosition returns the position of the oldest event, or next if there is none.
func (h *history) oldestPosition(next uint64) uint64 {
	oldest := next
	for _, t := range h.byTopic {
		oldest = min(oldest, t.events[0].position)
	}
	return oldest
}

// largestFirst implements heap.Interface.
type largestFirst []*topicHistory

func (l largestFirst) Len() int           { return len(l) }
func (l largestFirst) Less(i, j int) bool { return l[i].bytes > l[j].bytes }
func (l largestFirst) Swap(i, j int)      { l[i], l[j] = l[j], l[i] }
func (l *largestFirst) Push(t any)        { *l = append(*l, t.(*topicHistory)) }

func (l *largestFirst) Pop() any {
	last := (*l)[len(*l)-1]
	*l = (*l)[:len(*l)-1]
	return last
}

// withoutFirst removes the first event, and the pointer to it, so that its memory can be freed.
func withoutFirst[T any](list []*T) []*T {
	if len(list) == 1 {
		return nil // frees the array, which may be large after a burst
	}
	list[0] = nil
	return list[1:]
}

// limitHistory enforces Config.MaxHistoryBytes. It frees a sixteenth more, because finding the largest topics takes a
// pass over all of them. Call it only when the shards have been sent all events of the history.
func (f *front) limitHistory() {
	if limit := f.relay.cfg.MaxHistoryBytes; f.history.bytes > limit {
		expired := f.history.shrinkTo(limit - limit/16)
		f.onAllShards(func(s *shard) { s.audiences.expire(expired) })
	}
}

// sweepTimer is the message that makes the front sweep.
type sweepTimer struct{}

func (f *front) startSweepTimer() {
	root, self := f.ctx.ActorSystem().Root, f.ctx.Self()
	interval := max(f.relay.cfg.ResumeWindow/8, time.Second) // an event can outlive the window by this much
	time.AfterFunc(interval, func() { root.Send(self, &sweepTimer{}) })
}

// sweep expires the events that are older than Config.ResumeWindow.
func (f *front) sweep() {
	expired := f.history.expireBefore(socket.Now() - int64(f.relay.cfg.ResumeWindow))
	oldest := f.history.oldestPosition(f.relay.lastPosition.Load() + 1)
	f.onAllShards(func(s *shard) {
		s.audiences.expire(expired)
		s.sweep(oldest)
	})
	maps.DeleteFunc(f.fences, func(_ protocol.Topic, old fence) bool { return old.end < socket.Now() })
	f.expirePauses()
	f.startSweepTimer()
}
