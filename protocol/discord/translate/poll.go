package translate

import (
	"fmt"
	"math"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// sendPoll sends a poll. A poll has no other content here, so the rest of the request becomes a message before it.
func (v *View) sendPoll(c Conversation, req *discord.MessageRequest, files []protocol.FileID) (m protocol.Message, err error) {
	answers := make([]protocol.PollAnswer, len(req.Poll.Answers))
	if len(answers) == 0 || len(answers) > protocol.MaxPollAnswers {
		return m, discord.Invalid("poll.answers", "Must be between 1 and 10 in length.")
	}
	for i, answer := range req.Poll.Answers {
		answers[i].Text = answer.Media.Text
		if answers[i].Emoji, err = v.ReactionOf(orZero(answer.Media.Emoji)); err != nil {
			return m, err
		}
	}
	request := c.Fields()
	request["question"], request["answers"], request["multiple"] = req.Poll.Question.Text, answers, req.Poll.Multiselect
	request["durationHours"] = math.Ceil(protocol.ValueOr(req.Poll.Hours, protocol.DefaultPollHours))
	if c.IsThread() {
		request["parentMessageId"] = c.Parent
	}
	rest := *req
	rest.Poll = nil
	if req.EnforceNonce && req.Nonce != "" {
		request["nonce"], rest.Nonce = req.Nonce, req.Nonce+" text"
	}
	if req.Content.OrZero() != "" || len(req.Embeds.OrZero())+len(req.StickerIDs)+len(files) > 0 {
		if _, err := v.Send(c, &rest, files); err != nil {
			return m, err
		}
	}
	return Do[protocol.Message](v, protocol.PollCreate, request)
}

// pollsOf translates the polls among some messages, with one request for the votes in each channel.
func (v *View) pollsOf(messages []protocol.Message) (map[protocol.MessageID]*discord.Poll, error) {
	wanted := map[protocol.Place][]protocol.MessageID{}
	for i := range messages {
		if m := &messages[i]; extraOf(m).Poll != nil {
			wanted[m.Place()] = append(wanted[m.Place()], m.ID)
		}
	}
	results := map[protocol.MessageID]protocol.PollResults{}
	for in, ids := range wanted {
		for chunk := range slices.Chunk(ids, protocol.MaxPage) {
			request := placeFields(in)
			request["messageIds"] = chunk
			states, err := Do[[]protocol.PollState](v, protocol.PollList, request)
			if err != nil && !IsRefusal(err) {
				return nil, err
			}
			for _, state := range states {
				results[state.MessageID] = state.Results
			}
		}
	}
	polls := map[protocol.MessageID]*discord.Poll{}
	for i := range messages {
		if m := &messages[i]; extraOf(m).Poll != nil {
			poll, err := v.pollOf(m.Extra.Poll, results[m.ID])
			if err != nil {
				return nil, err
			}
			polls[m.ID] = poll
		}
	}
	return polls, nil
}

// pollOf is the same for all bots. It never says that the bot has voted, which on Discord it can't.
func (v *View) pollOf(p *protocol.Poll, results protocol.PollResults) (*discord.Poll, error) {
	poll := &discord.Poll{
		Question: discord.PollMedia{Text: p.Question}, Expiry: discord.Time(protocol.ValueOr(results.EndedAt, p.EndsAt)),
		Multiselect: p.Multiple, LayoutType: discord.PollLayoutDefault, Results: discord.PollResults{Finalized: results.EndedAt != nil},
	}
	for i, answer := range p.Answers {
		media := discord.PollMedia{Text: answer.Text}
		if answer.Emoji != "" {
			emoji, err := v.PartialEmoji(answer.Emoji)
			if err != nil {
				return nil, err
			}
			media.Emoji = &emoji
		}
		poll.Answers = append(poll.Answers, discord.PollAnswer{ID: i + 1, Media: media})
	}
	for i, count := range results.Counts {
		if count > 0 {
			poll.Results.Counts = append(poll.Results.Counts, discord.AnswerCount{ID: i + 1, Count: count})
		}
	}
	return poll, nil
}

// pollResultEmbeds describes the outcome of a poll, which is nil if it was deleted. A tie has no victor.
func pollResultEmbeds(ended *protocol.EndedPoll) []discord.Embed {
	if ended == nil || len(ended.Results.Counts) == 0 {
		return nil
	}
	embed, counts := discord.Embed{Type: "poll_result"}, ended.Results.Counts
	add := func(name string, value any) {
		embed.Fields = append(embed.Fields, discord.EmbedField{Name: name, Value: fmt.Sprint(value)})
	}
	total, most := 0, slices.Max(counts)
	for _, count := range counts {
		total += count
	}
	add("poll_question_text", ended.Poll.Question)
	add("victor_answer_votes", most)
	add("total_votes", total)
	if victor := slices.Index(counts, most); most > 0 && !slices.Contains(counts[victor+1:], most) {
		add("victor_answer_id", victor+1)
		add("victor_answer_text", ended.Poll.Answers[victor].Text)
	}
	return []discord.Embed{embed}
}
