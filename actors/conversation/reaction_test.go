package conversation

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func TestReactions(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	m := conv.send(alice, "hi")
	conv.events = nil
	add := func(u protocol.UserID, emoji string) *protocol.ReactedMessage {
		t.Helper()
		conv.now++
		reply, err := do(conv, (*State).addReaction, by(u), protocol.AddReaction{MessageID: m.ID, Emoji: emoji})
		if err != nil {
			t.Fatal(err)
		}
		return reply.(*protocol.ReactedMessage)
	}
	remove := func(u protocol.UserID, emoji string) *protocol.ReactedMessage {
		t.Helper()
		reply, err := do(conv, (*State).removeReaction, by(u), protocol.RemoveReaction{MessageID: m.ID, Emoji: emoji})
		if err != nil {
			t.Fatal(err)
		}
		return reply.(*protocol.ReactedMessage)
	}
	for _, c := range []struct {
		reply *protocol.ReactedMessage
		want  string
	}{
		{add(bob, "👍"), "👍[bob]"},
		{add(bob, "👍"), "👍[bob]"},
		{add(bob, "🎉"), "👍[bob] 🎉[bob]"},
		{add(alice, "👍"), "👍[bob alice] 🎉[bob]"},
		{remove(alice, "🎉"), "👍[bob alice] 🎉[bob]"},
		{remove(bob, "👍"), "🎉[bob] 👍[alice]"}, // emoji are ordered by their oldest remaining reaction
		{remove(bob, "🎉"), "👍[alice]"},
	} {
		got := strings.NewReplacer(alice.String(), "alice", bob.String(), "bob").Replace(formatReactions(c.reply.Reactions))
		if got != c.want {
			t.Errorf("reactions %s, want %s", got, c.want)
		}
	}
	conv.flush()
	stored, err := conv.db.Message(conv.ctx, m.ID)
	if err != nil || formatReactions(stored.Reactions) != formatReactions(conv.state.byID[m.ID].msg.Reactions) {
		t.Errorf("stored %s: %v", formatReactions(stored.Reactions), err)
	}
	want := []string{"reactionAdded", "reactionAdded", "reactionAdded", "reactionAdded", "reactionRemoved", "reactionRemoved", "reactionRemoved"}
	if got := eventNames(conv.events); !slices.Equal(got, want) {
		t.Errorf("events %v", got)
	}
	const addedPayload = `{"messageId":"%s","reaction":{"emoji":"👍","userIds":["%s"]},"channelId":"%s","directMessageGroupId":null,"parentMessageId":null,"userId":"%s"}`
	if got, want := string(conv.events[0].Payload), fmt.Sprintf(addedPayload, m.ID, bob, conv.channel, bob); got != want {
		t.Errorf("payload %s\nwant %s", got, want)
	}
	const removedPayload = `{"messageId":"%s","emoji":"🎉","reactions":[{"emoji":"👍","userIds":["%s"]}],"channelId":"%s","directMessageGroupId":null,"parentMessageId":null,"userId":"%s"}`
	if got, want := string(conv.events[6].Payload), fmt.Sprintf(removedPayload, m.ID, alice, conv.channel, bob); got != want {
		t.Errorf("payload %s\nwant %s", got, want)
	}
}

// ❤ with and without a variation selector is one emoji. The message shows the form that came first. Older
// versions may have stored both.
func TestReactionForms(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice, bob := env.users[0], env.users[1]
	m := conv.send(alice, "hi")
	const plain, picture = "❤", "❤\ufe0f"
	const add, remove = true, false
	react := func(u protocol.UserID, isAdded bool, emoji string) string {
		t.Helper()
		conv.now++
		var reply any
		var err error
		if isAdded {
			reply, err = do(conv, (*State).addReaction, by(u), protocol.AddReaction{MessageID: m.ID, Emoji: emoji})
		} else {
			reply, err = do(conv, (*State).removeReaction, by(u), protocol.RemoveReaction{MessageID: m.ID, Emoji: emoji})
		}
		if err != nil {
			t.Fatal(err)
		}
		return strings.NewReplacer(alice.String(), "alice", bob.String(), "bob").Replace(formatReactions(reply.(*protocol.ReactedMessage).Reactions))
	}
	for _, c := range []struct{ got, want string }{
		{react(alice, add, picture), picture + "[alice]"},
		{react(bob, add, plain), picture + "[alice bob]"},
		{react(alice, add, plain), picture + "[alice bob]"},
		{react(alice, remove, plain), picture + "[bob]"},
		{react(bob, remove, picture), ""},
	} {
		if c.got != c.want {
			t.Errorf("reactions %+q, want %+q", c.got, c.want)
		}
	}
	conv.flush()
	// An older version has stored the plain form for both users, and also the picture for alice.
	for i, emoji := range []string{plain, picture} {
		if _, err := conv.db.Pool().Exec(conv.ctx, `INSERT INTO message_reaction (id, message_id, emoji, user_id, created_at)
			SELECT gen_random_uuid(), $1, $2, u, now() + make_interval(secs => $3) FROM unnest($4::uuid[]) AS u`,
			m.ID, emoji, i, []protocol.UserID{alice, bob}[:2-i]); err != nil {
			t.Fatal(err)
		}
	}
	conv.restart()
	if got := react(alice, remove, picture); got != plain+"[bob]" {
		t.Errorf("reactions %+q after removing one user", got)
	}
	conv.flush()
	var remaining int
	if err := conv.db.Pool().QueryRow(conv.ctx, `SELECT count(*) FROM message_reaction WHERE message_id = $1`, m.ID).Scan(&remaining); err != nil || remaining != 1 {
		t.Errorf("%d rows remain, want 1: %v", remaining, err)
	}
}

