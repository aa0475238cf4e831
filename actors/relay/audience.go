package relay

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// audience holds the subscribers of one topic in one shard.
type audience struct {
	topic        protocol.Topic
	members      []member              // ordered by section, see passive.go
	sectionEnds  [sectionSilent]uint32 // index after the last member of each section but the last
	stamp        uint64                // see audiences.newStamp
	hasListeners atomic.Bool           // not all members are silent; the front reads it

	lastDelivered      protocol.SeqMark // the last message
	lastOfPause        protocol.SeqMark // the last message before a pause ended; clients may have it from a page
	createdAt          protocol.Instant
	recent             []*delivery      // latest events of the topic, oldest first, see recent.go
	expiredUpTo        uint64           // position of the last event that was removed from recent
	newestBeforeRecent protocol.SeqMark // epoch and seq of the newest message that is too old to be in recent; zero: not known
	repairedUpTo       uint64           // position at the last failover, so that the next one withdraws no message twice
}

// member is an entry in an audience, and joinedAudience the matching entry in the subscriber. Each has the index of the other,
// so that leaving an audience takes constant time.
type member struct {
	subscriber  *subscriber
	joinedIndex uint32 // in subscriber.joined
}

type joinedAudience struct {
	audience    *audience
	after       uint64 // position of the last event before the subscriber joined
	memberIndex uint32 // in audience.members
}

// audiences are the audiences of a shard. Only the shard uses them, except for the two methods that the front calls.
type audiences struct {
	mu           sync.RWMutex                   // guards byTopic; the shard is the only writer, so it reads without the lock
	byTopic      map[protocol.Topic]*audience   // has no empty audiences
	deleted      map[protocol.Topic][]*audience // those that still have recent events, which former members may have missed
	subscribers  map[*socket.Socket]*subscriber
	lastPosition uint64   // position of the last event that the shard has delivered
	lastStamp    uint64   // see newStamp
	interest     interest // knows the topics of byTopic that are keys
}

// newStamp returns a value that no audience and no subscriber has as its stamp. A method tags audiences or subscribers with
// the value to recognize them later. That is cheaper than collecting them in a map.
func (rs *audiences) newStamp() uint64 {
	rs.lastStamp++
	return rs.lastStamp
}

func newAudiences(in interest) *audiences {
	return &audiences{
		byTopic: map[protocol.Topic]*audience{}, deleted: map[protocol.Topic][]*audience{}, subscribers: map[*socket.Socket]*subscriber{},
		interest: in,
	}
}

func (rs *audiences) clear() {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for t := range rs.byTopic {
		if t.IsKey() {
			rs.interest.RemoveInterest(t.ID)
		}
	}
	clear(rs.byTopic)
	clear(rs.deleted)
	clear(rs.subscribers)
}

func (rs *audiences) hasSubscribers(topics []protocol.Topic) bool {
	rs.mu.RLock()
	defer rs.mu.RUnlock()
	return slices.ContainsFunc(topics, func(t protocol.Topic) bool { return rs.byTopic[t] != nil })
}

func (rs *audiences) hasListeners(t protocol.Topic) bool {
	rs.mu.RLock()
	defer rs.mu.RUnlock()
	r := rs.byTopic[t]
	return r != nil && r.hasListeners.Load()
}

// join adds a subscriber to an audience, which must not contain the subscriber yet.
func (rs *audiences) join(s *subscriber, r *audience) {
	s.joined = append(s.joined, joinedAudience{audience: r, after: rs.lastPosition, memberIndex: uint32(len(r.members))})
	r.members = append(r.members, member{subscriber: s, joinedIndex: uint32(len(s.joined) - 1)})
	r.moveTo(uint32(len(r.members)-1), s.sectionIn(r.topic))
}

