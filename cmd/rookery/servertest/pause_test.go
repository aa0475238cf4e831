package servertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// pauseScene is a channel in a cluster of two nodes, with a passive session on each. So one of them is far from the channel's actor.
type pauseScene struct {
	t                  *testing.T
	nodes              []*node
	owner              *socketClient
	invite             string
	community, channel string
	readers            []*nativeClient
	phones             []*socketClient // REST clients of the readers
	sent               int
	last               string // ID of the newest message
}

func newPauseScene(t *testing.T) *pauseScene {
	s := &pauseScene{t: t, nodes: startCluster(t, pgtest.URL(t), 2, "--trusted-networks", "127.0.0.1")}
	setup, err := s.nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	s.owner, s.invite = &socketClient{t: t, name: "owner", api: s.nodes[0].api().WithToken(setup.Token)}, setup.Invite
	s.community, s.channel = s.newCommunity("quiet")
	for i, n := range s.nodes {
		id, token := s.register(fmt.Sprint("reader", i))
		s.addMember(id)
		reader := dialNativeOffering(t, n, token, map[string]any{"mode": "focused"}, bothVersions...)
		reader.awaitEvent("ready")
		s.readers, s.phones = append(s.readers, reader), append(s.phones, &socketClient{t: t, id: id, api: n.api().WithToken(token)})
	}
	return s
}

func (s *pauseScene) newCommunity(name string) (id, channel string) {
	var community struct{ ID string }
	var channels []struct{ ID string }
	s.owner.call("POST", "/api/community", map[string]any{"name": name}, &community)
	s.owner.call("GET", "/api/channels/community/"+community.ID, nil, &channels)
	return community.ID, channels[0].ID
}

func (s *pauseScene) register(name string) (id, token string) {
	id, token, err := s.nodes[0].api().Register(within(s.t), name, s.invite)
	if err != nil {
		s.t.Fatal(err)
	}
	return id, token
}

func (s *pauseScene) addMember(user string) {
	s.owner.call("POST", "/api/membership", map[string]string{"userId": user, "communityId": s.community}, nil)
}

func (s *pauseScene) say() (text string) {
	s.sent++
	text = fmt.Sprintf("message %d.", s.sent)
	var sent struct{ ID string }
	s.owner.call("POST", "/api/messages", load.MessageBody(s.channel, text), &sent)
	s.last = sent.ID
	return text
}

// sentBetweenNodes returns the number of messages of a type, and the bytes of their bodies.
func (s *pauseScene) sentBetweenNodes(messageType string) (messages, bytes int64) {
	for _, n := range s.nodes {
		stats, err := n.stats()
		if err != nil {
			s.t.Fatal(err)
		}
		messages, bytes = messages+stats.Cluster.SentByType[messageType].Messages, bytes+stats.Cluster.SentByType[messageType].BodyBytes
	}
	return messages, bytes
}

// pause sends messages until five in a row have stayed on the channel's node.
func (s *pauseScene) pause() {
	s.say()
	for _, reader := range s.readers {
		reader.awaitEvent("unread")
	}
	await(s.t, "a pause", func() bool {
		before, _ := s.sentBetweenNodes("*fanout")
		for range 5 {
			s.say()
		}
		after, _ := s.sentBetweenNodes("*fanout")
		return after == before
	})
}

func (s *pauseScene) focus(d map[string]any) {
	for _, reader := range s.readers {
		reader.call(1, "focus", d)
	}
}

