package conversation

import (
	"context"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// moderationLog returns the entries about the conversation's community.
func (conv *testConversation) moderationLog(env *environment) []protocol.ModerationEntry {
	conv.t.Helper()
	conv.flush()
	page := protocol.ListModerationLog{CommunityID: conv.rules.Community(), Limit: 10}
	log, err := env.db.ModerationLog(context.Background(), page, protocol.Caller{Owner: true}, protocol.AuditGrant{})
	if err != nil {
		conv.t.Fatalf("log: %v", err)
	}
	return log.Logs
}

// One request deletes messages and replies, in memory or not, and skips duplicates and those of other channels.
func TestDeleteMany(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv, other := env.newChannel(t), env.newChannel(t)
	moderator, spammer := env.users[0], env.users[1]
	conv.rules.allow(moderator, protocol.ActionDeleteAnyMessage)
	kept, spam := conv.send(moderator, "kept"), conv.send(spammer, "spam")
	conv.reply(moderator, kept.ID, "kept reply")
	spamReply, replyToSpam := conv.reply(spammer, kept.ID, "spam reply"), conv.reply(spammer, spam.ID, "more")
	foreign := other.send(spammer, "elsewhere")
	other.flush()
	conv.restart() // the replies are not in memory any more
	conv.events = nil

	ids := []protocol.MessageID{spam.ID, spamReply.ID, replyToSpam.ID, spam.ID, foreign.ID}
	if _, err := doLogged(conv, &protocol.MessageDeleteMany.Operation, (*State).deleteMany, by(moderator),
		protocol.RemoveMessages{MessageIDs: ids}); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"deleteMessage", "deleteThreadReply", "threadReplyCountUpdated", "deleteMessage", "deleteThreadReply", "threadReplyCountUpdated", "deleteMessage",
	}
	if got := eventNames(conv.events); !slices.Equal(got, want) {
		t.Errorf("events = %v, want %v", got, want)
	}
	log := conv.moderationLog(env)
	if wantDetails := `{"authorId": "` + spammer.String() + `", "messageCount": 3}`; len(log) != 1 || string(log[0].Metadata) != wantDetails {
		t.Errorf("log = %+v, want one entry with %s", log, wantDetails)
	}
	for _, when := range []string{"in memory", "after a restart"} {
		if got := conv.list(protocol.ListMessages{Limit: 10}).Messages; len(got) != 1 || got[0].ID != kept.ID || got[0].ReplyCount != 1 {
			t.Errorf("%s: %+v, want the kept message with one reply", when, got)
		}
		if conv.state.byID[spam.ID] != nil {
			t.Errorf("%s: its reply has brought the deleted message back", when)
		}
		conv.restart()
	}
	if other.storedMessage(foreign.ID) == nil {
		t.Error("the message of another channel was deleted")
	}
	if _, err := do(conv, (*State).deleteMany, by(moderator), protocol.RemoveMessages{MessageIDs: ids}); !protocol.HasCode(err, protocol.CodeNotFound) {
		t.Errorf("again: %v, want not found", err)
	}
}

func TestClearReactions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	conv.rules.allow(alice, protocol.ActionDeleteAnyMessage)
	all := []protocol.Reacted{{Emoji: "❤️", User: alice}, {Emoji: "❤️", User: bob}, {Emoji: "👍", User: bob}}
	entries := 0
	for _, c := range []struct {
		name string
		req  protocol.ClearReactions
		want []protocol.Reacted
	}{
		{"one user's emoji", protocol.ClearReactions{Emoji: new("❤️"), UserID: &bob}, []protocol.Reacted{all[0], all[2]}},
		{"one user", protocol.ClearReactions{UserID: &bob}, all[:1]},
		{"one emoji in another form", protocol.ClearReactions{Emoji: new("❤")}, all[2:]},
		{"all", protocol.ClearReactions{}, nil},
		{"none", protocol.ClearReactions{Emoji: new("🎉")}, all},
	} {
		c.req.MessageID = conv.send(alice, c.name).ID
		for _, r := range all {
			conv.addReaction(r.User, c.req.MessageID, r.Emoji)
		}
		conv.events = nil
		if _, err := doLogged(conv, &protocol.ReactionClear.Operation, (*State).clearReactions, by(alice), c.req); err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		isChanged := len(c.want) < len(all)
		if isChanged {
			entries++
		}
		if got := eventNames(conv.events); slices.Contains(got, "reactionRemoved") != isChanged || len(conv.moderationLog(env)) != entries {
			t.Errorf("%s: events %v, log %+v", c.name, got, conv.moderationLog(env))
		}
		for _, when := range []string{"in memory", "after a restart"} {
			if got := conv.state.byID[c.req.MessageID].reactions; !slices.Equal(got, c.want) {
				t.Errorf("%s, %s: %v, want %v", c.name, when, got, c.want)
			}
			conv.restart()
		}
	}
}
