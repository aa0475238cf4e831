package conversation

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestRepliesOutliveTheirFirstMessage(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	alice, bob, moderator := env.users[0], env.users[1], env.users[2]
	for name, request := range map[string]func(*testConversation, protocol.MessageID) (any, error){
		"the author": func(conv *testConversation, id protocol.MessageID) (any, error) {
			return do(conv, (*State).deleteMessage, by(alice), protocol.DeleteMessage{ID: id})
		},
		"a moderator": func(conv *testConversation, id protocol.MessageID) (any, error) {
			return do(conv, (*State).deleteByModerator, by(moderator), protocol.RemoveMessage{MessageID: id, KeepReplies: true})
		},
		"a selection": func(conv *testConversation, id protocol.MessageID) (any, error) {
			return do(conv, (*State).deleteMany, by(moderator), protocol.RemoveMessages{MessageIDs: []protocol.MessageID{id, id}})
		},
		"an erasure": func(conv *testConversation, id protocol.MessageID) (any, error) {
			return do(conv, (*State).eraseMessages, protocol.Caller{}, &protocol.EraseMessages{Messages: []protocol.MessageID{id}})
		},
		"a ban": func(conv *testConversation, id protocol.MessageID) (any, error) {
			return do(conv, (*State).eraseMessages, protocol.Caller{}, &protocol.EraseMessages{Messages: []protocol.MessageID{id}, Removal: &protocol.Removal{}})
		},
	} {
		for _, conv := range []*testConversation{env.newChannel(t), env.newForum(t), env.newGroup(t)} {
			if conv.channel.IsZero() && (name == "a moderator" || name == "a selection") {
				continue // groups have no moderators
			}
			conv.rules.allow(moderator, protocol.ActionDeleteAnyMessage)
			first := conv.send(alice, "secret")
			reply := conv.reply(bob, first.ID, "answer")
			if _, err := request(conv, first.ID); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			if m := conv.storedMessage(first.ID); !isEmptied(m) || m.ReplyCount != 1 || strings.Contains(string(encode(m)), "secret") {
				t.Errorf("%s: the message is %s, want it empty with its reply", name, encode(m))
			}
			conv.restart()
			conv.mustDelete(by(bob), reply.ID)
			for range 2 {
				if left := len(conv.state.byID); left > 0 {
					t.Errorf("%s: %d messages are left after the last reply was deleted", name, left)
				}
				conv.restart()
			}
		}
	}
}

func TestLongThreadIsRemovedInBatches(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, alice := env.newChannel(t), env.users[0]
	first := conv.send(alice, "question")
	for range protocol.MaxErased + 1 {
		conv.reply(alice, first.ID, "old")
	}
	conv.mustPerform(conv.state.removeThread(conv.turn(by(alice)), protocol.RemoveThread{ParentMessageID: first.ID}))
	conv.reply(alice, first.ID, "new")
	for _, want := range []int{protocol.MaxErased, 1} {
		conv.restart()
		threads, err := env.db.ClearedThreads(t.Context(), protocol.MessageID{}, 10)
		if err != nil || len(threads) != 1 || len(threads[0].Replies) != want {
			t.Fatalf("got %v and %v, want a batch of %d", threads, err, want)
		}
		erase := &protocol.EraseMessages{Messages: threads[0].Replies, Removal: &protocol.Removal{}}
		conv.mustPerform(conv.state.eraseMessages(conv.turn(protocol.Caller{}), erase))
		if err := env.db.AdvanceClearedThread(t.Context(), threads[0]); err != nil {
			t.Fatal(err)
		}
	}
	if m := conv.storedMessage(first.ID); m.ReplyCount != 1 || *m.SearchText != "question" {
		t.Errorf("the first message is %s, want its text and the new reply", encode(m))
	}
}
