package conversation

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// If the reply to a send is lost, the send is retried. A node repeats the message's id. A client repeats its nonce, a text
// that it has chosen for this message. recentSends finds the original message, so that it does not appear twice.
// Only if the client says that a send is delayed, Postgres is asked too.

const (
	sendsKeptFor = protocol.Instant(10 * 60 * 1000) // how long a send is remembered, in ms
	maxSends     = 2048                             // how many sends are remembered
)

type sentMessage struct {
	id     protocol.MessageID
	author protocol.UserID
	nonce  string // may be empty
	at     protocol.Instant
	named  []protocol.UserID
}

// sendKey identifies a send by its author and either its message id or its nonce. The other field is empty.
type sendKey struct {
	author  protocol.UserID
	message protocol.MessageID
	nonce   string
}

type recentSends struct {
	list  []sentMessage // oldest first
	byKey map[sendKey]protocol.MessageID
}

func newRecentSends() recentSends { return recentSends{byKey: map[sendKey]protocol.MessageID{}} }

func (s *recentSends) add(m sentMessage) {
	s.expire(m.at, maxSends-1) // leaves room for m
	s.list = append(s.list, m)
	s.byKey[sendKey{author: m.author, message: m.id}] = m.id
	if m.nonce != "" {
		s.byKey[sendKey{author: m.author, nonce: m.nonce}] = m.id
	}
}

// expire removes sends that are too old, and the oldest sends while there are more than limit.
func (s *recentSends) expire(now protocol.Instant, limit int) {
	for len(s.list) > 0 && (len(s.list) > limit || s.list[0].at < now-sendsKeptFor) {
		m := s.list[0]
		delete(s.byKey, sendKey{author: m.author, message: m.id})
		delete(s.byKey, sendKey{author: m.author, nonce: m.nonce})
		s.list = s.list[1:]
	}
}

// unansweredPings counts how often an author and others have named a user since that user's last message.
func (s *recentSends) unansweredPings(user, author protocol.UserID) (own, others int, hasWritten bool) {
	for _, m := range slices.Backward(s.list) {
		switch {
		case m.author == user:
			return own, others, true
		case !slices.Contains(m.named, user):
		case m.author == author:
			own++
		default:
			others++
		}
	}
	return own, others, false
}

// find returns the message that the author has already sent with this id or nonce.
func (s *recentSends) find(author protocol.UserID, id protocol.MessageID, nonce string, now protocol.Instant) (protocol.MessageID, bool) {
	s.expire(now, maxSends)
	original, ok := s.byKey[sendKey{author: author, message: id}]
	if !ok && nonce != "" {
		original, ok = s.byKey[sendKey{author: author, nonce: nonce}]
	}
	return original, ok
}

func (d *draft) mayBeOldRetry() bool { return d.isDelayed && d.nonce != "" && rules.Storable(d.nonce) }

func (st *storage) loadEarlierSend(ctx context.Context, author protocol.UserID, d *draft) (err error) {
	if !d.mayBeOldRetry() {
		return nil
	}
	if err := st.flush(ctx); err != nil {
		return err
	}
	d.earlier, err = st.db.SentWithNonce(ctx, st.place, author, d.nonce)
	return err
}
