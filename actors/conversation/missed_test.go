package conversation

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// missed returns the answer for a client that has seen everything up to seq and rev in an epoch. events lists the
// missed events as "name seq/rev, ".
func (conv *testConversation) missed(epoch, seq, rev int64) (answer *protocol.Missed, events string) {
	conv.t.Helper()
	return conv.missedSince(protocol.SeqMark{Epoch: epoch, Seq: seq}, protocol.RevMark{Epoch: epoch, Rev: rev})
}

// missedSince is missed for a client whose last message and last change are from different epochs.
func (conv *testConversation) missedSince(seen protocol.SeqMark, changes protocol.RevMark) (answer *protocol.Missed, events string) {
	conv.t.Helper()
	out, err := conv.state.replyWithMissedEvents(conv.turn(protocol.Caller{}), &protocol.AskMissed{LastMessage: seen, LastChange: changes})
	if err != nil {
		conv.t.Fatalf("missed: %v", err)
	}
	answer = out.Reply.(*protocol.Missed)
	for _, e := range answer.Events {
		events += fmt.Sprintf("%s %d/%d, ", e.Name, e.Seq, e.Rev)
	}
	return answer, events
}

// A client gets all missed messages or none. Thread replies are in memory only as changes, so a new activation does
// not have them.
func TestMissedMessages(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	const all, none = true, false // of the missed messages
	check := func(when string, seenSeq int64, whole bool, events int) {
		t.Helper()
		const unknownRev = 99 // so the answer has only messages, replies, and what follows a reply
		if m, _ := conv.missed(conv.lease.Epoch, seenSeq, unknownRev); m.HasAllMessages != whole || len(m.Events) != events {
			t.Errorf("%s, seen %d: whole %v with %d events, want %v with %d", when, seenSeq, m.HasAllMessages, len(m.Events), whole, events)
		}
	}
	parent := conv.send(alice, "seq 1")
	conv.send(alice, "seq 2")
	check("two messages", 0, all, 2)
	conv.reply(alice, parent.ID, "seq 3")
	conv.send(alice, "seq 4")
	check("a reply", 2, all, 3) // the reply, the reply count of its parent, and seq 4
	check("a reply", 3, all, 1)
	conv.restart()
	check("a reply before the restart", 2, none, 0)
	check("a reply before the restart", 3, all, 1)
	conv.reply(alice, parent.ID, "seq 5")
	conv.restart()
	check("a reply at the end", 4, none, 0)
	check("a reply at the end", 5, all, 0)
}

func TestMissedChanges(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	epoch := conv.lease.Epoch
	message := conv.send(alice, "seq 1")
	conv.addReaction(bob, message.ID, "a") // rev 1
	two := conv.send(alice, "seq 2")
	conv.addReaction(bob, two.ID, "b")     // rev 2
	conv.reply(alice, message.ID, "seq 3") // rev 3, and rev 4 for the reply count
	conv.send(alice, "seq 4")
	for _, step := range []struct {
		seq, rev int64 // that the client has seen
		want     string
	}{
		{4, 4, ""},
		{4, 3, "threadReplyCountUpdated 0/4, "},
		{3, 3, "threadReplyCountUpdated 0/4, newMessage 4/4, "},
		{2, 1, "reactionAdded 0/2, newThreadReply 3/3, threadReplyCountUpdated 0/4, newMessage 4/4, "},
		{0, 0, "newMessage 1/0, reactionAdded 0/1, newMessage 2/1, reactionAdded 0/2, newThreadReply 3/3, threadReplyCountUpdated 0/4, newMessage 4/4, "},
		{2, -1, "reactionAdded 0/2, newThreadReply 3/3, threadReplyCountUpdated 0/4, newMessage 4/4, "}, // the client does not know its rev
		{4, -1, ""},
	} {
		if m, got := conv.missed(epoch, step.seq, step.rev); got != step.want || !m.HasAllMessages || !m.HasAllChanges || m.Seq != 4 || m.Rev != 4 {
			t.Errorf("seen %d/%d: %v %v %s\nwant %s", step.seq, step.rev, m.HasAllMessages, m.HasAllChanges, got, step.want)
		}
	}
	want := "newMessage 1/2, newMessage 2/2, newThreadReply 3/3, threadReplyCountUpdated 0/4, newMessage 4/4, "
	if m, got := conv.missed(epoch-1, 0, 1); !m.HasAllMessages || m.HasAllChanges || got != want {
		t.Errorf("rev of an epoch that did not stop in order: %v %v %s", m.HasAllMessages, m.HasAllChanges, got)
	}
	if m, _ := conv.missed(epoch, 4, 5); m.HasAllChanges {
		t.Error("a rev that does not exist is known")
	}
}

