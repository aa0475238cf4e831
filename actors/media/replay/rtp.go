package replay

import (
	"time"

	"github.com/pion/rtp"
)

// rtpClock extends timestamps from 32 to 64 bits, because they wrap around, and converts them to the sender's time.
type rtpClock struct {
	rate          int64 // units per second
	started       bool
	lastTimestamp uint32
	lastExtended  int64 // lastTimestamp, extended to 64 bits

	reported        bool  // an RTCP sender report has arrived; the next two fields are from the latest one
	reportTimestamp int64 // extended
	reportTime      time.Time
}

// extend returns the 64-bit value that has timestamp as its lower 32 bits and is closest to lastExtended. For example,
// 5 after 0xffffffff becomes 0x100000005. Only the first call changes c: it sets the starting point.
func (c *rtpClock) extend(timestamp uint32) int64 {
	if !c.started {
		c.started, c.lastTimestamp, c.lastExtended = true, timestamp, int64(timestamp)
	}
	return c.lastExtended + int64(int32(timestamp-c.lastTimestamp)) // the int32 is negative for an earlier timestamp
}

// advance is like extend, and also remembers the timestamp if it is the latest so far.
func (c *rtpClock) advance(timestamp uint32) int64 {
	extended := c.extend(timestamp)
	if extended > c.lastExtended {
		c.lastExtended, c.lastTimestamp = extended, timestamp
	}
	return extended
}

// report records a sender report: a timestamp and its wall-clock time. It ignores reports before the first packet.
func (c *rtpClock) report(timestamp uint32, at time.Time) {
	if c.started {
		c.reported, c.reportTimestamp, c.reportTime = true, c.extend(timestamp), at
	}
}

// ntpTime decodes seconds since 1900 in the upper 32 bits, and fractions of a second in the lower ones.
func ntpTime(ntp uint64) time.Time {
	const from1900To1970 = 2208988800            // seconds
	seconds, fraction := ntp>>32, ntp&0xffffffff // fraction counts in 1/2^32 s
	return time.Unix(int64(seconds)-from1900To1970, int64(fraction*1e9/(1<<32)))
}

// senderTime returns the sender's wall-clock time of an extended timestamp. Call it only after report.
func (c *rtpClock) senderTime(extended int64) time.Time {
	return c.reportTime.Add(time.Duration(extended-c.reportTimestamp) * time.Second / time.Duration(c.rate))
}

const (
	maxReordered = 256     // stop waiting for a missing packet when a packet is this far ahead, or this many are held
	restartJump  = 1 << 12 // a jump of this many sequence numbers means that the sender has restarted
)

// reorderBuffer puts the packets of a track into the order of their sequence numbers, which wrap around.
type reorderBuffer struct {
	next    uint16 // number of the packet to deliver next
	started bool
	held    map[uint16]*rtp.Packet // packets that wait for earlier ones
}

// push adds a packet, and delivers all packets that are now in order. afterGap marks the first packet after a loss.
func (r *reorderBuffer) push(p *rtp.Packet, deliver func(p *rtp.Packet, afterGap bool)) {
	if !r.started {
		r.started, r.next, r.held = true, p.SequenceNumber, map[uint16]*rtp.Packet{}
	}
	ahead := p.SequenceNumber - r.next // for an earlier packet, this wraps around to 1<<15 or more
	switch {
	case ahead >= 1<<15: // late or a duplicate; not a restart, because LiveKit restarts only with a forward jump
		return
	case ahead >= restartJump:
		r.next, r.held = p.SequenceNumber+1, map[uint16]*rtp.Packet{}
		deliver(p, true /* afterGap */)
		return
	}
	r.held[p.SequenceNumber] = p
	afterGap := false
	if ahead >= maxReordered || len(r.held) >= maxReordered {
		for r.held[r.next] == nil { // stop waiting for the missing packets
			r.next++
			afterGap = true
		}
	}
	for due := r.held[r.next]; due != nil; due = r.held[r.next] {
		delete(r.held, r.next)
		r.next++
		deliver(due, afterGap)
		afterGap = false
	}
}
