package turn

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/auth"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// relayName names the actor on every node that delivers events to the sockets there; see package relay.
const relayName = "relay"

// publish sends what an outcome has for other actors, without waiting until its rows are stored.
func (a *activation[S]) publish(out Outcome) {
	if out.InvalidatePages { // every node drops its cached pages of chat messages; its auth actor receives the request
		a.env.Node.SendToNodes(a.env.Node.View().IDs(), auth.ActorName, &protocol.DropCachedPages{})
	}
	if len(out.Events)+len(out.MoveSockets)+len(out.RemoveSockets)+len(out.CloseSockets) > 0 {
		a.sendToRelays(out)
	}
	a.send(out.Messages)
}

// sendToRelays sends the events of an outcome, and its changes to sockets, to the relays. Handlers rely on the order below.
// Changes go to all nodes: they are rare, take permissions away, and also concern sockets that are still logging in.
func (a *activation[S]) sendToRelays(out Outcome) {
	traceParent := out.span.AsParent() // links the events to the trace of the request
	readers := out.Readers
	if len(readers) == 0 && a.kind.Readers != nil {
		readers = a.kind.Readers(a.state)
	}
	for i := range out.MoveSockets { // before the events, so that sockets that join a topic receive them
		a.sendToAllRelays(&out.MoveSockets[i])
	}
	for _, e := range out.Events {
		if e.IsOnlyForSemaphore() && a.env.Node.View().LowestRevision() < protocol.SemaphoreEventsRevision {
			continue
		}
		a.eventCount++
		serial := protocol.Serial{From: a.eventSource, N: a.eventCount} // identifies the event, so duplicates can be recognized
		fanout := &protocol.Fanout{Event: e, Serial: serial, Trace: traceParent, Readers: keysOf(e.Topics, readers)}
		to := cluster.Receivers{Keys: fanout.Readers, Except: a.applyPauses(&fanout.Event)}
		if e.Implied {
			to.Option = &protocol.ImpliedEventsKey
		}
		if len(to.Keys) == 0 {
			a.sendToAllRelays(fanout)
		} else {
			a.env.Node.PublishTo(to, relayName, fanout)
		}
		if isNewChatMessage := !e.Message.IsZero(); isNewChatMessage && a.env.Observer != nil {
			a.env.Observer.MessagePublished(a.origin()) // for monitoring: counts the chat messages of this actor
		}
	}
	for i := range out.RemoveSockets { // after the events, so that sockets that lose a topic still receive them
		a.sendToAllRelays(&out.RemoveSockets[i])
	}
	for i := range out.CloseSockets {
		a.sendToAllRelays(&out.CloseSockets[i])
	}
}

// PublishNotifications sends new notifications to the relays of their users. Any goroutine may call it.
func (e *Env) PublishNotifications(added *protocol.AddedNotifications) {
	e.Node.Publish(added.Users(), relayName, added)
}

func (a *activation[S]) sendToAllRelays(msg any) {
	a.env.Node.SendToNodes(a.env.Node.View().IDs(), relayName, msg)
}

// CommunityReaders returns the Outcome.Readers for the channels of a community. A zero ID means that it is unknown.
func CommunityReaders(id protocol.CommunityID) []cluster.Key {
	if id.IsZero() {
		return nil
	}
	return []cluster.Key{id}
}

// keysOf returns the users and communities that include all sockets of the topics, or nil if they are unknown.
func keysOf(topics []protocol.Topic, readers []cluster.Key) (keys []cluster.Key) {
	needsReaders := slices.ContainsFunc(topics, func(t protocol.Topic) bool { return !t.IsKey() })
	if needsReaders && len(readers) == 0 {
		return nil
	}
	if needsReaders {
		keys = slices.Clip(readers) // append must not change readers
	}
	for _, t := range topics {
		if t.IsKey() {
			keys = append(keys, t.ID)
		}
	}
	return keys
}

// send sends messages to other actors, except those that some node would not understand. Any goroutine may call it.
func (a *activation[S]) send(list []Message) {
	for _, m := range list {
		if needed := protocol.RevisionNeededBy(m.Msg); needed > 0 && needed > a.env.Node.View().LowestRevision() {
			continue
		}
		switch {
		case m.Node != "":
			a.env.Node.SendToNode(m.Node, m.ID, m.Msg)
		case m.ID == "": // to all actors of the kind
			a.env.Node.Broadcast(string(m.Kind), m.Msg)
		default:
			a.env.Node.Send(string(m.Kind), m.ID, m.Msg)
		}
	}
}

// confirmBeforeReply returns a reply function that sends a success only when no node uses old permissions anymore. Before
// that, every node drops the accounts from its cache.
func (a *activation[S]) confirmBeforeReply(accounts []protocol.UserID, reply replyFunc) replyFunc {
	return func(value any, err error) {
		if err != nil {
			reply(value, err)
			return
		}
		a.pendingWork.Add(1) // the activation must not stop before the reply: callers repeat unanswered commands
		go func() {
			defer a.finishWork()
			defer panics.Log(a.env.Log, "reply after a change of permissions")
			reply(value, auth.InvalidateAccounts(context.Background(), a.env.Node, accounts...))
		}()
	}
}

// flushBeforeReply returns a reply function that first waits until all nodes have received what this one has sent. Without
// it, the event of the caller's next request could come from another node, and reach a relay before the sockets have moved.
func (a *activation[S]) flushBeforeReply(moves []protocol.MoveSockets, reply replyFunc) replyFunc {
	return func(value any, err error) {
		a.pendingWork.Add(1)
		go func() {
			a.env.Node.Flush()
			a.awaitUnpaused(moves)
			a.post(func(a *activation[S]) { // see NeedsAcknowledgement
				a.pendingWork.Add(-1)
				reply(value, err)
			})
		}()
	}
}
