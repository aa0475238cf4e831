package cluster

import (
	"iter"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/cespare/xxhash/v2"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Member is a node of the cluster.
type Member struct {
	ID       string
	Name     string // Config.Name
	Host     string // host for remoting; empty for a single node
	Port     int    // port for remoting
	Draining bool   // runs no actors, because it is about to leave or has not joined completely

	Labels []string // Config.Labels

	isSelf   bool              // the member is this node
	revision protocol.Revision // of the release that the node runs
	kinds    []string          // kinds of actors that the node can run
	idHash   uint64            // hash of ID; used to choose nodes and to address envelopes
	endpoint *actor.PID        // the node's inbound endpoint
	sent     *sentMessages     // counts messages to the node's named actors; set by setView
	interest *peerInterest     // set by setView
}

// Address returns the host:port of the member's remoting.
func (m Member) Address() string { return net.JoinHostPort(m.Host, strconv.Itoa(m.Port)) }

func (m *Member) acceptsKind(kind string) bool {
	return !m.Draining && slices.Contains(m.kinds, kind)
}

// View is the list of members as this node knows it. It is immutable.
type View struct {
	Members []Member // sorted by ID; always contains this node
	// Resigned has the IDs of the latest nodes that left on purpose. A quick drain can end before any view has shown it.
	Resigned []string

	self     string             // id of this node
	outboxes map[string]*outbox // by address; set by setView
}

// IsSame reports whether the members haven't changed between two calls of Node.View, not even back and forth.
func (v View) IsSame(other View) bool {
	return len(other.Members) > 0 && &v.Members[0] == &other.Members[0]
}

func newView(self string, members []Member) *View {
	slices.SortFunc(members, func(a, b Member) int { return strings.Compare(a.ID, b.ID) })
	for i := range members {
		m := &members[i]
		m.isSelf, m.idHash, m.endpoint = m.ID == self, hashNode(m.ID), endpointOf(m.Address())
	}
	return &View{Members: members, self: self}
}

func (v *View) others() iter.Seq[*Member] {
	return func(yield func(*Member) bool) {
		for i := range v.Members {
			if m := &v.Members[i]; !m.isSelf && !yield(m) {
				return
			}
		}
	}
}

// Member returns the member with this id.
func (v View) Member(id string) (Member, bool) {
	if m := v.find(id); m != nil {
		return *m, true
	}
	return Member{}, false
}

// IDs returns the ids of all members.
func (v View) IDs() []string {
	ids := make([]string, len(v.Members))
	for i := range v.Members {
		ids[i] = v.Members[i].ID
	}
	return ids
}

// LowestRevision returns the revision of the oldest release among the members.
func (v View) LowestRevision() protocol.Revision {
	lowest := protocol.CurrentRevision
	for m := range v.others() {
		lowest = min(lowest, m.revision)
	}
	return lowest
}

func (v *View) find(id string) *Member {
	i, ok := slices.BinarySearchFunc(v.Members, id, func(m Member, id string) int { return strings.Compare(m.ID, id) })
	if !ok {
		return nil
	}
	return &v.Members[i]
}

func (v *View) equal(other *View) bool {
	return v.self == other.self && slices.EqualFunc(v.Members, other.Members, func(a, b Member) bool {
		return a.ID == b.ID && a.Host == b.Host && a.Port == b.Port && a.Draining == b.Draining &&
			slices.Equal(a.kinds, b.kinds)
	})
}

// nodeFor returns the member that runs the virtual actor, or nil if no member accepts its kind.
func (v *View) nodeFor(key actorKey) *Member { return v.nodeWithout("" /* exclude nobody */, key) }

// nodeWithout returns the member that would run the virtual actor if the member excludedID did not exist. It returns
// nil if no other member accepts the actor's kind.
//
// It uses rendezvous hashing (Thaler and Ravishankar, 1996): each member gets a weight for the actor, and the highest
// weight wins. So few actors move: those that a new member gets, or those that a leaving member had.
func (v *View) nodeWithout(excludedID string, key actorKey) *Member {
	hash := hashActor(key)
	var best *Member
	var highest uint64
	for i := range v.Members {
		m := &v.Members[i]
		if !m.acceptsKind(key.kind) || m.ID == excludedID {
			continue
		}
		if weight := mixHash(hash ^ m.idHash); best == nil || weight > highest {
			best, highest = m, weight
		}
	}
	return best
}

func hashNode(id string) uint64 { return mixHash(xxhash.Sum64String(id)) }

func hashActor(key actorKey) uint64 {
	return xxhash.Sum64String(key.id) ^ mixHash(xxhash.Sum64String(key.kind))
}

// mixHash is the finalizer of MurmurHash3. It makes the hashes of similar ids very different. Otherwise members would
// get very unequal shares of the actors.
func mixHash(h uint64) uint64 {
	h ^= h >> 33
	h *= 0xff51afd7ed558ccd
	h ^= h >> 33
	h *= 0xc4ceb9fe1a85ec53
	h ^= h >> 33
	return h
}

// OnView registers f to be called with the new view after the membership changed. When several changes come quickly, f
// may get only the newest view. One function runs at a time, so f must not block for long.
func (n *Node) OnView(f func(View)) {
	n.onViewMu.Lock()
	defer n.onViewMu.Unlock()
	n.onView = append(n.onView, f)
}

// OnDeath registers f to be called when members are gone that have not handed their actors over. It must not block for long.
func (n *Node) OnDeath(f func()) {
	n.onViewMu.Lock()
	defer n.onViewMu.Unlock()
	n.onDeath = append(n.onDeath, f)
}

func (n *Node) callOnView(hasMemberDied bool) {
	n.onViewMu.Lock()
	defer n.onViewMu.Unlock()
	if hasMemberDied {
		for _, f := range n.onDeath {
			func() {
				defer panics.Log(n.log, "handle the death of a member")
				f()
			}()
		}
	}
	for _, f := range n.onView {
		func() {
			defer panics.Log(n.log, "handle a change of the members")
			f(n.View())
		}()
	}
}

// topology is the current view together with the recent ones, which show where an actor may still run. It is immutable,
// so any goroutine can use Node.topology without a lock.
type topology struct {
	view     *View
	former   []formerView // the newest maxFormerViews, oldest first
	joinedAt time.Time    // when this node joined others under its current id; zero: it has always been alone
}

type formerView struct {
	view       *View
	replacedAt time.Time
}

const maxFormerViews = 8 // bounds the work of previousNodes

func (t *topology) owns(key actorKey) bool {
	member := t.view.nodeFor(key)
	return member != nil && member.isSelf
}

func (t *topology) self() *Member { return t.view.find(t.view.self) }

// previousNodes returns the other members that may still run the actor, because they owned it in the last few seconds.
func (t *topology) previousNodes(key actorKey) (members []*Member) {
	add := func(previous *Member) {
		if previous == nil || previous.ID == t.view.self {
			return
		}
		if m := t.view.find(previous.ID); m != nil && !slices.Contains(members, m) { // m is nil if it has left
			members = append(members, m)
		}
	}
	now := time.Now()
	for _, f := range t.former {
		if now.Sub(f.replacedAt) < previousNodeWindow {
			add(f.view.nodeFor(key))
		}
	}
	// A node that has just joined may have no former views of the cluster. The previous node is the member that would own
	// the actor without this node.
	if !t.joinedAt.IsZero() && now.Sub(t.joinedAt) < previousNodeWindow {
		add(t.view.nodeWithout(t.view.self, key))
	}
	return members
}

// lastOtherNode returns the last other node that owned the actor within the past previousNodeWindow, or nil if it knows
// none. Unlike previousNodes, it also returns a node that is no longer a member.
func (t *topology) lastOtherNode(key actorKey) *Member {
	now := time.Now()
	for _, f := range slices.Backward(t.former) {
		if now.Sub(f.replacedAt) >= previousNodeWindow {
			return nil
		}
		if member := f.view.nodeFor(key); member != nil && member.ID != t.view.self {
			return member
		}
	}
	return nil
}

// next returns the topology after v has replaced the current view.
func (t *topology) next(v *View, now time.Time) *topology {
	if t.view.self != v.self { // the node rejoined under a new id, which has not owned anything
		return &topology{view: v, joinedAt: now}
	}
	next := &topology{view: v, joinedAt: t.joinedAt}
	if wasAlone := len(t.view.Members) == 1; wasAlone && len(v.Members) > 1 {
		next.joinedAt = now
	}
	former := append(slices.Clip(t.former), formerView{t.view, now}) // Clip: append must not change t.former
	next.former = former[max(0, len(former)-maxFormerViews):]
	return next
}

// setView installs a view, disconnects lost members and releases actors that others own now. Calls must not overlap.
func (n *Node) setView(v *View) {
	old := n.topology.Load()
	if old.view.equal(v) {
		return
	}
	for i := range v.Members {
		m := &v.Members[i]
		if before := old.view.find(m.ID); before != nil && old.view.self == v.self {
			m.sent, m.interest = before.sent, before.interest // both nodes have the same ids as before
		} else {
			m.sent = &sentMessages{pair: mixHash(hashNode(v.self) ^ m.idHash)} // both nodes compute the same pair
			m.interest = &peerInterest{keys: map[Key]struct{}{}}
		}
	}
	n.setOutboxes(v, old.view)
	topo := old.next(v, time.Now())
	n.topology.Store(topo)
	old.view.flushOutboxes()
	n.setAnnouncers(v)
	hasMemberDied := false
	for m := range old.view.others() {
		if v.find(m.ID) == nil {
			n.lossDetector.ignoreLosses(m.sent) // m's actors have moved, so its lost messages no longer matter
			n.disconnect(m)
			hasMemberDied = hasMemberDied || !m.Draining && old.view.self == v.self
		}
	}
	n.activations.releaseNotOwned(topo)
	go n.callOnView(hasMemberDied)
	n.log.Info("cluster membership changed", "node", v.self, "members", len(v.Members))
}
