package conversation

import (
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxChanges     = 128 // a changeLog evicts its oldest changes to stay within these three limits
	maxChangeBytes = 64 << 10
	maxChangeAge   = protocol.Instant(5 * 60 * 1000) // ms
)

// change is an event other than a new message: an edit, a deletion, a reaction, a pin, or a new thread reply.
type change struct {
	name     string // of the event
	payload  []byte
	rev      int64 // number of the change
	afterSeq int64 // the newest seq when the change happened
	at       protocol.Instant
}

// replySeq returns the seq of the thread reply that the change adds, or 0.
func (c *change) replySeq() int64 {
	if c.name == protocol.EventNewThreadReply.Name {
		return c.afterSeq // the reply itself had the newest seq when its change was recorded
	}
	return 0
}

// size returns what c counts against maxChangeBytes. It is capped, so that one large change cannot evict all others.
func (c *change) size() int { return min(len(c.payload), maxChangeBytes/4) }

// changeLog holds the latest changes and assigns their revs. A client that reconnects sends the last seq and rev that
// it has received, and gets everything that came after them.
//
// # Example
//
//	message A           seq 1
//	reaction to A                rev 1, afterSeq 1
//	message B           seq 2
//	edit of A                    rev 2, afterSeq 2
//	message C           seq 3
//
// A client that has received seq 2 and rev 1 missed the edit (rev 2) and message C. A client that does not know its
// rev, but has received seq 2, gets every change with afterSeq 2 or more. Receiving a change twice does no harm.
//
// # Failover
//
// Each new activation of the conversation has the next epoch. An activation that stops cleanly stores a ChangeMark, and the next
// activation continues counting revs from there. After a crash the revs start at 1 again. Even a seq may be used twice,
// because the crashed activation may have published a message that it did not store.
//
//	epoch 3   starts with rev 1, stops cleanly after seq 10 and rev 5
//	epoch 4   publishes seq 11 and 12, stores only 11, crashes
//	epoch 5   loads seq 11, starts with rev 1, and gives seq 12 to another message
//
// If a client received seq 11 in epoch 4, that message was stored. If it received seq 12, it may show a message that
// does not exist, and must fetch everything.
type changeLog struct {
	list  []change // oldest first
	bytes int      // sum of their sizes

	// What the next activation needs to continue the revs. In parentheses are the values for epoch 5 above.
	//   - Epoch: the epoch of this activation
	//   - Rev: the rev of the newest change
	//   - FirstRevEpoch (5): the epoch in which the revs started at 1
	//   - SeqAtStart (11): the newest stored seq when FirstRevEpoch started
	//   - ConfirmedEpoch (3): from this epoch on, only the activation just before FirstRevEpoch can have crashed
	mark persistence.ChangeMark

	evictedRev      int64 // rev of the newest change that was evicted from the list
	evictedAfterSeq int64 // afterSeq of that change
	evictedReplySeq int64 // seq of the newest evicted thread reply; clients that have missed it must fetch everything
}

// start initializes the log. last is the mark of the last activation that stopped cleanly; last.Epoch is 0 if no activation has.
func (c *changeLog) start(epoch int64, last persistence.ChangeMark, lastSeq int64) {
	c.mark = persistence.ChangeMark{FirstRevEpoch: epoch, SeqAtStart: lastSeq, ConfirmedEpoch: epoch - 1} // as after a crash
	switch last.Epoch {
	case 0: // no activation has stopped cleanly, so the values above remain
	case epoch - 1: // the previous activation stopped cleanly
		c.mark = last
		c.evictedRev, c.evictedAfterSeq = last.Rev, lastSeq // the changes of the previous activation are not in the list
	case epoch - 2: // the previous activation crashed, but the one before it stopped cleanly
		c.mark.ConfirmedEpoch = last.FirstRevEpoch // no other activation has crashed since that epoch
	}
	c.mark.Epoch = epoch
}

// sawOnlyStored reports whether every message that a client has received is known to be stored. seen is its last message.
func (c *changeLog) sawOnlyStored(seen protocol.SeqMark) bool {
	if seen.Seq == 0 || seen.Epoch >= c.mark.FirstRevEpoch { // it has received nothing, or no activation has crashed since
		return true
	}
	// The last crash lost no message up to SeqAtStart. But a crash before ConfirmedEpoch may have lost any message.
	return seen.Epoch >= c.mark.ConfirmedEpoch && seen.Seq <= c.mark.SeqAtStart
}

func (c *changeLog) add(added change) {
	c.mark.Rev++
	added.rev = c.mark.Rev
	c.list = append(c.list, added)
	c.bytes += added.size()
	for len(c.list) > maxChanges || c.bytes > maxChangeBytes || added.at-c.list[0].at > maxChangeAge {
		oldest := c.list[0]
		c.list[0] = change{} // frees the payload
		c.list = c.list[1:]
		c.bytes -= oldest.size()
		c.evictedRev, c.evictedAfterSeq = oldest.rev, oldest.afterSeq
		c.evictedReplySeq = max(c.evictedReplySeq, oldest.replySeq())
	}
}

// since returns the changes after rev. isComplete is false if some of them were evicted, or rev does not exist.
func (c *changeLog) since(seq, rev int64) (missed []change, isComplete bool) {
	if rev < 0 { // the client does not know its rev
		return c.sinceMessage(seq)
	}
	if rev < c.evictedRev || rev > c.mark.Rev {
		return nil, false
	}
	return c.list[rev-c.evictedRev:], true // list[0] has rev evictedRev+1, and the revs have no gaps
}

// sinceMessage is like since, for the changes made after message seq was sent.
func (c *changeLog) sinceMessage(seq int64) (missed []change, isComplete bool) {
	if anyEvicted := c.evictedRev > 0; anyEvicted && c.evictedAfterSeq >= seq {
		return nil, false
	}
	for i := range c.list {
		if c.list[i].afterSeq >= seq {
			return c.list[i:], true
		}
	}
	return nil, true
}

// sinceReplyAfter returns the first thread reply after seq and all later changes, which may have altered that reply.
// revBefore is the rev just before them. It is the fallback for a client whose missed changes are not all in the log.
func (c *changeLog) sinceReplyAfter(seq int64) (missed []change, revBefore int64) {
	for i := range c.list {
		if c.list[i].replySeq() > seq {
			return c.list[i:], c.list[i].rev - 1
		}
	}
	return nil, c.mark.Rev
}
