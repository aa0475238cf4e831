package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/rules/automod"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// storeAnswersTimer stores how many members have answered a newcomer.
type storeAnswersTimer struct{ newcomer protocol.UserID }

// levelOf returns how well the community knows a user. Bots, webhooks and imported members were never newcomers.
func (s *State) levelOf(user protocol.UserID, now protocol.Instant) int {
	n, isNew := s.newcomers[user]
	if !isNew || n.Released {
		return automod.EstablishedLevel
	}
	if m := s.callerAsMember(protocol.Caller{UserID: user}); rules.ExemptFromHolds(m) || rules.Moderates(m.RoleActions) {
		return automod.EstablishedLevel
	}
	return automod.Level(n.JoinedAt, n.Answers, now)
}

func (s *State) admit(m *protocol.MessageSeen, now protocol.Instant) protocol.Repeats {
	return s.allowances.Admit(m, &s.autoMod.repeats, s.levelOf(m.Author, now), s.newcomers[m.Author].JoinedAt, now)
}

// messageSeen counts a message. Its author may be waiting for the reply.
func (s *State) messageSeen(t turn.Turn, m *protocol.MessageSeen) (turn.Outcome, error) {
	count := s.admit(m, t.Now)
	out := turn.Outcome{Reply: &count, Timers: s.recordNewcomerMessage(m, t.Now)}
	if len(m.Answers) == 0 || count.Wait.Millis > 0 || s.levelOf(m.Author, t.Now) < automod.EstablishedLevel {
		return out, nil
	}
	for _, user := range m.Answers {
		if s.levelOf(user, t.Now) < automod.EstablishedLevel && s.allowances.AddAnswer(user, m.Author, t.Now) {
			n := s.newcomers[user]
			n.Answers++
			s.newcomers[user] = n
			out.Timers = append(out.Timers, turn.Timer{Msg: &storeAnswersTimer{user}})
		}
	}
	return out, nil
}

// storeAnswers doesn't try again, because the next answer repairs the number.
func (s *State) storeAnswers(_ turn.Turn, timer *storeAnswersTimer) (turn.Outcome, error) {
	answers := s.newcomers[timer.newcomer].Answers
	store := func(ctx context.Context) error { return s.db.StoreAnswers(ctx, s.id, timer.newcomer, answers) }
	return turn.Await(store, turn.ReplyWith(nil))
}