func formatReactions(list []protocol.Reaction) string {
	var parts []string
	for _, r := range list {
		parts = append(parts, fmt.Sprintf("%s%v", r.Emoji, r.UserIDs))
	}
	return strings.Join(parts, " ")
}

func TestReactionRefusals(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	alice := env.users[0]
	m := conv.send(alice, "hi")
	for i := range rules.MaxReactionKinds {
		conv.addReaction(alice, m.ID, fmt.Sprint("e", i))
	}
	unknown := protocol.MessageID{3}
	for name, c := range map[string]struct {
		caller protocol.Caller
		id     protocol.MessageID
		emoji  string
		want   error
		text   string
	}{
		"one kind too many":  {by(alice), m.ID, "one more", errTooManyEmoji, ""},
		"a kind that exists": {by(env.users[1]), m.ID, "e0", nil, ""},
		"unknown":            {by(alice), unknown, "e", protocol.ErrForbidden, ""},
		"unknown, owner":     {protocol.Caller{UserID: alice, Owner: true}, unknown, "e", &protocol.Error{Code: protocol.CodeNotFound}, "Message " + unknown.String() + " not found"},
		"NUL":                {by(alice), m.ID, "\x00", protocol.Invalid([]protocol.FieldError{{}}), ""},
		"invisible":          {by(alice), m.ID, "\ufe0f", protocol.Invalid([]protocol.FieldError{{}}), "emoji must have a character that can be seen"},
	} {
		_, err := do(conv, (*State).addReaction, c.caller, protocol.AddReaction{MessageID: c.id, Emoji: c.emoji})
		if !errors.Is(err, c.want) || err != nil && !strings.Contains(err.Error(), c.text) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
	conv.rules.timeout[alice] = conv.now + 5
	if _, err := do(conv, (*State).addReaction, by(alice), protocol.AddReaction{MessageID: m.ID, Emoji: "e0"}); !errors.Is(err, &protocol.Error{Code: protocol.CodeTimedOut}) {
		t.Errorf("timed out: %v", err)
	}
	conv.flush()
}

// The reactions of a message with very many of them are published at intervals. The last turn publishes what is
// still waiting.
func TestThrottledReactions(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	m := conv.send(env.users[0], "hi")
	users := make([]protocol.UserID, throttleThreshold+10)
	for i := range users {
		users[i] = newUserID()
		conv.rules.allow(users[i], protocol.ActionReadMessage, protocol.ActionCreateReaction)
	}
	env.exec(t, `INSERT INTO app_user (id, username, password_hash) SELECT id, 'user-' || id, 'x' FROM unnest($1::uuid[]) AS id`, users)
	conv.flush()
	conv.events, conv.timers = nil, nil
	react := func(users ...protocol.UserID) {
		t.Helper()
		for _, u := range users {
			conv.addReaction(u, m.ID, "👍")
		}
	}
	expireTimer := func() {
		t.Helper()
		if len(conv.timers) != 1 {
			t.Fatalf("%d timers run", len(conv.timers))
		}
		timer := conv.timers[0].Msg.(*throttleKey)
		conv.timers = nil
		_, _ = conv.perform(conv.state.endInterval(conv.turn(protocol.Caller{}), timer))
	}
	expectEvents := func(when string, events, users int) { // users: in the last event, if it is reactionRemoved
		t.Helper()
		var last protocol.ReactionRemoved
		if len(conv.events) > 0 {
			if err := json.Unmarshal(conv.events[len(conv.events)-1].Payload, &last); err != nil {
				t.Fatal(err)
			}
		}
		if len(conv.events) != events || len(last.Reactions) > 0 && len(last.Reactions[0].UserIDs) != users {
			t.Errorf("%s: %d events, the last one %+v; want %d events with %d users", when, len(conv.events), last, events, users)
		}
		conv.events = nil
	}
	react(users[:throttleThreshold+1]...)
	expectEvents("up to the limit, and one more", throttleThreshold+1, 0)
	react(users[throttleThreshold+1 : throttleThreshold+5]...)
	expectEvents("during the interval", 0, 0)
	expireTimer()
	expectEvents("after the interval", 1, throttleThreshold+5)
	react(users[throttleThreshold+5])
	if _, err := conv.perform(conv.state.stop(conv.turn(protocol.Caller{})), nil); err != nil {
		t.Fatal(err)
	}
	expectEvents("last turn", 1, throttleThreshold+6)
	conv.restart()
	conv.timers = nil
	react(users[throttleThreshold+6])
	expectEvents("next owner", 1, 0)
	expireTimer()
	expectEvents("interval without changes", 0, 0)
	if len(conv.state.throttled) != 0 || len(conv.timers) != 0 {
		t.Error("the throttling goes on without reactions")
	}
}

// The interval grows with the number of reactions, up to a limit.
func TestThrottleInterval(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	m := conv.send(env.users[0], "hi")
	for _, tt := range []struct {
		reactions int
		interval  time.Duration
	}{{throttleThreshold + 1, throttleInterval}, {20 * throttleThreshold, 20 * throttleInterval}, {100 * throttleThreshold, maxThrottleInterval}} {
		reactions := make([]protocol.Reacted, tt.reactions-1)
		for i := range reactions {
			reactions[i] = protocol.Reacted{Emoji: "👍", User: newUserID()}
		}
		conv.state.setReactions(conv.state.byID[m.ID], reactions)
		conv.timers = nil
		clear(conv.state.throttled)
		for _, emoji := range []string{"👍", "🎉"} { // the second one is throttled
			conv.addReaction(env.users[0], m.ID, emoji)
		}
		if len(conv.timers) == 0 || conv.timers[0].After != tt.interval {
			t.Errorf("%d reactions: timers %+v, want %v", tt.reactions, conv.timers, tt.interval)
		}
		again, err := conv.state.endInterval(conv.turn(protocol.Caller{}), &throttleKey{m.ID, throttledReactions})
		if err != nil || len(again.Timers) != 1 || again.Timers[0].After != tt.interval {
			t.Errorf("%d reactions, next interval: %+v, want %v, %v", tt.reactions, again.Timers, tt.interval, err)
		}
	}
	conv.flush()
}

// A very large change, such as the reactions of thousands of users, does not evict all others from the change
// log.
func TestLargeChangeEvictsFewOthers(t *testing.T) {
	t.Parallel()
	var c changeLog
	for _, size := range []int{10, 2 * maxChangeBytes, 10} {
		c.add(change{payload: make([]byte, size)})
	}
	if list, known := c.since(0, 0); !known || len(list) != 3 {
		t.Errorf("%d changes are kept", len(list))
	}
	for range 4 {
		c.add(change{payload: make([]byte, maxChangeBytes)})
	}
	if len(c.list) != 4 || c.bytes > maxChangeBytes {
		t.Errorf("%d changes are kept, as %d bytes", len(c.list), c.bytes)
	}
}

func TestPopularMessageIsCounted(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	m := conv.send(env.users[0], "hi")
	e := conv.state.byID[m.ID]
	for range 4000 {
		conv.state.appendReaction(e, protocol.Reacted{Emoji: "👍", User: newUserID()})
	}
	react := func() turn.Outcome {
		out, err := conv.state.addReaction(conv.turn(protocol.Caller{UserID: newUserID(), CountsReactions: true}), protocol.AddReaction{MessageID: m.ID, Emoji: "👍"})
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	wantCount := func(out turn.Outcome, want string) {
		t.Helper()
		if len(out.Events) != 1 || !strings.Contains(string(out.Events[0].Payload), `[{"emoji":"👍","count":`+want) || out.Timers[0].After != time.Second {
			t.Errorf("got %+v, want the count %s and a pause of a second", out, want)
		}
	}
	before := e.msg
	react() // publishes all users
	wantCount(react(), "4002")
	third := react()
	reply := encode(third.Reply)
	if len(third.Events) != 0 || !strings.Contains(string(reply), `"count":4003,"me":true`) || len(reply) > 1000 {
		t.Errorf("%d events during the pause, and the reply %s", len(third.Events), reply)
	}
	if again := protocol.CountReactions(reply, newUserID()); string(again) != string(reply) {
		t.Errorf("the connection counts again: %s", again)
	}
	out, _ := conv.state.endInterval(conv.turn(protocol.Caller{}), &throttleKey{m.ID, throttledReactionCounts})
	wantCount(out, "4003")
	if n := len(before.Reactions[0].UserIDs); n != 4000 {
		t.Errorf("an earlier version of the message has %d users", n)
	}
}
