package conversation

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// answerEmoji makes the conversation's community have one emoji. It returns the number of questions so far.
func (conv *testConversation) answerEmoji(only *protocol.EmojiID) (asks *int) {
	asks = new(0)
	conv.state.storage.ask = func(_ context.Context, _, _ string, msg any) (any, error) {
		*asks++
		ids := slices.Clone(msg.(*protocol.AskEmoji).IDs)
		return &protocol.KnownEmoji{IDs: slices.DeleteFunc(ids, func(id protocol.EmojiID) bool { return id != *only })}, nil
	}
	return asks
}

func emojiSpans(text string, id protocol.EmojiID) []protocol.SpanInput {
	return []protocol.SpanInput{{Type: protocol.SpanEmoji, Text: &text, EmojiID: new(id.String())}}
}

func TestEmojiSpans(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	channel, group, ada := env.newChannel(t), env.newGroup(t), env.users[0]
	party := protocol.NewID[protocol.EmojiID]()
	channel.answerEmoji(&party)
	for _, row := range []struct {
		name  string
		in    *testConversation
		spans []protocol.SpanInput
		want  string
	}{
		{"known", channel, emojiSpans(":party:", party), protocol.SpanEmoji},
		{"renamed", channel, emojiSpans(":old_name:", party), protocol.SpanEmoji},
		{"unknown", channel, emojiSpans(":party:", protocol.NewID[protocol.EmojiID]()), protocol.SpanPlaintext},
		{"without an id", channel, []protocol.SpanInput{{Type: protocol.SpanEmoji, Text: new(":party:")}}, protocol.SpanPlaintext},
		{"hiding a text", channel, emojiSpans(":see example.org:", party), protocol.SpanPlaintext},
		{"in a group", group, emojiSpans(":party:", party), protocol.SpanPlaintext},
	} {
		req := row.in.sendRequest("")
		req.Spans = row.spans
		row.in.mustPerform(row.in.state.sendMessage(row.in.turn(by(ada)), req))
		edited := row.in.send(ada, "before")
		row.in.mustPerform(row.in.state.editMessage(row.in.turn(by(ada)), protocol.EditMessage{ID: edited.ID, Spans: &row.spans}))
		for _, id := range []protocol.MessageID{req.ID, edited.ID} {
			got := row.in.storedMessage(id).Spans[0]
			if got.Type != row.want || *got.Text != *row.spans[0].Text || (got.EmojiID != nil) != (row.want == protocol.SpanEmoji) {
				t.Errorf("%s: span = %s, want %s", row.name, encode(got), row.want)
			}
		}
	}
}

func TestCustomReactions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t)
	channel, group, ada, ben := env.newChannel(t), env.newGroup(t), env.users[0], env.users[1]
	party := protocol.NewID[protocol.EmojiID]()
	asks, custom := channel.answerEmoji(&party), protocol.CustomReaction(party)
	m := channel.send(ada, "hello")
	expectRefusal := func(conv *testConversation, emoji string) {
		t.Helper()
		req := protocol.AddReaction{MessageID: conv.send(ada, "hello").ID, Emoji: emoji}
		if _, err := do(conv, (*State).addReaction, by(ada), req); !errors.Is(err, errUnknownEmoji) {
			t.Errorf("reaction %s: %v", emoji, err)
		}
	}

	channel.addReaction(ada, m.ID, "👍")
	channel.addReaction(ada, m.ID, custom)
	channel.addReaction(ben, m.ID, custom)
	if *asks != 1 {
		t.Errorf("asked the community %d times, want only for the first custom reaction", *asks)
	}
	expectRefusal(group, custom)
	expectRefusal(channel, "custom:party")
	expectRefusal(channel, protocol.CustomReaction(protocol.NewID[protocol.EmojiID]()))

	old := channel.send(ada, "not in memory")
	channel.flush()
	channel.state.removeEntry(old.ID)
	channel.addReaction(ada, old.ID, custom)

	party = protocol.EmojiID{} // deleted
	expectRefusal(channel, custom)
	channel.mustPerform(channel.state.removeReaction(channel.turn(by(ada)), protocol.RemoveReaction{MessageID: m.ID, Emoji: custom}))
	if got := channel.storedMessage(m.ID).Reactions; len(got) != 2 || !slices.Equal(got[1].UserIDs, []protocol.UserID{ben}) {
		t.Errorf("reactions = %v", got)
	}
}
