package turn

import (
	"context"

	"github.com/rookery-chat/rookery/actors/auth"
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
func (a *activation[S]) sendToRelays(out Outcome) {
	traceParent := out.span.AsParent() // links the events to the trace of the request
	var nodes []string
	if a.kind.EventNodes != nil && !out.ToAllNodes {
		nodes = a.kind.EventNodes(a.state, a.newTurn().Now) // only the nodes that need this actor's events
	} else {
		nodes = a.env.Node.View().IDs()
	}
	for i := range out.MoveSockets { // before the events, so that sockets that join a topic receive them
		a.env.Node.SendToNodes(nodes, relayName, &out.MoveSockets[i])
	}
	for _, e := range out.Events {
		a.eventCount++
		serial := protocol.Serial{From: a.eventSource, N: a.eventCount} // identifies the event, so duplicates can be recognized
		a.env.Node.SendToNodes(nodes, relayName, &protocol.Fanout{Event: e, Serial: serial, Trace: traceParent})
		if isNewChatMessage := !e.Message.IsZero(); isNewChatMessage && a.env.Observer != nil {
			a.env.Observer.MessagePublished(a.origin()) // for monitoring: counts the chat messages of this actor
		}
	}
	for i := range out.RemoveSockets { // after the events, so that sockets that lose a topic still receive them
		a.env.Node.SendToNodes(nodes, relayName, &out.RemoveSockets[i])
	}
	for i := range out.CloseSockets {
		a.env.Node.SendToNodes(nodes, relayName, &out.CloseSockets[i])
	}
}

// send sends messages to other actors. Any goroutine may call it.
func (a *activation[S]) send(list []Message) {
	for _, m := range list {
		if m.ID == "" { // to all actors of the kind
			a.env.Node.Broadcast(string(m.Kind), m.Msg)
		} else {
			a.env.Node.Send(string(m.Kind), m.ID, m.Msg)
		}
	}
}

// invalidateBeforeReply returns a reply function that makes every node drop these accounts from its cache before it
// sends a successful reply. So no node uses old permissions of these users after the reply.
func (a *activation[S]) invalidateBeforeReply(users []protocol.UserID, reply replyFunc) replyFunc {
	return func(value any, err error) {
		if err != nil {
			reply(value, err)
			return
		}
		a.pendingWork.Add(1) // the activation must not stop before the reply: callers repeat unanswered commands
		go func() {
			defer a.finishWork()
			defer panics.Log(a.env.Log, "reply after a change of accounts")
			auth.InvalidateAccounts(context.Background(), a.env.Node, a.env.Log, users...)
			reply(value, nil)
		}()
	}
}
