package relay

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// WatchMembers sets the communities whose member lists the client shows. When such a list may have changed, the
// connection's actor receives *protocol.MemberListChanged, at most once a second for each community.
func (r *Relay) WatchMembers(sock *socket.Socket, caller *protocol.Caller, communities []protocol.Topic) {
	r.onShard(caller, func(s *shard) { s.watch(sock, communities) })
}

// watched is a community that a connection watches.
type watched struct {
	topic          protocol.Topic
	notifiedAt     int64 // socket.Now() of the last notification
	due            bool  // a notification is postponed until the shard's timer fires
	beyondPresence bool  // since the last notification, more has changed than who is online
}

// changesMemberList has the names of the events after which a member list may look different.
var changesMemberList = map[string]bool{
	protocol.EventUserOnline.Name:             true,
	protocol.EventUserOffline.Name:            true,
	protocol.EventUserProfileUpdated.Name:     true,
	protocol.EventMemberAddedToCommunity.Name: true,
	protocol.EventNicknameChanged.Name:        true,
	protocol.EventUserBanned.Name:             true,
	protocol.EventUserKicked.Name:             true,
	protocol.EventUserTimedOut.Name:           true,
	protocol.EventTimeoutRemoved.Name:         true,
	protocol.EventRoleUpdated.Name:            true,
	protocol.EventRoleDeleted.Name:            true,
	protocol.EventRoleMembersChanged.Name:     true,
	protocol.EventRoleAssigned.Name:           true,
	protocol.EventRoleUnassigned.Name:         true,
}

func (s *shard) watch(sock *socket.Socket, communities []protocol.Topic) {
	sub := s.audiences.subscribers[sock]
	if sub == nil {
		return
	}
	s.notifyDueMemberLists(sub, socket.Now()) // replacing the list below would lose the pending notifications
	sub.watch = make([]watched, len(communities))
	for i, t := range communities {
		sub.watch[i].topic = t
	}
}

func (s *subscriber) watches(community protocol.Topic) bool {
	return slices.ContainsFunc(s.watch, func(w watched) bool { return w.topic == community })
}

// notifyWatcher notifies the connection of a subscriber if it watches one of the changed communities. A second change
// within a second is reported later, by notifyDueMemberLists.
func (s *shard) notifyWatcher(sub *subscriber, changed []protocol.Topic, event string, now int64) {
	for i := range sub.watch {
		w := &sub.watch[i]
		if !slices.Contains(changed, w.topic) {
			continue
		}
		if event != protocol.EventUserOnline.Name && event != protocol.EventUserOffline.Name {
			w.beyondPresence = true
		}
		if now-w.notifiedAt >= updateInterval { // at least a second since the last notification
			s.notify(sub, w, now)
		} else {
			w.due = true
			s.updateLater(sub) // starts the shard's timer, unless it is running
		}
	}
}

// notifyDueMemberLists sends a subscriber's connection the notifications that notifyWatcher has postponed.
func (s *shard) notifyDueMemberLists(sub *subscriber, now int64) {
	for i := range sub.watch {
		if w := &sub.watch[i]; w.due {
			s.notify(sub, w, now)
		}
	}
}

func (s *shard) notify(sub *subscriber, w *watched, now int64) {
	s.root.Send(sub.conn, &protocol.MemberListChanged{Topic: w.topic, OnlyPresence: !w.beyondPresence})
	w.due, w.beyondPresence, w.notifiedAt = false, false, now
}

// notifyOfLeaving notifies the watchers of the communities that users leave. Unlike a kick, leaving causes no event.
func (f *front) notifyOfLeaving(m *protocol.MoveSockets) {
	for _, t := range m.Leave {
		if t.Kind != protocol.TopicKindCommunity {
			continue
		}
		communities := []protocol.Topic{t}
		task := &shardTask{run: func(sh *shard) {
			now := socket.Now()
			sh.audiences.eachSubscriber(communities, func(sub *subscriber) { sh.notifyWatcher(sub, communities, "" /* no event */, now) })
		}}
		for _, target := range f.shards {
			if target.mayHaveSubscribers(t) {
				f.ctx.Send(target.pid, task)
			}
		}
	}
}
