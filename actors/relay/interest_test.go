package relay

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// holders counts the calls of AddInterest that were not undone.
type holders map[cluster.Key]int

func (h holders) AddInterest(k cluster.Key) { h[k]++ }

func (h holders) RemoveInterest(k cluster.Key) {
	if h[k]--; h[k] == 0 {
		delete(h, k)
	}
}

func TestInterestFollowsAudiences(t *testing.T) {
	t.Parallel()
	held := holders{}
	rs := newAudiences(held)
	user, first, second := protocol.UserTopic(protocol.UserID{1}), newCommunity(), newCommunity()
	expect := func(step string, want ...protocol.Topic) {
		t.Helper()
		for _, topic := range want {
			if held[topic.ID] != 1 {
				t.Errorf("%s: %d holders of %s", step, held[topic.ID], topic)
			}
		}
		if len(held) != len(want) {
			t.Errorf("%s: %d keys, want %d", step, len(held), len(want))
		}
	}
	phone, laptop := &subscriber{caller: &protocol.Caller{}}, &subscriber{caller: &protocol.Caller{}}
	rs.setTopics(phone, []protocol.Topic{user, first, newChannel()})
	rs.setTopics(laptop, []protocol.Topic{user, first})
	expect("subscribed", user, first)
	rs.move(&protocol.MoveSockets{SocketsOf: user, Join: []protocol.Topic{second}, Leave: []protocol.Topic{first}})
	expect("moved", user, second)
	rs.remove(phone)
	expect("one of two left", user, second)
	rs.clear()
	expect("reset")
}

func TestLateInterestEndsOnlyItsSessions(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{})
	known, late := newCommunity(), newCommunity()
	stays, ofLateUser, ofLateCommunity := n.connect(socket.SocketIO), n.connect(socket.SocketIO), n.connect(socket.SocketIO)
	stays.open(known)
	ofLateUser.open(known)
	ofLateCommunity.open(known, late)
	resumes, joined := n.connect(socket.SocketIO), make(chan error, 1)
	n.relay.SubscribeToResume(resumes.socket, resumes.pid, resumes.caller, []protocol.Topic{late}, func(err error) { joined <- err })
	<-joined

	n.relay.post(&lateInterest{[]cluster.Key{ofLateUser.caller.UserID, late.ID}})
	for _, c := range []*client{ofLateUser, ofLateCommunity} {
		<-c.ended
		taken := make(chan *protocol.SocketSessionTaken, 1)
		n.relay.TakeSocketSession(c.socket, c.caller, &protocol.TakeSocketSession{}, func(s *protocol.SocketSessionTaken) { taken <- s })
		if fate := (<-taken).Fate; fate != protocol.ResumeHasGaps {
			t.Errorf("a session that may lack events: %v", fate)
		}
	}
	n.relay.Open(resumes.socket, resumes.caller, []byte("hello"), nil, nil)
	resumes.expect("hello")
	n.publish(event("next", known))
	stays.expect(`42["next"]`)
}
