package relay

import (
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// interest tells other nodes which events this one needs. *cluster.Node implements it.
type interest interface {
	AddInterest(cluster.Key)
	RemoveInterest(cluster.Key)
}

// keysOf returns the keys of the users and communities among the topics.
func keysOf(topics []protocol.Topic) []cluster.Key {
	keys := make([]cluster.Key, 0, 4)
	for _, t := range topics {
		if t.IsKey() {
			keys = append(keys, t.ID)
		}
	}
	return keys
}

// lateInterest is the message that another node may have left this one out when it published under these keys.
type lateInterest struct{ keys []cluster.Key }

// abortSubscribersOf ends the sessions of users and communities whose events may be lost. They have all just begun: an
// older session would have kept its keys known to all nodes.
func (s *shard) abortSubscribersOf(keys []cluster.Key) {
	topics := make([]protocol.Topic, 0, 2*len(keys))
	for _, k := range keys {
		topics = append(topics, protocol.UserTopic(k), protocol.CommunityTopic(k))
	}
	s.abortSubscribers(topics, func(sub *subscriber) bool { return !sub.isWaitingToResume() })
}

func (s *subscriber) isWaitingToResume() bool { return s.toResume && !s.greeted }

func (s *shard) abortSubscribers(topics []protocol.Topic, isAffected func(*subscriber) bool) {
	var affected []*subscriber
	s.audiences.eachSubscriber(topics, func(sub *subscriber) {
		if isAffected(sub) {
			affected = append(affected, sub)
		}
	})
	for _, sub := range affected {
		s.remove(sub) // so that the session cannot resume
		sub.socket.Abort()
	}
}