// The change log has limits. A client that has missed an evicted change gets the messages only.
func TestMissedChangesBeyondLimits(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	epoch := conv.lease.Epoch
	message := conv.send(alice, "seq 1")
	conv.reply(alice, message.ID, "seq 2") // rev 1 and 2
	conv.send(alice, "seq 3")
	for range maxChanges { // up to rev 2+maxChanges; each publishes an event, although only the first adds a reaction
		conv.addReaction(bob, message.ID, "b")
	}
	if m, events := conv.missed(epoch, 3, 1); m.HasAllChanges || !m.HasAllMessages || events != "" {
		t.Errorf("an evicted change: %v %v %s", m.HasAllMessages, m.HasAllChanges, events)
	}
	if m, _ := conv.missed(epoch, 2, -1); m.HasAllChanges {
		t.Error("an evicted change, seen without a rev: the answer claims to be complete")
	}
	if m, _ := conv.missed(epoch, 1, 0); m.HasAllMessages {
		t.Error("an evicted thread reply: the answer claims to have all messages")
	}
	if m, _ := conv.missed(epoch, 3, 2); !m.HasAllChanges || len(m.Events) != maxChanges {
		t.Errorf("all changes of the log: %v, %d events", m.HasAllChanges, len(m.Events))
	}
	conv.now += maxChangeAge + 1
	conv.addReaction(bob, message.ID, "late")
	if m, events := conv.missed(epoch, 3, 2); m.HasAllChanges {
		t.Errorf("old changes: %s", events)
	}
	if m, events := conv.missed(epoch, 3, 2+maxChanges); !m.HasAllChanges || events != fmt.Sprintf("reactionAdded 0/%d, ", 3+maxChanges) {
		t.Errorf("the newest change: %v %s", m.HasAllChanges, events)
	}

	// A client that gets a missed reply also gets the later changes of this reply, although its other changes
	// are unknown.
	rev := conv.state.changes.mark.Rev
	reply := conv.reply(alice, message.ID, "deleted")
	conv.mustDelete(by(alice), reply.ID)
	want := fmt.Sprintf("newThreadReply 4/%d, threadReplyCountUpdated 0/%d, deleteMessage 0/%d, deleteThreadReply 0/%d, threadReplyCountUpdated 0/%d, ",
		rev+1, rev+2, rev+3, rev+4, rev+5)
	if m, events := conv.missed(epoch, 3, 1); !m.HasAllMessages || m.HasAllChanges || events != want {
		t.Errorf("a deleted reply: %v %v %s\nwant %s", m.HasAllMessages, m.HasAllChanges, events, want)
	}
}

