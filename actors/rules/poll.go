package rules

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// NewPoll checks the answers of a request, whose other fields the edge has checked, and returns its poll.
func NewPoll(req protocol.CreatePoll, now protocol.Instant) (*protocol.Poll, error) {
	const hour = protocol.Instant(60 * 60 * 1000)
	question, err := pollText("question", req.Question, protocol.MaxPollQuestion)
	if err != nil {
		return nil, err
	}
	poll := &protocol.Poll{
		Question: question, Multiple: req.Multiple,
		EndsAt: now + hour*protocol.Instant(protocol.ValueOr(req.DurationHours, protocol.DefaultPollHours)),
	}
	for _, answer := range req.Answers {
		if answer.Text, err = pollText("answers", answer.Text, protocol.MaxPollAnswer); err != nil {
			return nil, err
		}
		if answer.Emoji != "" {
			if answer.Emoji, err = pollText("emoji", answer.Emoji, protocol.MaxPollEmoji); err != nil {
				return nil, err
			}
		}
		if slices.Contains(poll.Answers, answer) {
			return nil, invalid("answers", "arrayUnique", "answers must differ from each other")
		}
		poll.Answers = append(poll.Answers, answer)
	}
	return poll, nil
}

// pollText returns a text in one line, without outer spaces.
func pollText(field, text string, limit int) (string, error) {
	text = strings.Join(strings.Fields(text), " ")
	switch {
	case !Storable(text):
		return "", invalid(field, "isText", field+" must not contain NUL or invalid characters")
	case !names.Visible(text):
		return "", invalid(field, "isNotEmpty", field+" must have a character that can be seen")
	case protocol.CountCharacters(text) > limit:
		return "", invalid(field, "maxLength", fmt.Sprintf("%s must not be longer than %d characters", field, limit))
	}
	return text, nil
}

// CheckAnswers returns an error unless a voter may choose the answers with these indexes.
func CheckAnswers(poll *protocol.Poll, indexes []int) error {
	if len(indexes) > 1 && !poll.Multiple {
		return invalid("answers", "arrayMaxSize", "This poll allows only one answer")
	}
	for _, i := range indexes {
		if i < 0 || i >= len(poll.Answers) {
			return invalid("answers", "isIn", fmt.Sprintf("The answers of this poll have the indexes 0 to %d", len(poll.Answers)-1))
		}
	}
	return nil
}

// describePoll returns the text of a poll for searches, and for clients that don't know polls.
func describePoll(poll *protocol.Poll) string {
	lines := []string{"Poll: " + poll.Question}
	for _, answer := range poll.Answers {
		lines = append(lines, describeAnswer(answer))
	}
	return strings.Join(lines, "\n")
}

func describeEndedPoll(ended *protocol.EndedPoll) string {
	lines := []string{"Poll ended: " + ended.Poll.Question}
	for i, answer := range ended.Poll.Answers {
		votes := fmt.Sprintf("%d votes", ended.Results.Counts[i])
		if ended.Results.Counts[i] == 1 {
			votes = "1 vote"
		}
		lines = append(lines, describeAnswer(answer)+": "+votes)
	}
	return strings.Join(lines, "\n")
}

func describeAnswer(answer protocol.PollAnswer) string {
	if ReactionText(answer.Emoji) == "" {
		return "• " + answer.Text
	}
	return "• " + answer.Emoji + " " + answer.Text
}
