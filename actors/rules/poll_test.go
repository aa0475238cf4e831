package rules_test

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func TestNewPoll(t *testing.T) {
	t.Parallel()
	longest := strings.Repeat("é", protocol.MaxPollAnswer)
	for _, c := range []struct {
		name, question string
		answer         protocol.PollAnswer
		want           string // the text for clients without polls; empty: the poll is refused
	}{
		{"spaces and line breaks", " Lunch\n today? ", protocol.PollAnswer{Text: " Pizza ", Emoji: "🍕"}, "Poll: Lunch today?\n• 🍕 Pizza"},
		{"custom emoji", "Lunch?", protocol.PollAnswer{Text: "Pizza", Emoji: "custom:1"}, "Poll: Lunch?\n• Pizza"},
		{"longest answer", "Lunch?", protocol.PollAnswer{Text: longest}, "Poll: Lunch?\n• " + longest},
		{"answer too long", "Lunch?", protocol.PollAnswer{Text: longest + "e"}, ""},
		{"endless variation selectors", "Lunch?", protocol.PollAnswer{Text: "a" + strings.Repeat("\uFE0F", 1000)}, ""},
		{"only an emoji", "Lunch?", protocol.PollAnswer{Emoji: "🍕"}, ""},
		{"invisible question", "\u200b", protocol.PollAnswer{Text: "Pizza"}, ""},
		{"invalid UTF-8", "Lunch?", protocol.PollAnswer{Text: "a\xff"}, ""},
	} {
		poll, err := rules.NewPoll(protocol.CreatePoll{Question: c.question, Answers: []protocol.PollAnswer{c.answer}}, 1000)
		if (err != nil) != (c.want == "") {
			t.Errorf("%s: %v", c.name, err)
		}
		if err != nil {
			continue
		}
		got := joined(rules.AddFallback(protocol.MessageID{1}, nil, &protocol.MessageExtra{Poll: poll}))
		if got != c.want || poll.EndsAt != 1000+24*60*60*1000 {
			t.Errorf("%s: %q until %d, want %q for a day", c.name, got, poll.EndsAt, c.want)
		}
	}
}

func TestPollAnswersMustDiffer(t *testing.T) {
	t.Parallel()
	if _, err := rules.NewPoll(protocol.CreatePoll{Question: "Lunch?", Answers: []protocol.PollAnswer{{Text: "Soup"}, {Text: " Soup"}}}, 0); err == nil {
		t.Error("a poll has the same answer twice")
	}
}
