package relay

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

func (n *testNode) connectBot() *client {
	c := n.connect(socket.Native)
	c.caller.Bot = true
	return c
}

func eventForBots(name string, topics ...protocol.Topic) *protocol.Fanout {
	return &protocol.Fanout{Event: protocol.Event{Name: name}.ToBots(topics...)}
}

func TestEventForBotsReachesOnlyTheBotsOfItsTopics(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{ResumeWindow: time.Minute, Shards: 1})
	channel, hidden := newChannel(), newChannel()
	person, bot := n.connect(socket.Native), n.connectBot()
	person.open(channel, hidden)
	bot.open(channel)

	n.publish(eventForBots("hidden", hidden))
	n.publish(eventForBots("one topic", channel))
	bot.expect(`{"n":1,"ev":"one topic"}`)
	bot.join(channel) // afterwards the shard has counted its visits
	if visits := n.relay.Stats().Visits; visits != 1 {
		t.Errorf("the shard has visited %d subscribers, want only the bot", visits)
	}
	n.publish(eventForBots("two topics", channel, hidden))
	n.publish(event("everybody", channel))
	bot.expect(`{"n":2,"ev":"two topics"}`)
	bot.expect(`{"n":3,"ev":"everybody"}`)
	person.expect(`{"n":1,"ev":"everybody"}`)

	expectMissed(t, bot.takeWith(&protocol.TakeSocketSession{Native: true}), "one topic", "two topics", "everybody")
	expectMissed(t, person.takeWith(&protocol.TakeSocketSession{Native: true}), "everybody")
}

func TestFailoverWithdrawsMessagesFromBots(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	bot := n.connectBot()
	bot.open(channel)
	m := &protocol.Message{ID: protocol.NewID[protocol.MessageID](), ChannelID: new(protocol.ChannelID(channel.ID)), SentAt: 1_700_000_000_000, Seq: 2}
	payload := fmt.Sprintf(`{"message":%s}`, m.AppendJSON(nil))
	n.publish(ofStream("newMessage", channel, 3, m.Seq, payload))
	n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 1, "null"))

	bot.expect(fmt.Sprintf(`{"n":1,"ev":"newMessage","ch":"%s","ep":3,"seq":2,"d":%s}`, channel, payload))
	bot.expect(fmt.Sprintf(`{"n":2,"ev":"deleteMessage","d":{"messageId":"%s","channelId":"%s","directMessageGroupId":null}}`, m.ID, m.ChannelID))
	deleted, _ := json.Marshal(protocol.MessagesDeleted{Messages: []protocol.MessageRef{m.Ref()}})
	bot.expect(fmt.Sprintf(`{"n":3,"ev":"messagesDeleted","d":%s}`, deleted))
}
