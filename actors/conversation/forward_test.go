package conversation

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func (conv *testConversation) forward(u protocol.UserID, original *protocol.Message) *protocol.Message {
	conv.t.Helper()
	reply, err := do(conv, (*State).forwardMessage, by(u), protocol.ForwardMessage{
		ChannelID: conv.channel.Ptr(), DirectMessageGroupID: conv.group.Ptr(), MessageID: original.ID, ID: newMessageID(), Original: original,
	})
	if err != nil {
		conv.t.Fatalf("forward: %v", err)
	}
	return conv.storedMessage(reply.(*protocol.Message).ID)
}

// clearOrphans does what the job does, for a database whose forwards are all in this conversation.
func (conv *testConversation) clearOrphans() (cleared []protocol.MessageID) {
	conv.t.Helper()
	list, err := conv.db.OrphanedForwards(conv.ctx, nil, protocol.MaxErased)
	if err != nil {
		conv.t.Fatalf("orphaned forwards: %v", err)
	}
	for _, m := range list {
		cleared = append(cleared, m.ID)
	}
	conv.mustPerform(conv.state.clearForwards(conv.turn(protocol.Caller{}), &protocol.ClearForwards{Messages: cleared}))
	conv.flush()
	return cleared
}

// Each way in which an original goes away takes the content of its forwards along, also of those that were made from a
// forward, that a moderator has removed, or that were stored only afterwards.
func TestForwardsLoseTheirContent(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	alice, bob := env.users[0], env.users[1]
	type scene struct {
		*testConversation
		parent, original *protocol.Message // original is in the thread of parent
	}
	for name, c := range map[string]struct {
		change func(scene)
		stays  bool
	}{
		"edit":            {change: func(s scene) { s.mustEdit(s.original, "other") }, stays: true},
		"deletion":        {change: func(s scene) { s.mustDelete(by(alice), s.original.ID) }},
		"expiry":          {change: func(s scene) { s.expire(s.original) }},
		"erasure":         {change: func(s scene) { s.erase(s.original) }},
		"removal":         {change: func(s scene) { s.mustRemove(bob, s.original.ID) }},
		"thread deleted":  {change: func(s scene) { s.mustDelete(by(alice), s.parent.ID) }},
		"thread removed":  {change: func(s scene) { s.mustRemove(bob, s.parent.ID) }},
		"channel deleted": {change: func(s scene) { env.exec(t, `DELETE FROM channel WHERE id = $1`, s.channel) }},
	} {
		source, target := scene{testConversation: env.newChannel(t)}, env.newChannel(t)
		source.parent = source.send(alice, "parent")
		source.original = source.storedMessage(source.reply(alice, source.parent.ID, "secret").ID)
		first := target.forward(bob, source.original)
		second, removed := target.forward(bob, first), target.forward(bob, first)
		target.mustRemove(alice, removed.ID)
		quoting := target.quote(bob, first.ID)
		target.flush()

		c.change(source)
		source.flush()
		late := target.forward(bob, source.original)
		target.clearOrphans()

		for _, m := range []*protocol.Message{first, second, late, quoting} {
			if stored := string(encode(target.storedMessage(m.ID))); strings.Contains(stored, "secret") != c.stays {
				t.Errorf("%s: %s", name, stored)
			}
		}
		var hasRecord bool
		const record = `SELECT m::text LIKE '%secret%' FROM message m WHERE id = $1`
		if err := env.db.Pool().QueryRow(t.Context(), record, removed.ID).Scan(&hasRecord); err != nil || hasRecord != c.stays {
			t.Errorf("%s: the removed forward has the text: %v, %v", name, hasRecord, err)
		}
		if again := target.clearOrphans(); len(again) > 0 {
			t.Errorf("%s: %d forwards are cleared again", name, len(again))
		}
	}
}

// A forward shares the files of its original, and deleting the forward doesn't take them away.
func TestForwardSharesFiles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	source, target := env.newChannel(t), env.newGroup(t)
	alice, bob := env.users[0], env.users[1]
	req := source.sendRequest("")
	req.Attachments = []protocol.FileID{env.file(t, alice, protocol.MessageID{})}
	source.mustPerform(source.state.sendMessage(source.turn(by(alice)), req))
	original := source.storedMessage(req.ID)

	forward := target.forward(bob, original)
	if !slices.Equal(forward.Attachments, original.Attachments) {
		t.Errorf("the forward has the files %v", forward.Attachments)
	}
	target.mustDelete(by(bob), forward.ID)
	target.flush()
	if files := source.storedMessage(req.ID).Attachments; len(files) != 1 {
		t.Errorf("the original has the files %v", files)
	}
}
