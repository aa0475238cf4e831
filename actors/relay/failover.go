package relay

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// failover is a running repair after the activation of a conversation has failed. It makes the messages that this node's
// clients have received match the database. Until it ends, new events of the conversation wait in the queue. Example:
//
//  1. The activation publishes messages 1 to 4 and fails. Node A receives all of them, node B only 1 and 2. The database has
//     1 to 3.
//  2. The next activation sends protocol.ActivationReplaced: messages up to 3 are stored.
//  3. The shards of node A report message 4 as unstored. The front withdraws it: clients receive deleteMessage.
//  4. The shards of node B report 2 as their newest stored message. The front fetches message 3 from the next activation and
//     delivers it.
//  5. Both fronts deliver the events of their queues. A queue can contain message 4 again, if its author has resent it.
type failover struct {
	queue      []any             // *protocol.Fanout and *protocol.MoveSockets, in order
	unreported int               // number of shards that have not reported
	behind     []*failoverReport // reports of the shards that lack stored messages
}

// failoverRequest asks a shard what its sockets received from the failed activation.
type failoverRequest struct {
	event    *protocol.Fanout // the event ActivationReplaced: Seq is the last stored message, Epoch is that of the next activation
	failover *failover
}

// failoverReport is the answer of a shard.
type failoverReport struct {
	shard    *shardRef
	request  *failoverRequest
	unstored []*delivery      // messages that the failed activation published but did not store
	newest   protocol.SeqMark // newest stored message that the shard has received; zero when it has none in memory
	hasBots  bool
}

// missedMessages is the answer of a conversation's next activation to protocol.AskMissed.
type missedMessages struct {
	stream   protocol.Topic
	failover *failover
	missed   *protocol.Missed // nil when the activation did not answer
}

// missedTimeout limits the wait for the next activation. New events of the conversation stay queued during this wait.
const missedTimeout = 3 * time.Second

// queueForFailover queues a message during a failover of one of its topics, and reports whether it has done that.
func (f *front) queueForFailover(msg any, topics []protocol.Topic) bool {
	for _, t := range topics {
		if running := f.failovers[t]; running != nil {
			running.queue = append(running.queue, msg)
			f.queuedForFailovers++
			return true
		}
	}
	return false
}

// fence keeps out the messages of replaced activations. A node publishes until it learns that it is out, and a link that heals
// delivers what was on its way. The failover has already delivered those of these messages that are stored.
type fence struct {
	epoch int64 // of the next activation
	end   int64 // as socket.Now()
}

// fenceTime is far longer than a lease, and than a broken connection between nodes stays open.
const fenceTime = time.Minute

func (f *front) isFenced(m *protocol.Fanout) bool {
	return m.Seq != 0 && m.Epoch < f.fences[m.Stream].epoch
}

func (f *front) startFailover(activationReplaced *protocol.Fanout) {
	f.fences[activationReplaced.Stream] = fence{activationReplaced.Epoch, socket.Now() + int64(fenceTime)}
	if p := f.relay.pauses[activationReplaced.Stream]; p.hasBegun() && !p.isEnding {
		return
	}
	request := &failoverRequest{event: activationReplaced, failover: &failover{}}
	for _, s := range f.shards {
		if s.mayHaveSubscribers(activationReplaced.Topics...) {
			f.ctx.Send(s.pid, request)
			request.failover.unreported++
		}
	}
	if request.failover.unreported > 0 {
		f.failovers[activationReplaced.Stream] = request.failover
	}
}

