package relay

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// model is a simple version of audiences: the topics of each socket.
type model map[*socket.Socket]map[protocol.Topic]bool

func (m model) members(t protocol.Topic) map[*socket.Socket]bool {
	in := map[*socket.Socket]bool{}
	for s, topics := range m {
		if topics[t] {
			in[s] = true
		}
	}
	return in
}

// TestAudiencesAgainstModel applies random changes to audiences and to the model. After each change it compares the members,
// and the indexes of members and joined audiences.
func TestAudiencesAgainstModel(t *testing.T) {
	const topicCount = 8
	testenv.Check(t, func(t *rapid.T) {
		rs, want := newAudiences(holders{}), model{}
		sockets := make([]*socket.Socket, 6)
		for i := range sockets {
			sockets[i] = new(socket.Socket)
		}
		userOf := func(s *socket.Socket) protocol.UserID { return protocol.UserID{byte(1 + slices.Index(sockets, s))} }
		usersOf := func(list []*socket.Socket) (ids []protocol.UserID) {
			for _, s := range list {
				ids = append(ids, userOf(s))
			}
			return ids
		}
		anyTopic := rapid.Custom(func(t *rapid.T) protocol.Topic {
			return protocol.Topic{Kind: protocol.TopicKindChannel, ID: [16]byte{rapid.ByteRange(0, topicCount-1).Draw(t, "topic")}}
		})
		anyTopics := rapid.SliceOfN(anyTopic, 0, 6)
		anySocket := rapid.SampledFrom(sockets)
		anySockets := rapid.SliceOfN(anySocket, 0, 3)
		t.Repeat(map[string]func(*rapid.T){
			"set": func(t *rapid.T) {
				s, topics := anySocket.Draw(t, "socket"), anyTopics.Draw(t, "topics")
				sub := rs.subscribers[s]
				if sub == nil {
					sub = &subscriber{socket: s, caller: &protocol.Caller{UserID: userOf(s)}}
					rs.subscribers[s] = sub
				}
				want[s] = map[protocol.Topic]bool{}
				for _, topic := range topics {
					want[s][topic] = true
				}
				rs.setTopics(sub, topics)
			},
			"focus": func(t *rapid.T) {
				if sub := rs.subscribers[anySocket.Draw(t, "socket")]; sub != nil {
					sub.greeted, sub.focus = true, &focusState{passive: true}
					sub.focus.setFocus(&protocol.Focus{Channels: anyTopics.Draw(t, "topics")})
					sub.updateSections(false /* repeat */)
				}
			},
			"silence": func(t *rapid.T) {
				if sub := rs.subscribers[anySocket.Draw(t, "socket")]; sub != nil {
					if j, isMember := sub.joinedTo(anyTopic.Draw(t, "topic")); isMember && sub.sectionIn(j.audience.topic) == sectionWaiting {
						j.audience.moveTo(j.memberIndex, sectionSilent)
					}
				}
			},
			"remove": func(t *rapid.T) {
				s := anySocket.Draw(t, "socket")
				if sub := rs.subscribers[s]; sub != nil {
					rs.remove(sub)
				}
				delete(want, s)
			},
			"move": func(t *rapid.T) {
				m := &protocol.MoveSockets{SocketsOf: anyTopic.Draw(t, "of"), Join: anyTopics.Draw(t, "join"), Leave: anyTopics.Draw(t, "leave")}
				m.Only, m.Except = usersOf(anySockets.Draw(t, "only")), usersOf(anySockets.Draw(t, "except"))
				for s := range want.members(m.SocketsOf) {
					if u := userOf(s); len(m.Only) > 0 && !slices.Contains(m.Only, u) || slices.Contains(m.Except, u) {
						continue
					}
					for _, topic := range m.Join {
						want[s][topic] = true
					}
					for _, topic := range m.Leave {
						delete(want[s], topic)
					}
				}
				rs.move(m)
			},
			"remove all except": func(t *rapid.T) {
				topic, keep := anyTopic.Draw(t, "topic"), anySockets.Draw(t, "keep")
				for s := range want {
					if !slices.Contains(keep, s) {
						delete(want[s], topic)
					}
				}
				rs.removeAllExcept(topic, usersOf(keep))
			},
			"remove outsiders": func(t *rapid.T) {
				topics, outer := anyTopics.Draw(t, "topics"), anyTopic.Draw(t, "outer")
				for s := range want {
					for _, topic := range topics {
						if !want[s][outer] {
							delete(want[s], topic)
						}
					}
				}
				rs.removeOutsiders(topics, outer)
			},
			"": func(t *rapid.T) { // runs after each change
				for id := range byte(topicCount) {
					topic := protocol.Topic{Kind: protocol.TopicKindChannel, ID: [16]byte{id}}
					members := want.members(topic)
					got := map[*socket.Socket]bool{}
					rs.eachSubscriber([]protocol.Topic{topic, topic}, func(s *subscriber) { got[s.socket] = true })
					if !maps.Equal(got, members) {
						t.Fatalf("topic %d has %d members, want %d", id, len(got), len(members))
					}
					r := rs.byTopic[topic]
					if (r != nil) != (len(members) > 0) {
						t.Fatalf("topic %d: room exists %v, members %d", id, r != nil, len(members))
					}
					if r == nil {
						continue
					}
					for i, m := range r.members {
						if p := m.subscriber.joined[m.joinedIndex]; p.audience != r || p.memberIndex != uint32(i) {
							t.Fatalf("topic %d: the joined room of member %d has another index", id, i)
						}
						if in := r.sectionOf(uint32(i)); min(in, sectionWaiting) != m.subscriber.sectionIn(topic) {
							t.Fatalf("topic %d: member %d is in section %d", id, i, in)
						}
					}
				}
			},
		})
	})
}
