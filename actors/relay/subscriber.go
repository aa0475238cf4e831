package relay

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// subscriber is one socket in the audiences of a shard. While the subscriber is parked, the socket is closed.
type subscriber struct {
	// deliver reads these fields for every receiver of an event, so they share a cache line.
	connID       protocol.ConnID // caller.Conn, which is never zero
	socket       *socket.Socket
	resumption   *resumption // what the session received on earlier sockets; nil for a new session
	focus        *focusState // nil when the session is not in focused mode
	lastNumber   int64       // number of the session's last event
	stamp        uint64      // lets a loop over audiences recognize a subscriber that it has seen; see audiences.newStamp
	greeted      bool        // the greeting was sent
	parked       bool        // its session may resume
	toResume     bool        // see Relay.SubscribeToResume
	hasSink      bool        // see sink.go
	isSemaphore  bool        // caller.UsesFlags
	needsImplied bool        // it holds protocol.ImpliedEventsKey
	lostEvents   bool        // too many were held back, so its session cannot resume

	conn          *actor.PID // the connection's actor
	caller        *protocol.Caller
	typingNumbers *numberSet       // which of its events were typing indicators; nil: none
	watch         []watched        // communities that the connection watches
	heldBack      []*delivery      // events that wait for the greeting
	subscribedAt  int64            // a socket.Now
	startPosition uint64           // position of the last event before it subscribed
	joined        []joinedAudience // its audiences, in no order
	endedStays    []stay           // when it was in the audiences that it has left, latest last
	droppedUpTo   uint64           // position of its last event in the stays that dropStaysEndedBefore has removed
}

func (s *subscriber) isIn(t protocol.Topic) bool {
	_, isMember := s.joinedTo(t)
	return isMember
}

func (s *subscriber) joinedTo(t protocol.Topic) (j joinedAudience, isMember bool) {
	i := slices.IndexFunc(s.joined, func(j joinedAudience) bool { return j.audience.topic == t })
	if i < 0 {
		return joinedAudience{}, false
	}
	return s.joined[i], true
}

// stay is the time that a subscriber has spent in an audience. It covers the events with after < position <= upTo.
type stay struct {
	audience    *audience
	after, upTo uint64
}

// dropStaysEndedBefore removes stays that ended before the oldest event in memory. oldest is the position of that event.
func (s *subscriber) dropStaysEndedBefore(oldest uint64) {
	s.endedStays = slices.DeleteFunc(s.endedStays, func(st stay) bool {
		if st.upTo >= oldest {
			return false
		}
		s.droppedUpTo = max(s.droppedUpTo, st.lastReceived())
		return true
	})
}

// expiredUpTo returns the position up to which the events of the stay have expired: they are no longer in memory.
func (st stay) expiredUpTo() uint64 { return min(st.audience.expiredUpTo, st.upTo) }

// lastReceived returns the position of the audience's last event during the stay, or 0 if there was none. If that event has
// expired, its position may be unknown, and the result is an upper bound.
func (st stay) lastReceived() uint64 {
	last := st.expiredUpTo()
	for _, d := range st.audience.recent { // an audience that was deleted since still has its events
		if d.position <= st.upTo {
			last = d.position
		}
	}
	if last <= st.after {
		return 0
	}
	return last
}

// stays iterates over the stays in present and former audiences of a subscriber.
func (s *subscriber) stays(yield func(stay) bool) {
	for _, j := range s.joined {
		if !yield(stay{j.audience, j.after, math.MaxUint64}) { // has not ended
			return
		}
	}
	for _, st := range s.endedStays {
		if !yield(st) {
			return
		}
	}
}

// hasExpiredAfter reports whether an event that the subscriber received after a position may have expired.
func (s *subscriber) hasExpiredAfter(position uint64) bool {
	for st := range s.stays {
		if st.expiredUpTo() > max(position, st.after) {
			return true
		}
	}
	return s.droppedUpTo > position
}

// wasIn reports whether the subscriber was in the audience of a topic when the shard delivered the event with a position.
func (s *subscriber) wasIn(t protocol.Topic, position uint64) bool {
	for st := range s.stays {
		if st.audience.topic == t && position > st.after && position <= st.upTo {
			return true
		}
	}
	return false
}

// receivedAfter returns the events in memory that the subscriber has received after a position, in order.
func (s *subscriber) receivedAfter(position uint64) []*delivery {
	var list []*delivery
	for st := range s.stays {
		for _, d := range slices.Backward(st.audience.recent) {
			if d.position <= max(position, st.after) {
				break
			}
			if d.position <= st.upTo && s.received(d) {
				list = append(list, d)
			}
		}
	}
	slices.SortFunc(list, func(a, b *delivery) int { return cmp.Compare(a.position, b.position) })
	return slices.Compact(list) // an event of several topics is in the list several times
}

// received reports whether an event in one of the subscriber's audiences was sent to it, by the same rules as shard.deliver.
func (s *subscriber) received(d *delivery) bool {
	isExcluded := s.connID == d.exceptConn || d.isUnusedBy(s) || (d.exceptAudience.Kind != 0 && s.wasIn(d.exceptAudience, d.position))
	return !isExcluded && !s.resumption.received(d) // an event is not sent again if an earlier socket of the session got it
}

// newestMessages returns the newest message of each conversation that the client has. The node to which the session
// moves uses them in a failover, to find out which messages the client lacks.
func (s *subscriber) newestMessages() map[string]protocol.SeqMark {
	marks := map[string]protocol.SeqMark{}
	if r := s.resumption; r != nil {
		maps.Copy(marks, r.newestMessages)
	}
	for _, j := range s.joined {
		stream, newest := j.audience.topic.String(), j.audience.newestMessage()
		if j.isSilent() { // the channel may be paused, and then the mark is old
			delete(marks, stream)
		} else if m := marks[stream]; newest.Epoch > m.Epoch || newest.Epoch == m.Epoch && newest.Seq > m.Seq {
			marks[stream] = newest
		}
	}
	return marks
}

// serialMarks returns the serial of the last event that the subscriber has received, for each publishing actor and
// topic. The node to which the session moves skips events up to there.
func (s *subscriber) serialMarks() []protocol.SerialMark {
	marks := map[markKey]uint64{}
	if r := s.resumption; r != nil { // keep the marks of the session's earlier sockets
		for k, n := range r.lastSerials {
			if n != notificationSerial { // skip notifications: each has its own key, so their marks would pile up
				marks[k] = n
			}
		}
	}
	for st := range s.stays {
		for _, d := range st.audience.recent {
			if d.serial.From != 0 && d.position > st.after && d.position <= st.upTo { // 0: no serial
				k := markKey{d.serial.From, d.topics[0]} // an event of several topics counts under its first one
				marks[k] = max(marks[k], d.serial.N)
			}
		}
	}
	list := make([]protocol.SerialMark, 0, len(marks))
	for k, n := range marks {
		list = append(list, protocol.SerialMark{From: k.from, Topic: k.topic, N: n})
	}
	return list
}
