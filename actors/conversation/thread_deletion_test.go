package conversation

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

func TestRepliesOutliveTheirFirstMessage(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	alice, bob, moderator := env.users[0], env.users[1], env.users[2]
	for name, request := range map[string]func(*testConversation, protocol.MessageID) (any, error){
		"the author": func(conv *testConversation, id protocol.MessageID) (any, error) {
			return do(conv, (*State).deleteMessage, by(alice), protocol.DeleteMessage{ID: id, KeepReplies: true})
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
