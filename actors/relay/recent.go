package relay

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// A shard keeps no events per subscriber. Each audience points to its events in the history, and the methods of
// subscriber find out which of them a subscriber has received.

// encodedTime is how long an event keeps the bytes that sockets send. Sessions that resume later encode it again.
const encodedTime = time.Second

// addToRecent records the position of an event, and adds the event to its audiences if it is in the history.
func (s *shard) addToRecent(d *delivery) {
	s.audiences.lastPosition = d.position
	if !d.isKept {
		return
	}
	for _, t := range d.topics {
		if r := s.audiences.byTopic[t]; r != nil {
			r.recent = append(r.recent, d)
		}
	}
	s.encoded = append(s.encoded, d)
	s.dropEncoded(d.at)
}

// dropEncoded drops the encoded forms of events that are older than encodedTime.
func (s *shard) dropEncoded(now int64) {
	for len(s.encoded) > 0 && s.encoded[0].at < now-int64(encodedTime) {
		s.encoded[0].frame.DropEncoded()
		s.encoded = withoutFirst(s.encoded)
	}
}

// expire removes the events that have left the history from all audiences.
func (rs *audiences) expire(expired expiry) {
	for t, position := range expired {
		if r := rs.byTopic[t]; r != nil {
			r.expireUpTo(position)
		}
		for _, r := range rs.deleted[t] {
			r.expireUpTo(position)
		}
		if left := slices.DeleteFunc(rs.deleted[t], func(r *audience) bool { return len(r.recent) == 0 }); len(left) > 0 {
			rs.deleted[t] = left
		} else {
			delete(rs.deleted, t)
		}
	}
}

func (r *audience) expireUpTo(position uint64) {
	for len(r.recent) > 0 && r.recent[0].position <= position {
		d := r.recent[0]
		r.recent = withoutFirst(r.recent)
		r.expiredUpTo = d.position
		r.newestBeforeRecent = newerMessage(r.newestBeforeRecent, d.frame.Event())
	}
}

// newerMessage returns the message of an event if it is newer than m, otherwise m. It compares the epochs first,
// because the next activation uses the seqs of withdrawn messages again.
func newerMessage(m protocol.SeqMark, ev socket.Event) protocol.SeqMark {
	isNewer := ev.Epoch > m.Epoch || (ev.Epoch == m.Epoch && ev.Seq > m.Seq)
	if isMessage := ev.Seq != 0; isMessage && isNewer {
		return protocol.SeqMark{Epoch: ev.Epoch, Seq: ev.Seq}
	}
	return m
}

// newestMessage returns the newest message that the audience has received, or zero when the audience does not know one.
func (r *audience) newestMessage() protocol.SeqMark {
	for _, d := range slices.Backward(r.recent) {
		if ev := d.frame.Event(); ev.Seq != 0 {
			return protocol.SeqMark{Epoch: ev.Epoch, Seq: ev.Seq}
		}
	}
	return r.newestBeforeRecent
}

// seedNewestMessage is called with the last messages that a resumed session has received. An audience that knows no message yet
// takes the one of its stream as its newest. A failover needs it, because it resends the stored messages after the newest.
func (r *audience) seedNewestMessage(lastByStream map[string]protocol.SeqMark) {
	if len(lastByStream) > 0 && r.newestMessage().Seq == 0 {
		r.newestBeforeRecent = lastByStream[r.topic.String()]
	}
}

// sweep frees what subscribers remember about expired events. oldestPosition is that of the oldest event in the history.
func (s *shard) sweep(oldestPosition uint64) {
	now := socket.Now()
	s.dropEncoded(now)
	for _, sub := range s.audiences.subscribers {
		sub.dropStaysEndedBefore(oldestPosition) // a stay is the range of positions during which sub was in an audience
		if resumed := sub.resumption; resumed != nil && resumed.at < now-int64(s.relay.cfg.ResumeWindow) {
			s.dropMissed(resumed) // the session resumed long ago: free its missed events
			// These maps say what the session had received before it resumed, so that the shard sends no duplicates.
			resumed.lastSerials, resumed.lastSeqs, resumed.lastRevs, resumed.newestMessages = nil, nil, nil, nil
		}
	}
}