// leave removes a subscriber from the audience of s.joined[i]. The last audience of s.joined moves to index i.
// s.endedStays records from which position to which the subscriber was in the audience.
func (rs *audiences) leave(s *subscriber, i uint32) {
	s.joined[i].audience.moveTo(s.joined[i].memberIndex, sectionSilent) // the last section can shrink without moving others
	left := s.joined[i]
	s.endedStays = append(s.endedStays, stay{audience: left.audience, after: left.after, upTo: rs.lastPosition})
	rs.removeMember(left.audience, left.memberIndex)
	last := uint32(len(s.joined) - 1)
	if i != last {
		moved := s.joined[last]
		s.joined[i] = moved
		moved.audience.members[moved.memberIndex].joinedIndex = i
	}
	s.joined[last] = joinedAudience{}
	s.joined = s.joined[:last]
}

// removeMember removes r.members[i]. The last member moves to index i. An audience without members is deleted.
func (rs *audiences) removeMember(r *audience, i uint32) {
	last := uint32(len(r.members) - 1)
	r.swap(i, last)
	r.members[last] = member{}
	r.members = r.members[:last]
	if len(r.members) == 0 {
		rs.mu.Lock()
		delete(rs.byTopic, r.topic)
		rs.mu.Unlock()
		if r.topic.IsKey() {
			rs.interest.RemoveInterest(r.topic.ID)
		}
		if len(r.recent) > 0 {
			rs.deleted[r.topic] = append(rs.deleted[r.topic], r)
		}
	}
}

// swap exchanges two members, and returns the new index of the first.
func (r *audience) swap(from, to uint32) uint32 {
	a, b := r.members[from], r.members[to]
	r.members[from], r.members[to] = b, a
	a.subscriber.joined[a.joinedIndex].memberIndex = to
	b.subscriber.joined[b.joinedIndex].memberIndex = from
	return to
}

// audience returns the audience of a topic and creates it if necessary. The caller must add a member to a new audience.
func (rs *audiences) audience(t protocol.Topic) *audience {
	r := rs.byTopic[t]
	if r == nil {
		r = &audience{topic: t, createdAt: protocol.InstantOf(time.Now())}
		rs.mu.Lock()
		rs.byTopic[t] = r
		rs.mu.Unlock()
		if t.IsKey() {
			rs.interest.AddInterest(t.ID)
		}
	}
	return r
}

// setTopics makes the topics the only audiences of a subscriber.
func (rs *audiences) setTopics(s *subscriber, topics []protocol.Topic) {
	joinedBefore, wanted := rs.newStamp(), rs.newStamp()
	for i := range s.joined {
		s.joined[i].audience.stamp = joinedBefore
	}
	if s.joined == nil {
		s.joined = make([]joinedAudience, 0, len(topics))
	}
	for _, t := range topics {
		r := rs.audience(t)
		if isDuplicateTopic := r.stamp == wanted; !isDuplicateTopic && r.stamp != joinedBefore {
			rs.join(s, r)
		}
		r.stamp = wanted
	}
	for i := len(s.joined) - 1; i >= 0; i-- {
		if s.joined[i].audience.stamp != wanted {
			rs.leave(s, uint32(i))
		}
	}
}

// remove takes a subscriber out of all its audiences and out of the shard.
func (rs *audiences) remove(s *subscriber) {
	for i := len(s.joined) - 1; i >= 0; i-- {
		rs.leave(s, uint32(i))
	}
	delete(rs.subscribers, s.socket)
}

func (rs *audiences) move(m *protocol.MoveSockets) {
	list := rs.selectMoving(m)
	rs.joinAll(list, m.Join)
	rs.leaveAll(list, m.Leave)
}

// selectMoving returns the subscribers of m.SocketsOf whose user is in m.Only (empty: any user) and not in m.Except.
func (rs *audiences) selectMoving(m *protocol.MoveSockets) []*subscriber {
	r := rs.byTopic[m.SocketsOf]
	if r == nil {
		return nil
	}
	only, except := setOf(m.Only), setOf(m.Except)
	// A change of roles can send many moves, each for a few members. Their sockets are also in their users' topics.
	if m.SocketsOf.Kind == protocol.TopicKindCommunity && len(only) > 0 && len(only) < len(r.members) {
		return rs.subscribersOf(only, except, m.SocketsOf)
	}
	list := make([]*subscriber, 0, len(r.members))
	for i := range r.members {
		s := r.members[i].subscriber
		if (len(only) == 0 || only[s.caller.UserID]) && !except[s.caller.UserID] {
			list = append(list, s)
		}
	}
	return list
}

