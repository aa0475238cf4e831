package conversation

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// Slow mode neither refuses thread replies nor counts them as messages, also after a restart.
func TestSlowmodeIgnoresReplies(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	parent := conv.send(alice, "parent")
	env.exec(t, `UPDATE channel SET slowmode_seconds = 60 WHERE id = $1`, conv.channel)
	conv.restart()
	for range 3 {
		conv.reply(alice, parent.ID, "reply")
		conv.reply(bob, parent.ID, "reply")
	}
	conv.restart()
	if _, err := do(conv, (*State).sendMessage, by(bob), conv.sendRequest("first")); err != nil {
		t.Errorf("message after replies: %v", err)
	}
	if _, err := do(conv, (*State).sendMessage, by(alice), conv.sendRequest("second")); err == nil {
		t.Error("second message during slow mode was accepted")
	}
}

// The clock was two hours ahead when alice sent a message, and is corrected then. She must wait for the pause
// of slow mode, not for two hours.
func TestSlowmodeAfterClockCorrection(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	env.exec(t, `UPDATE channel SET slowmode_seconds = 60 WHERE id = $1`, conv.channel)
	conv.restart()
	const twoHours = protocol.Instant(2 * 60 * 60 * 1000)
	conv.now += twoHours
	first := conv.send(alice, "with the wrong time")
	conv.flush()
	conv.now -= twoHours
	conv.restart()
	second := conv.send(bob, "with the right time")
	if second.SentAt != conv.now || second.Seq <= first.Seq {
		t.Errorf("sent at %d with seq %d, want %d and a seq after %d", second.SentAt, second.Seq, conv.now, first.Seq)
	}
	if _, err := do(conv, (*State).sendMessage, by(alice), conv.sendRequest("too early")); err == nil {
		t.Error("slow mode ended when the clock was corrected")
	}
	conv.now += 60_000
	if _, err := do(conv, (*State).sendMessage, by(alice), conv.sendRequest("after the pause")); err != nil {
		t.Errorf("after the pause: %v", err)
	}
}

// A new owner knows when a user sent his last message. Slow mode does not apply to moderators and owners of the
// instance.
func TestSlowmode(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, mod := env.users[0], env.users[1]
	env.exec(t, `UPDATE channel SET slowmode_seconds = 60 WHERE id = $1`, conv.channel)
	conv.rules.allow(mod, protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionUpdateChannel)
	conv.send(alice, "one")
	conv.restart()
	for _, c := range []struct {
		caller protocol.Caller
		wait   protocol.Instant // before the message
		ok     bool
	}{
		{by(alice), 1000, false}, {by(mod), 0, true}, {by(mod), 0, true},
		{protocol.Caller{UserID: alice, Owner: true}, 0, true}, {by(alice), 60_001, true},
	} {
		conv.now += c.wait
		_, err := do(conv, (*State).sendMessage, c.caller, conv.sendRequest("two"))
		if (err == nil) != c.ok {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