// reportFailover compares the recent events of the conversation with what is stored, and reports to the front.
func (s *shard) reportFailover(ctx actor.Context, m *failoverRequest) {
	report := &failoverReport{shard: s.ref, request: m}
	if audience := s.audiences.byTopic[m.event.Stream]; audience != nil {
		lastStoredSeq, nextEpoch := m.event.Seq, m.event.Epoch
		report.hasBots = audience.sectionEnds[sectionBots] > 0
		if isStored := audience.newestBeforeRecent.Seq <= lastStoredSeq; isStored {
			report.newest = audience.newestBeforeRecent // the last message that was dropped from audience.recent
		}
		for _, d := range audience.recent {
			ev := d.frame.Event()
			switch {
			case ev.Epoch >= nextEpoch: // skip it: the next activation has published it
			case ev.Seq <= lastStoredSeq: // a stored message, or another kind of event (its Seq is 0)
				report.newest = newerMessage(report.newest, ev)
			case d.position > audience.repairedUpTo: // not stored, and not withdrawn by an earlier failover
				report.unstored = append(report.unstored, d)
			}
		}
		audience.repairedUpTo = s.audiences.lastPosition // withdraw each message only once, because its author may resend it
		s.abortHoldersOfUnseen(audience, m.event)
		if last := audience.lastOfPause; last.Epoch < nextEpoch && last.Seq > lastStoredSeq { // unseen, so it can't be withdrawn
			s.abortListeners(audience, false /* alsoWaiting */)
		}
		audience.lastOfPause = protocol.SeqMark{}
		if audience.hasMissedFirstMessage(m.event) {
			s.abortAudience(audience.topic)
		}
	}
	ctx.Send(s.front, report)
}

// hasMissedFirstMessage reports whether the audience has received no message, although one was stored in its lifetime.
// There is no seq to catch up from then.
func (r *audience) hasMissedFirstMessage(replaced *protocol.Fanout) bool {
	var stored protocol.Replacement
	hasNone := r.newestMessage().Seq == 0 && r.lastDelivered.Seq != replaced.Seq // without resumption, no message is kept
	return hasNone && json.Unmarshal(replaced.Payload, &stored) == nil && stored.LastSentAt >= r.createdAt
}

func (s *shard) abortAudience(t protocol.Topic) {
	s.abortSubscribers([]protocol.Topic{t}, func(*subscriber) bool { return true })
}

// abortHoldersOfUnseen aborts the resumed sessions that got an unstored message from their earlier node. This shard can't
// withdraw a message that it has not seen.
func (s *shard) abortHoldersOfUnseen(a *audience, replaced *protocol.Fanout) {
	stream := a.topic.String()
	s.abortSubscribers([]protocol.Topic{a.topic}, func(sub *subscriber) bool {
		if sub.resumption == nil {
			return false
		}
		newest := sub.resumption.newestMessages[stream]
		return newest.Epoch < replaced.Epoch && newest.Seq > replaced.Seq && !slices.ContainsFunc(a.recent, func(d *delivery) bool {
			return d.frame.Event().Epoch == newest.Epoch && d.frame.Event().Seq == newest.Seq
		})
	})
}

// handleFailoverReport withdraws the unstored messages of a shard. After the last report it ends the failover, or first
// fetches the stored messages that a shard lacks.
func (f *front) handleFailoverReport(m *failoverReport) {
	stream, running := m.request.event.Stream, m.request.failover
	if f.failovers[stream] != running { // front.reset has replaced the shards, and with them all failovers
		return
	}
	for _, d := range m.unstored {
		for _, e := range deletionEvents(stream, d.frame.Event().Payload) {
			f.sendRepair(m, e)
		}
	}
	if m.hasBots && len(m.unstored) > 0 {
		f.sendRepair(m, deletionEventForBots(stream, m.unstored))
	}
	receivedSeq, lastStoredSeq := m.newest.Seq, m.request.event.Seq
	if receivedSeq != 0 && receivedSeq < lastStoredSeq { // with 0, the shard does not know what its clients have received
		running.behind = append(running.behind, m)
	}
	running.unreported--
	switch {
	case running.unreported > 0: // wait for the other shards
	case len(running.behind) > 0:
		f.fetchMissed(stream, running)
	default:
		f.endFailover(stream, running)
	}
}

// deletionEvents returns the events that make clients delete a withdrawn message. payload comes from the event that
// published the message: newMessage, newDirectMessage or newThreadReply.
func deletionEvents(stream protocol.Topic, payload []byte) []protocol.Event {
	var published struct {
		Message, Reply  struct{ ID protocol.MessageID } // newThreadReply has a reply, the others a message
		ParentMessageID protocol.MessageID
	}
	if json.Unmarshal(payload, &published) != nil {
		return nil
	}
	place := stream.Place()
	deleted := protocol.MessageDeleted{
		MessageID: cmp.Or(published.Message.ID, published.Reply.ID), ChannelID: place.Channel.Ptr(), DirectMessageGroupID: place.Group.Ptr(),
	}
	events := []protocol.Event{protocol.EventDeleteMessage.With(deleted).To(stream)}
	if !published.Reply.ID.IsZero() {
		events = append(events, protocol.EventDeleteThreadReply.With(protocol.ThreadReplyDeleted{
			ReplyID: published.Reply.ID, ParentMessageID: published.ParentMessageID,
		}).To(stream))
	}
	return events
}

