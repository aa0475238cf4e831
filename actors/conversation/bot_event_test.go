package conversation

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// takeBotEvents describes the events for bots since the last call.
func (conv *testConversation) takeBotEvents() (list []string) {
	conv.t.Helper()
	for _, e := range conv.events {
		if !e.BotsOnly {
			continue
		}
		if !slices.Equal(e.Topics, []protocol.Topic{conv.place().Topic()}) || e.Rev != 0 {
			conv.t.Fatalf("%s goes to %v with the rev %d", e.Name, e.Topics, e.Rev)
		}
		list = append(list, describeBotEvent(conv.t, e))
	}
	conv.events = nil
	return list
}

func payloadOf[P any](t testingT, _ protocol.EventType[P], e protocol.Event) (p P) {
	if err := json.Unmarshal(e.Payload, &p); err != nil {
		t.Fatalf("%s: %v", e.Name, err)
	}
	return p
}

func describeBotEvent(t testingT, e protocol.Event) string {
	switch e.Name {
	case protocol.EventMessageChanged.Name:
		p := payloadOf(t, protocol.EventMessageChanged, e)
		return fmt.Sprintf("changed %d pin:%t", p.Seq, p.PinChanged)
	case protocol.EventThreadChanged.Name:
		p := payloadOf(t, protocol.EventThreadChanged, e)
		return fmt.Sprintf("thread %d created:%t", p.Seq, p.Created)
	case protocol.EventReactionChanged.Name:
		p := payloadOf(t, protocol.EventReactionChanged, e)
		return fmt.Sprintf("reaction %d %s added:%t user:%t", p.Message.Seq, protocol.ValueOr(p.Emoji, "all"), p.Added, p.UserID != nil)
	case protocol.EventVoteChanged.Name:
		p := payloadOf(t, protocol.EventVoteChanged, e)
		return fmt.Sprintf("vote %d +%v -%v", p.Message.Seq, p.Added, p.Removed)
	}
	text := "deleted"
	for _, m := range payloadOf(t, protocol.EventMessagesDeleted, e).Messages {
		text += fmt.Sprintf(" %d thread:%t", m.Seq, m.HasThread)
	}
	return text
}

func TestEventsForBots(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	ada, ben := env.users[0], env.users[1]
	for _, hasBots := range []bool{true, false} {
		conv := env.newChannel(t)
		conv.rules.hasBots = hasBots
		conv.rules.allow(ada, protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionCreateReaction, protocol.ActionDeleteReaction,
			protocol.ActionPinMessage, protocol.ActionDeleteAnyMessage)
		first, second, third := conv.send(ada, "one").ID, conv.send(ada, "two").ID, conv.send(ada, "three").ID
		poll := conv.createPoll(ada, allowMultiple).ID
		must := func(_ any, err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		removeReaction := func() {
			must(do(conv, (*State).removeReaction, by(ben), protocol.RemoveReaction{MessageID: first, Emoji: "x"}))
		}
		clearReactions := func(emoji *string, user *protocol.UserID) func() {
			return func() {
				conv.addReaction(ben, first, "x")
				conv.addReaction(ada, first, "y")
				conv.events = nil
				must(do(conv, (*State).clearReactions, by(ada), protocol.ClearReactions{MessageID: first, Emoji: emoji, UserID: user}))
			}
		}
		rename := func(id protocol.MessageID) func() {
			return func() {
				must(do(conv, (*State).updateThread, by(ada), protocol.UpdateThread{ParentMessageID: id, Name: new("Map")}))
			}
		}
		for _, step := range []struct {
			name string
			do   func()
			want []string
		}{
			{"new messages", func() {}, nil},
			{"a reaction", func() { conv.addReaction(ben, first, "x") }, []string{"reaction 1 x added:true user:true"}},
			{"the same again", func() { conv.addReaction(ben, first, "x") }, nil},
			{"its removal", removeReaction, []string{"reaction 1 x added:false user:true"}},
			{"the removal of an absent one", removeReaction, nil},
			{"clear a user", clearReactions(nil, &ben), []string{"reaction 1 x added:false user:true"}},
			{"clear an emoji", clearReactions(new("y"), nil), []string{"reaction 1 y added:false user:false"}},
			{"clear all", clearReactions(nil, nil), []string{"reaction 1 all added:false user:false"}},
			{"a vote", func() { conv.vote(ben, poll, 0, 1) }, []string{"vote 4 +[0 1] -[]"}},
			{"another vote, while results are throttled", func() { conv.vote(ben, poll, 1, 2) }, []string{"vote 4 +[2] -[0]"}},
			{"the same vote", func() { conv.vote(ben, poll, 1, 2) }, nil},
			{"an edit", func() {
				must(do(conv, (*State).editMessage, by(ada), protocol.EditMessage{ID: second, Spans: new(text("2"))}))
			}, []string{"changed 2 pin:false"}},
			{"a pin", func() { must(do(conv, (*State).pinMessage, by(ada), protocol.PinMessage{MessageID: second})) }, []string{"changed 2 pin:true"}},
			{"the first reply", func() { conv.reply(ben, first, "a") }, []string{"thread 1 created:true"}},
			{"the second reply", func() { conv.reply(ben, first, "b") }, nil},
			{"a name after replies", rename(first), []string{"thread 1 created:false"}},
			{"a name before replies", rename(second), []string{"thread 2 created:true"}},
			{"a reply after the name", func() { conv.reply(ben, second, "c") }, nil},
			{"a deletion that leaves the thread", func() { conv.mustDelete(by(ada), first) }, []string{"deleted 1 thread:false", "thread 1 created:false"}},
			{"a deletion", func() { conv.mustDelete(by(ada), poll) }, []string{"deleted 4 thread:false"}},
			{"several deletions", func() {
				must(do(conv, (*State).deleteMany, by(ada), protocol.RemoveMessages{ChannelID: conv.channel, MessageIDs: []protocol.MessageID{second, third}}))
			}, []string{"deleted 2 thread:false", "thread 2 created:false", "deleted 3 thread:false"}},
		} {
			step.do()
			if !hasBots {
				step.want = nil
			}
			if got := conv.takeBotEvents(); !slices.Equal(got, step.want) {
				t.Errorf("%s, with bots %t: got %q, want %q", step.name, hasBots, got, step.want)
			}
		}
	}
}