// TestPausedChannel checks that a node without viewers gets no messages of a channel, and yet its sessions miss nothing. Each step
// acts right after the reply to the one before.
func TestPausedChannel(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	s := newPauseScene(t)
	closed, repeat := map[string]any{"channels": []string{}}, map[string]any{"channels": []string{}, "repeat": true}

	s.pause()
	s.focus(map[string]any{"channels": []string{s.channel}})
	for _, text := range []string{s.say(), s.say()} {
		for _, reader := range s.readers {
			if f := reader.awaitEvent("newMessage"); !strings.Contains(string(f.D), text) {
				t.Fatalf("after opening the channel: got %s, want %s", f.D, text)
			}
		}
	}
	s.focus(closed)
	s.pause() // expects "unread", as it does after each of the following steps

	s.focus(repeat)
	s.pause()

	for i, reader := range s.readers {
		s.phones[i].markRead("channelId", s.channel, s.last)
		reader.awaitEvent("readReceiptUpdated")
	}
	s.focus(map[string]any{"channels": []string{newID().String()}}) // passes the relay after the read marks
	for _, reader := range s.readers {
		reader.call(1, "receipt.count", map[string]any{"channelId": s.channel})
	}
	s.pause()

	s.owner.call("DELETE", "/api/messages/"+s.last, nil, nil)
	s.pause()

	for i, n := range s.nodes {
		id, token := s.register(fmt.Sprint("classic", i))
		joins := newSocketClient(t, "joins", id, token, n)
		s.addMember(id)
		joins.awaitEvent("newMessage", s.say())
		s.owner.call("DELETE", "/api/membership/community/"+s.community+"/user/"+id, nil, nil)
		s.focus(repeat)
		s.pause()
	}

	for i, n := range s.nodes {
		everything := dialNative(t, n, s.phones[i].api.Token)
		everything.awaitEvent("ready")
		s.say()
		everything.awaitEvent("newMessage")
	}
	expectCleanLogs(t, s.nodes...)
}

func TestPausedChannelLosesItsNode(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	s := newPauseScene(t)
	s.pause()
	far := 0
	if stats, _ := s.nodes[1].stats(); stats.Cluster.SentByType["*pauseChannel"].Messages > 0 {
		far = 1
	}
	s.nodes[1-far].crash()
	awaitMembers(t, s.nodes[far], 1)
	s.owner.api.Base = s.nodes[far].url()
	s.say() // the next activation must not end sessions for messages that they didn't need
	s.readers[far].call(1, "focus", map[string]any{"channels": []string{s.channel}})
	text := s.say()
	s.readers[far].awaitFrame(text, func(f frame) bool { return f.Ev == "newMessage" && strings.Contains(string(f.D), text) })
}

func TestReadMarkWithoutReplyTravelsOneWay(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	s := newPauseScene(t)
	s.say()
	for i, reader := range s.readers {
		reader.awaitEvent("unread")
		phone := dialNative(t, s.nodes[1-i], s.phones[i].api.Token)
		phone.awaitEvent("ready")
		mark := map[string]any{"channelId": s.channel, "lastReadMessageId": s.last, "echo": false}
		reader.send(map[string]any{"op": "receipt.mark", "d": mark})
		if f := phone.awaitEvent("readReceiptUpdated"); !strings.Contains(string(f.D), s.last) {
			t.Errorf("the other device got %s", f.D)
		}
		if unread := s.phones[i].unreadCounts()[s.channel]; unread.UnreadCount != 0 {
			t.Errorf("after the mark: %+v", unread)
		}
	}
	marks, _ := s.sentBetweenNodes("*markReads")
	if answers, _ := s.sentBetweenNodes("*readsMarked"); marks != 1 || answers != 0 {
		t.Errorf("%d marks and %d answers between nodes, want 1 and 0", marks, answers)
	}
}

func TestOpeningCostsNothingForStrangersChat(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	s := newPauseScene(t)
	var channels []string
	for i := range 20 {
		_, channel := s.newCommunity(fmt.Sprint("strangers", i))
		channels = append(channels, channel)
	}
	bytesOfOpening := func(busy []string) int64 {
		for _, channel := range busy {
			s.owner.sendText(channel, "Hello")
		}
		_, before := s.sentBetweenNodes("*unstored")
		for _, reader := range s.readers {
			reader.call(1, "start.get", map[string]any{})
		}
		_, after := s.sentBetweenNodes("*unstored")
		return after - before
	}
	if few, many := bytesOfOpening(channels[:2]), bytesOfOpening(channels); few == 0 || many > few {
		t.Errorf("%d bytes with 2 busy channels of strangers, and %d with 20", few, many)
	}
}
