package relay

import "time"

// A write costs the kernel about the same with one frame or five. So while large audiences keep a shard busy, it collects
// their frames briefly. Other events never wait for that, and take the collected frames of their sockets along.
const (
	largeAudience = 500 // sockets on the node
	// frameInterval sets the rate above which a shard is busy: 10,000 writes per second take a tenth of a core.
	frameInterval  = 100 * time.Microsecond
	busyAfter      = 500 * time.Millisecond // how far frames must be ahead of that rate
	maxCollectTime = 200 * time.Millisecond
)

// pace is a leaky bucket of a shard's frames for large audiences.
type pace struct {
	emptyAt int64 // by socket.Now
}

// collectTime counts an event, and returns how long it may wait for others. One event alone never waits, whatever its audience.
func (p *pace) collectTime(sockets, shards int, now int64) time.Duration {
	if sockets*shards < largeAudience {
		return 0
	}
	level, added := time.Duration(max(p.emptyAt-now, 0)), time.Duration(sockets)*frameInterval
	p.emptyAt = now + int64(min(level+added, 2*busyAfter))
	if level < busyAfter {
		return 0
	}
	return min(added, maxCollectTime)
}

// countActive returns about how many subscribers receive an event.
func (rs *audiences) countActive(d *delivery) (count int) {
	for _, t := range d.topics {
		if r := rs.byTopic[t]; r != nil && !d.botsOnly {
			count = max(count, int(r.sectionEnds[sectionActive]))
		}
	}
	return count
}
