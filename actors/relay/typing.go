package relay

import (
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// typing forwards a typing indicator to the actor of the topic, which publishes it.
func (s *shard) typing(sock *socket.Socket, topic protocol.Topic, m *protocol.Typing) {
	sub := s.audiences.subscribers[sock]
	if place := topic.Place(); !place.IsZero() && sub != nil && sub.isIn(topic) {
		m.User, m.Conn = sub.caller.UserID, sub.caller.Conn
		s.relay.node.Send(string(place.Kind()), place.ID().String(), m)
	}
}

// pushTyping is like push, but keeps only the number of the event: an old typing indicator is of no use after a resume.
func (s *shard) pushTyping(sub *subscriber, f *socket.Frame, now int64) {
	if sub.typingNumbers == nil {
		sub.typingNumbers = &numberSet{}
	}
	sub.lastNumber++
	sub.typingNumbers.add(sub.lastNumber)
	s.sender.Push(sub.socket, f, sub.lastNumber, now)
}

// keptAfter returns how many of the session's events after number n are kept for a resume, which are all except typing
// indicators. isKnown is false if the session has no such number, or if it is too old.
func (s *subscriber) keptAfter(n int64) (count int64, isKnown bool) {
	if n < 0 || n > s.lastNumber {
		return 0, false
	}
	typing, isKnown := s.typingNumbers.countAfter(n)
	return s.lastNumber - n - typing, isKnown
}

// numberSet is a set of event numbers. It remembers the range of maxMissedEvents numbers that ends with its highest.
type numberSet struct {
	highest int64
	bits    [maxMissedEvents / 8]byte // a ring with one bit for each number
}

func (s *numberSet) bit(n int64) (b *byte, mask byte) {
	return &s.bits[n%maxMissedEvents/8], 1 << (n % 8)
}

// add adds a number, which must be higher than all earlier ones.
func (s *numberSet) add(n int64) {
	for skipped := max(s.highest, n-maxMissedEvents) + 1; skipped < n; skipped++ {
		b, mask := s.bit(skipped)
		*b &^= mask
	}
	b, mask := s.bit(n)
	*b |= mask
	s.highest = n
}

// countAfter counts the numbers above n. isKnown is false if the set may have forgotten some. A nil set is empty.
func (s *numberSet) countAfter(n int64) (count int64, isKnown bool) {
	if s == nil {
		return 0, true
	}
	if s.highest-n > maxMissedEvents {
		return 0, false
	}
	for later := n + 1; later <= s.highest; later++ {
		if b, mask := s.bit(later); *b&mask != 0 {
			count++
		}
	}
	return count, true
}
