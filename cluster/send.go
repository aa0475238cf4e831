package cluster

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// Send sends msg to the virtual actor, which starts if it does not run. The message may get lost.
func (n *Node) Send(kind, id string, msg any) {
	key := actorKey{kind, id}
	n.sendToMember(n.topology.Load().view.nodeFor(key), key, &outgoingMessage{value: msg})
}

// SendToNode sends msg to the named actor of one node. The message may get lost; see OnLoss.
func (n *Node) SendToNode(nodeID, name string, msg any) { n.SendToNodes([]string{nodeID}, name, msg) }

// SendToNodes sends msg to the actors with this name on the nodes. The actor of this node gets msg itself, and the
// others get a copy. Messages may get lost; see OnLoss. A message to a node that is no member counts as dropped.
func (n *Node) SendToNodes(nodeIDs []string, name string, msg any) {
	view := n.topology.Load().view
	outgoing := outgoingMessage{value: msg}
	if len(nodeIDs) > 1 {
		n.peerInterestMu.RLock() // for AwaitPublished
		defer n.peerInterestMu.RUnlock()
	}
	for _, id := range nodeIDs {
		n.sendToMember(view.find(id), actorKey{id: name}, &outgoing) // a key without a kind addresses a named actor
	}
}

// Broadcast sends msg to every activation of the kind on all nodes. It starts no actors. The activations of this node
// get msg itself. Messages may get lost.
func (n *Node) Broadcast(kind string, msg any) {
	n.activations.sendToAll(kind, msg)
	outgoing := outgoingMessage{value: msg}
	for m := range n.topology.Load().view.others() {
		if m.acceptsKind(kind) { // m is not draining and can run this kind
			n.sendToMember(m, actorKey{kind: kind}, &outgoing) // a key without an id addresses all activations
		}
	}
}

// sendToMember sends a message to an actor of a member. If m is nil, because there is no such member, it drops the
// message. It returns no error, because the functions that it calls count and log what they drop.
func (n *Node) sendToMember(m *Member, key actorKey, outgoing *outgoingMessage) {
	if m == nil {
		n.counters.dropped.Add(1)
		return
	}
	if m.isSelf {
		n.deliverOrDrop(key, outgoing.value)
		return
	}
	env, err := outgoing.envelopeFor(n, key, m)
	if err != nil {
		return
	}
	isToNamedActor := key.kind == "" // sender and receiver both count such messages, to detect losses
	if isToNamedActor {
		env.Tally = m.sent.pair // selects the counter that the receiver increases: the one for messages from this node
	}
	err = n.enqueue(m.endpoint, env, nil /* no answer is expected */, outgoing.handling())
	if isToNamedActor {
		// Count the message even if enqueue refused it, so that the receiver notices the loss. Count only after enqueue:
		// otherwise the new count could reach the receiver before the message, which would then seem lost.
		m.sent.count.Add(1)
	}
	if err != nil {
		n.lossDetector.mishaps.Add(1)
	}
}

// deliver passes a message to an actor of this node. The actor is a named one if the key has no kind. A message that
// needs an answer is a *receivedAsk.
func (n *Node) deliver(key actorKey, message any) status {
	if key.kind != "" {
		return n.activations.deliver(key, message)
	}
	n.namedActors.mu.RLock()
	h := n.namedActors.actors[key.id]
	n.namedActors.mu.RUnlock()
	if h == nil {
		return statusNotHere // an ask tries again, because the actor may start soon
	}
	return h.enqueue(message)
}

// deliverOrDrop passes a message that needs no answer to an actor of this node, or counts it as dropped.
func (n *Node) deliverOrDrop(key actorKey, message any) {
	result := n.deliver(key, message)
	if result != statusDone {
		n.counters.dropped.Add(1)
	}
	if result == statusUnknownKind {
		n.log.Error("a message was dropped because this node has no such kind of actor", "actor", key.String())
	}
}

// outgoingMessage is encoded when it first goes to another node, and only once.
type outgoingMessage struct {
	value      any
	encoded    *wirepb.Envelope // without a receiver; nil until the first envelopeFor
	compressed []byte           // the body of an event
}

func (o *outgoingMessage) handling() handling {
	m, isDeferrable := o.value.(protocol.Deferrable)
	return handling{canWait: isDeferrable && m.CanWait()}
}

// envelopeFor addresses the message to an actor of m. If encoding fails, it logs that and counts the message as dropped.
func (o *outgoingMessage) envelopeFor(n *Node, key actorKey, m *Member) (*wirepb.Envelope, error) {
	if o.encoded == nil {
		env, err := encode(o.value)
		if err != nil {
			n.dropUnencodable(err)
			return nil, protocol.ErrInternal
		}
		o.encoded = env
	}
	body := o.encoded.Body
	if o.encoded.Type == eventType || o.encoded.Type == noticesType {
		if o.compressed == nil {
			o.compressed = compress(body)
		}
		body = o.compressed
	}
	return &wirepb.Envelope{Type: o.encoded.Type, Body: body, Kind: key.kind, Id: key.id, Node: m.idHash}, nil
}

func (n *Node) dropUnencodable(err error) {
	n.counters.dropped.Add(1)
	n.log.Error("a message cannot be encoded for another node and was dropped; this is a defect of the program",
		"error", err)
}