// deletionEventForBots is deletionEvents for bots, and for all withdrawn messages.
func deletionEventForBots(stream protocol.Topic, unstored []*delivery) protocol.Event {
	var deleted protocol.MessagesDeleted
	for _, d := range unstored {
		var published struct{ Message, Reply *protocol.MessageRef } // a Message has the same keys, except for seq
		if json.Unmarshal(d.frame.Event().Payload, &published) != nil {
			continue
		}
		if ref := cmp.Or(published.Message, published.Reply); ref != nil {
			ref.Seq = d.frame.Event().Seq
			deleted.Messages = append(deleted.Messages, *ref)
		}
	}
	return protocol.EventMessagesDeleted.With(deleted).ToBots(stream)
}

// fetchMissed asks the next activation for the messages that shards lack. The answer arrives as *missedMessages.
func (f *front) fetchMissed(stream protocol.Topic, running *failover) {
	mostBehind := slices.MinFunc(running.behind, func(a, b *failoverReport) int { return cmp.Compare(a.newest.Seq, b.newest.Seq) })
	ask := &protocol.AskMissed{LastMessage: mostBehind.newest, LastChange: protocol.RevMark{Rev: -1 /* unknown */}}
	root, self, place := f.ctx.ActorSystem().Root, f.ctx.Self(), stream.Place()
	f.relay.node.AskAsync(string(place.Kind()), place.ID().String(), ask, missedTimeout, func(reply any, err error) {
		if err != nil {
			f.relay.cfg.Log.Warn("relay could not fetch messages of a failed owner: some clients must reconnect",
				"conversation", stream.String(), "error", err)
		}
		missed, _ := reply.(*protocol.Missed) // nil after an error
		root.Send(self, &missedMessages{stream: stream, failover: running, missed: missed})
	})
}

func (f *front) deliverMissed(m *missedMessages) {
	if f.failovers[m.stream] != m.failover { // front.reset has replaced the shards, and with them all failovers
		return
	}
	for _, report := range m.failover.behind {
		if m.missed != nil && m.missed.HasAllMessages {
			f.sendMissed(report, m.stream, m.missed.Events)
			continue
		}
		f.ctx.Send(report.shard.pid, &shardTask{run: func(s *shard) { s.abortAudience(m.stream) }})
	}
	f.endFailover(m.stream, m.failover)
}

// sendMissed sends a shard the stored messages that it lacks. It skips newer ones, which wait in the failover's queue.
func (f *front) sendMissed(report *failoverReport, stream protocol.Topic, events []protocol.MissedEvent) {
	for _, e := range events {
		if e.Seq > report.newest.Seq && e.Seq <= report.request.event.Seq {
			f.sendRepair(report, protocol.Event{
				Name: e.Name, Topics: []protocol.Topic{stream}, Payload: e.Payload, Stream: stream, Epoch: e.Epoch, Seq: e.Seq, Rev: e.Rev,
			})
		}
	}
}

// sendRepair sends a shard an event that repairs what its sockets have received from the failed activation.
func (f *front) sendRepair(report *failoverReport, e protocol.Event) {
	d := f.newDelivery(&protocol.Fanout{Event: e})
	d.repairEpoch = report.request.event.Epoch // lets the shard skip sessions that have already caught up with the next activation
	f.ctx.Send(report.shard.pid, d)
}

// endFailover delivers the queued events. Then it forwards the requests to resume a session, which waited for them.
func (f *front) endFailover(stream protocol.Topic, ended *failover) {
	delete(f.failovers, stream)
	f.queuedForFailovers -= len(ended.queue)
	for _, msg := range ended.queue {
		f.handlePublished(msg) // may start another failover, which the rest of the queue waits for
	}
	f.forwardSessionRequests()
}