// An activation that follows an orderly stop knows the changes since then. After a crash the changes of clients are
// unknown.
func TestMissedAfterRestart(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	for name, conv := range map[string]*testConversation{"channel": env.newChannel(t), "group": env.newGroup(t)} {
		alice, bob := env.users[0], env.users[1]
		const known, unknown = true, false // the changes that the client has missed
		check := func(when string, epoch, seq, rev int64, changes bool, want string) {
			t.Helper()
			if m, got := conv.missed(epoch, seq, rev); !m.HasAllMessages || m.HasAllChanges != changes || got != want {
				t.Errorf("%s, %s, seen %d/%d in epoch %d: whole %v, changes %v, %s\nwant %v, %s", name, when, seq, rev, epoch, m.HasAllMessages, m.HasAllChanges, got, changes, want)
			}
		}
		firstEpoch := conv.lease.Epoch
		message := conv.send(alice, "seq 1")
		conv.addReaction(bob, message.ID, "a") // rev 1
		conv.addReaction(bob, message.ID, "b") // rev 2
		conv.stopAndRestart()
		check("everything seen", firstEpoch, 1, 2, known, "")
		check("a change before the restart missed", firstEpoch, 1, 1, unknown, "")
		check("rev unknown", firstEpoch, 1, -1, unknown, "")
		conv.stopAndRestart() // after an activation without changes
		conv.send(alice, "seq 2")
		conv.addReaction(bob, message.ID, "c") // rev 3
		events := conv.state.newMessageEvent().Name + " 2/2, reactionAdded 0/3, "
		check("two owners later", firstEpoch, 1, 2, known, events)
		check("one owner later", firstEpoch+1, 1, 2, known, events)
		conv.restart() // a crash
		check("after a crash", firstEpoch, 2, 3, unknown, "")
		conv.stopAndRestart()
		check("seen after the crash", firstEpoch+3, 2, 0, known, "")
		check("seen before the crash", firstEpoch+2, 2, 3, unknown, "")
		conv.restart()
		for when, epoch := range map[string]int64{"before two crashes": firstEpoch + 2, "in a later epoch": firstEpoch + 9} {
			if m, got := conv.missed(epoch, 2, 3); m.HasAllMessages || got != "" {
				t.Errorf("%s, seen %s: the answer claims to have all messages: %s", name, when, got)
			}
		}
	}
}

// An activation publishes a message and crashes before it is stored. The next activation gives the same seq to another
// message. A client that has seen the lost message must not be treated like one that has seen the stored
// message.
func TestMissedAfterLostMessage(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	message := conv.send(alice, "seq 1")
	stoppedInOrder := conv.lease.Epoch
	conv.stopAndRestart()
	crashed := conv.lease.Epoch
	// The rows of this outcome are not stored.
	if out, err := conv.state.sendMessage(conv.turn(by(alice)), conv.sendRequest("lost")); err != nil || out.Events[0].Seq != 2 {
		t.Fatalf("%+v %v", out, err)
	}
	conv.restart()
	if m := conv.send(alice, "seq 2"); m.Seq != 2 {
		t.Fatalf("seq %d, want 2", m.Seq)
	}
	for _, step := range []struct {
		epoch, seq int64 // that the client has seen
		whole      bool
		want       string
	}{
		{crashed, 2, false, ""},
		{crashed, 1, true, "newMessage 2/0, "},
		{stoppedInOrder, 1, true, "newMessage 2/0, "},
		{conv.lease.Epoch, 2, true, ""},
		{0, 0, true, "newMessage 1/0, newMessage 2/0, "},
	} {
		if m, got := conv.missed(step.epoch, step.seq, 0); m.HasAllMessages != step.whole || got != step.want {
			t.Errorf("seen %d in epoch %d: whole %v, %s\nwant %v, %s", step.seq, step.epoch, m.HasAllMessages, got, step.whole, step.want)
		}
	}
	// The client has seen the lost message, and then a change by the next activation.
	conv.addReaction(alice, message.ID, "a")
	m, events := conv.missedSince(protocol.SeqMark{Epoch: crashed, Seq: 2}, protocol.RevMark{Epoch: conv.lease.Epoch, Rev: conv.state.changes.mark.Rev})
	if m.HasAllMessages {
		t.Errorf("the lost message is treated as the stored one: %s", events)
	}
}
