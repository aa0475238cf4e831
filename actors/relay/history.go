package relay

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// history holds the latest events that a shard has delivered, so that interrupted sessions can resume. Each event is in
// the history once, and in the recent events of each of its audiences. The shard keeps no events per subscriber: the
// methods of subscriber find out which events a subscriber has received.
type history struct {
	all          []*delivery // oldest first
	firstEncoded int         // index in all; the events before it have dropped their encoded bytes, see encodedTime
	bytes        int         // sum of delivery.size
}

// deliveryOverhead is roughly what an event needs in memory besides its payload, in bytes.
const deliveryOverhead = 400

// encodedTime is how long an event keeps the bytes that sockets send. Sessions that resume later encode it again.
const encodedTime = time.Second

func (d *delivery) size() int { return deliveryOverhead + len(d.frame.Event().Payload) }

// addToHistory records the position of an event. It also adds the event to the history, unless resumption is turned off.
func (s *shard) addToHistory(d *delivery) {
	s.audiences.lastPosition = d.position
	if s.relay.cfg.ResumeWindow < 0 || d.isTyping {
		return
	}
	for _, t := range d.topics {
		if r := s.audiences.byTopic[t]; r != nil {
			r.recent = append(r.recent, d)
		}
	}
	s.history.all = append(s.history.all, d)
	s.history.bytes += d.size()
	s.expireDeliveries(d.at)
	s.startSweepTimer()
}

// expireDeliveries removes events that are older than Config.ResumeWindow, and the oldest ones if there are too many.
// It also drops the encoded forms of events that are older than encodedTime.
func (s *shard) expireDeliveries(now int64) {
	history, cfg := &s.history, &s.relay.cfg
	for _, d := range history.all[history.firstEncoded:] {
		if d.at >= now-int64(encodedTime) {
			break
		}
		d.frame.DropEncoded()
		history.firstEncoded++
	}
	maxBytes, maxEvents := cfg.MaxHistoryBytes/cfg.Shards, maxHistory/cfg.Shards
	for len(history.all) > 0 {
		d := history.all[0]
		isWithinLimits := history.bytes <= maxBytes && len(history.all) <= maxEvents
		if isRecent := d.at >= now-int64(cfg.ResumeWindow); isRecent && isWithinLimits {
			break
		}
		history.all = withoutFirst(history.all)
		history.firstEncoded = max(history.firstEncoded-1, 0)
		history.bytes -= d.size()
		for _, t := range d.topics {
			if r := s.audiences.byTopic[t]; r != nil {
				r.expire(d)
			}
		}
	}
}

// withoutFirst removes the first event, and the pointer to it, so that its memory can be freed.
func withoutFirst[T any](list []*T) []*T {
	if len(list) == 1 {
		return nil // frees the array, which may be large after a burst
	}
	list[0] = nil
	return list[1:]
}

// expire removes an event from the recent events of the audience, if it is there. An audience created after the event lacks it.
func (r *audience) expire(d *delivery) {
	if len(r.recent) > 0 && r.recent[0] == d {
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

func (s *shard) startSweepTimer() {
	interval := max(s.relay.cfg.ResumeWindow/8, time.Second)  // an event can outlive ResumeWindow by this much
	s.startTimer(&s.sweepTimerRuns, interval, (*shard).sweep) // does nothing if the timer already runs
}

// sweep expires events even when no new events arrive. It also frees what subscribers remember about expired events.
func (s *shard) sweep() {
	now := socket.Now()
	s.expireDeliveries(now)
	oldestPosition := s.audiences.lastPosition + 1 // no event is in memory
	if len(s.history.all) > 0 {
		oldestPosition = s.history.all[0].position
	}
	for _, sub := range s.audiences.subscribers {
		sub.dropStaysEndedBefore(oldestPosition) // a stay is the range of positions during which sub was in an audience
		if resumed := sub.resumption; resumed != nil && resumed.at < now-int64(s.relay.cfg.ResumeWindow) {
			s.dropMissed(resumed) // the session resumed long ago: free its missed events
			// These maps say what the session had received before it resumed, so that the shard sends no duplicates.
			resumed.lastSerials, resumed.lastSeqs, resumed.lastRevs, resumed.newestMessages = nil, nil, nil, nil
		}
	}
	s.startSweepTimer()
}
