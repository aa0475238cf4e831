package conversation

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// replyWithMissedEvents replies with the events that a client missed because its node failed. New messages are sent in
// their current version, including edits. The reply has no events if some missed messages are not in memory, or if the
// client may have received messages that were never stored. The client must then fetch the conversation again.
func (s *State) replyWithMissedEvents(t turn.Turn, request *protocol.AskMissed) (turn.Outcome, error) {
	answer := &protocol.Missed{Epoch: t.Lease.Epoch, Seq: s.lastSeq, Rev: s.changes.mark.Rev} // the newest seq and rev
	if s.isDeleted() || !s.hasAllSince(t.Lease.Epoch, request.LastMessage, request.LastChange) {
		return turn.Outcome{Reply: answer}, nil
	}
	answer.HasAllMessages = true
	clientSeq, clientRev := request.LastMessage.Seq, request.LastChange.Rev // clientRev is negative if the client has no rev
	var changes []change
	if request.LastChange.Epoch >= s.changes.mark.FirstRevEpoch { // no crash has restarted the revs since the client's rev
		changes, answer.HasAllChanges = s.changes.since(clientSeq, clientRev) // uses clientSeq only if the client has no rev
	}
	revBeforeChanges := max(clientRev, 0)
	if !answer.HasAllChanges { // the client still needs the missed thread replies, which are kept among the changes
		changes, revBeforeChanges = s.changes.sinceReplyAfter(clientSeq) // from the first missed reply on
	}
	answer.Events = s.missedEvents(t.Lease.Epoch, clientSeq, revBeforeChanges, changes)
	return turn.Outcome{Reply: answer}, nil
}

// hasAllSince reports whether a client can catch up from memory. lastMessage and lastChange are the last seq and rev
// that it received, each with the epoch of the activation that published it. epoch is the current epoch.
func (s *State) hasAllSince(epoch int64, lastMessage protocol.SeqMark, lastChange protocol.RevMark) bool {
	isPlausible := lastMessage.Seq <= s.lastSeq && max(lastMessage.Epoch, lastChange.Epoch) <= epoch // not from the future
	newestDroppedFromMemory := max(s.recent.evictedSeq, s.changes.evictedReplySeq)
	// sawOnlyStored returns false if a crash may have lost a message that the client has received.
	return isPlausible && lastMessage.Seq >= newestDroppedFromMemory && s.changes.sawOnlyStored(lastMessage)
}

// missedEvents merges changes with the messages after clientSeq, in the order in which they happened. Each event
// carries the rev that the client has reached with it. The parameter rev is the one just before the first change.
func (s *State) missedEvents(epoch, clientSeq, rev int64, changes []change) (events []protocol.MissedEvent) {
	stream := s.topic().String()
	add := func(name string, payload []byte, seq int64) {
		events = append(events, protocol.MissedEvent{Name: name, Payload: payload, Stream: stream, Epoch: epoch, Seq: seq, Rev: rev})
	}
	messages := s.recent.list[s.recent.indexAfter(clientSeq):]
	addMessagesUpTo := func(seq int64) {
		for len(messages) > 0 && messages[0].msg.Seq <= seq {
			add(s.newMessageEvent().Name, messages[0].payload(), messages[0].msg.Seq)
			messages = messages[1:]
		}
	}
	for _, c := range changes {
		addMessagesUpTo(c.afterSeq) // the messages that were sent before this change
		replySeq := c.replySeq()    // 0 unless the change is a new thread reply
		if clientHasReply := replySeq != 0 && replySeq <= clientSeq; clientHasReply {
			continue
		}
		rev = c.rev
		add(c.name, c.payload, replySeq)
	}
	addMessagesUpTo(s.lastSeq)
	return events
}
