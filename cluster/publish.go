package cluster

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// Key names something in which a node can be interested. See interest.go.
type Key = [16]byte

// KeysOf converts IDs to keys.
func KeysOf[ID ~[16]byte](ids []ID) []Key {
	keys := make([]Key, len(ids))
	for i, id := range ids {
		keys[i] = id
	}
	return keys
}

// peerInterest has the keys that another node has announced. Node.peerInterestMu guards it.
type peerInterest struct {
	keys       map[Key]struct{}
	isComplete bool   // until then, the node gets everything
	lastNumber uint64 // of the last announcement
}

// wantsAnyOf reports whether the member may be interested in one of the keys. The caller holds Node.peerInterestMu.
func (m *Member) wantsAnyOf(keys []Key) bool {
	return m.isSelf || !m.interest.isComplete || slices.ContainsFunc(keys, func(k Key) bool {
		_, isWanted := m.interest.keys[k]
		return isWanted
	})
}

// Publish is SendToNodes for this node and for the others that are interested in at least one of the keys.
func (n *Node) Publish(keys []Key, name string, msg any) {
	n.PublishTo(Receivers{Keys: keys}, name, msg)
}

// Receivers selects other nodes.
type Receivers struct {
	Keys   []Key                // a node must be interested in one of these
	Option *Key                 // and in this one, unless it's nil
	Except map[string]time.Time // by ID, the nodes that are left out until a time
}

func (r *Receivers) includes(m *Member) bool {
	until, isListed := r.Except[m.ID]
	isLeftOut := isListed && !m.isSelf && time.Now().Before(until)
	return !isLeftOut && m.wantsAnyOf(r.Keys) && (r.Option == nil || m.wantsAnyOf([]Key{*r.Option}))
}

// PublishTo is Publish with more conditions.
func (n *Node) PublishTo(to Receivers, name string, msg any) {
	view := n.topology.Load().view
	outgoing := outgoingMessage{value: msg}
	// The lock lasts until msg is in the queues. So when a node's new key is confirmed, all messages that the node has
	// missed are on their way to the other nodes, from which it can take them over.
	n.peerInterestMu.RLock()
	defer n.peerInterestMu.RUnlock()
	for i := range view.Members {
		if m := &view.Members[i]; to.includes(m) {
			n.sendToMember(m, actorKey{id: name}, &outgoing)
		}
	}
}

// AwaitPublished returns when each message that Publish or SendToNodes has sent to one node is on its way to all of them.
func (n *Node) AwaitPublished() {
	n.peerInterestMu.Lock()
	defer n.peerInterestMu.Unlock()
}

// InterestedNodes returns the members to which Publish sends a message with these keys.
func (n *Node) InterestedNodes(keys []Key) []Member {
	view := n.topology.Load().view
	n.peerInterestMu.RLock()
	defer n.peerInterestMu.RUnlock()
	return slices.DeleteFunc(slices.Clone(view.Members), func(m Member) bool { return !m.wantsAnyOf(keys) })
}

// handleAnnouncement applies the announcement of another node. If that node is no member yet, it tries again later.
func (n *Node) handleAnnouncement(env *wirepb.Envelope) status {
	var a announcement
	if err := decoder.Unmarshal(env.Body, &a); err != nil {
		n.log.Error("cannot decode what another node is interested in; this is a defect of the program", "error", err)
		return statusLost
	}
	sender := n.topology.Load().view.find(a.Node)
	if sender == nil || sender.isSelf {
		return statusNotHere
	}
	n.peerInterestMu.Lock()
	defer n.peerInterestMu.Unlock()
	known := sender.interest
	if isRepeated := a.Number <= known.lastNumber; isRepeated {
		return statusDone
	}
	for _, k := range a.Added {
		known.keys[k] = struct{}{}
	}
	for _, k := range a.Removed {
		delete(known.keys, k)
	}
	known.lastNumber, known.isComplete = a.Number, a.IsComplete
	return statusDone
}