// subscribersOf returns the subscribers in the audience of a topic whose user is in only and not in except.
func (rs *audiences) subscribersOf(only, except map[protocol.UserID]bool, in protocol.Topic) (list []*subscriber) {
	for u := range only {
		if own := rs.byTopic[protocol.UserTopic(u)]; own != nil && !except[u] {
			for _, m := range own.members {
				if m.subscriber.isIn(in) {
					list = append(list, m.subscriber)
				}
			}
		}
	}
	return list
}

func setOf(users []protocol.UserID) map[protocol.UserID]bool {
	set := make(map[protocol.UserID]bool, len(users))
	for _, u := range users {
		set[u] = true
	}
	return set
}

// joinAll adds each subscriber to those audiences of the topics that it is not in yet.
func (rs *audiences) joinAll(list []*subscriber, topics []protocol.Topic) {
	if len(topics) == 0 {
		return
	}
	for _, s := range list {
		joined := rs.newStamp()
		for i := range s.joined {
			s.joined[i].audience.stamp = joined
		}
		for _, t := range topics {
			if r := rs.audience(t); r.stamp != joined {
				r.stamp = joined
				rs.join(s, r)
			}
		}
	}
}

func (rs *audiences) leaveAll(list []*subscriber, topics []protocol.Topic) {
	if len(topics) == 0 {
		return
	}
	toLeave := rs.newStamp()
	for _, t := range topics {
		if r := rs.byTopic[t]; r != nil {
			r.stamp = toLeave
		}
	}
	for _, s := range list {
		for i := len(s.joined) - 1; i >= 0; i-- { // backwards: leave fills the gap with a later audience
			if s.joined[i].audience.stamp == toLeave {
				rs.leave(s, uint32(i))
			}
		}
	}
}

func (rs *audiences) removeAllExcept(t protocol.Topic, usersWhoStay []protocol.UserID) {
	kept := setOf(usersWhoStay)
	rs.leaveIf(t, func(s *subscriber) bool { return !kept[s.caller.UserID] })
}

// removeOutsiders removes subscribers from the audiences of the topics, unless they are also in the community's audience.
func (rs *audiences) removeOutsiders(topics []protocol.Topic, community protocol.Topic) {
	inside := rs.newStamp()
	if r := rs.byTopic[community]; r != nil {
		for i := range r.members {
			r.members[i].subscriber.stamp = inside
		}
	}
	for _, t := range topics {
		rs.leaveIf(t, func(s *subscriber) bool { return s.stamp != inside })
	}
}

func (rs *audiences) leaveIf(t protocol.Topic, mustLeave func(*subscriber) bool) {
	r := rs.byTopic[t]
	if r == nil {
		return
	}
	for i := len(r.members) - 1; i >= 0; i-- { // backwards: leave fills the gap with a later member
		if m := r.members[i]; mustLeave(m.subscriber) {
			rs.leave(m.subscriber, m.joinedIndex)
		}
	}
}

// eachSubscriber calls visit once for every subscriber that is in at least one of the audiences.
func (rs *audiences) eachSubscriber(topics []protocol.Topic, visit func(*subscriber)) {
	if len(topics) == 1 {
		if r := rs.byTopic[topics[0]]; r != nil {
			for i := range r.members {
				visit(r.members[i].subscriber)
			}
		}
		return
	}
	visited := rs.newStamp()
	for _, t := range topics {
		r := rs.byTopic[t]
		if r == nil {
			continue
		}
		for i := range r.members {
			if s := r.members[i].subscriber; s.stamp != visited {
				s.stamp = visited
				visit(s)
			}
		}
	}
}
