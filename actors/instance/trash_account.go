package instance

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Restoring or purging an account only stores that decision. settleTrash carries it out in steps, and findDeletions resumes
// them after a crash.

// trashRetryDelay is the time between two steps if the first one had to wait, for example for a deletion that is still running.
const trashRetryDelay = 2 * time.Second

// continueTrash is the message of a timer. It has no effect if another step has run since it was set.
type continueTrash struct{ afterStep int }

func (s *State) restoreUser(t turn.Turn, req protocol.RestoreUser) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.RestoreAccount(ctx, t.Lease, req)
	}, s.settleTrash(&protocol.Success{Success: true}))
}

func (s *State) purgeUser(t turn.Turn, req protocol.PurgeUser) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.PurgeAccount(ctx, t.Lease, req)
	}, s.settleTrash(&protocol.Success{Success: true}))
}

func (s *State) continueTrash(t turn.Turn, m *continueTrash) (turn.Outcome, error) {
	if m.afterStep != s.trashSteps {
		return turn.Outcome{}, nil
	}
	return s.settleTrash(noReply)(t)
}

func (s *State) settleTrash(reply any) turn.Continuation {
	return func(turn.Turn) (turn.Outcome, error) {
		return turn.AwaitResult(func(ctx context.Context) (persistence.TrashStep, error) {
			return s.db.SettleTrashedAccounts(ctx, s.stepDuration/2) // registrations wait for the step
		}, func(_ turn.Turn, step persistence.TrashStep) (turn.Outcome, error) {
			if len(step.Returned) == 0 {
				return s.finishTrashStep(step.HasMore, nil, turn.Outcome{Reply: reply})
			}
			return s.publishReturned(step, reply), nil
		})
	}
}

// publishReturned makes the actors that know the accounts as deleted read them again. The actors of users come first, because
// communities ask them about new members.
func (s *State) publishReturned(step persistence.TrashStep, reply any) turn.Outcome {
	reload := &protocol.AccountRestored{}
	final := turn.Outcome{Reply: reply, InvalidatePages: true}
	var users, places []turn.Ask
	var complete []protocol.UserID
	for _, a := range step.Returned {
		users = append(users, turn.Ask{Kind: protocol.KindUser, ID: a.User.String(), Msg: reload})
		places = append(places, reloadMembers(a.Communities, a.User)...)
		var topics []protocol.Topic
		for _, c := range a.Communities {
			topics = append(topics, protocol.CommunityTopic(c))
		}
		for _, g := range a.Groups {
			places = append(places, turn.Ask{Kind: protocol.KindDM, ID: g.String(), Msg: reload})
			topics = append(topics, protocol.GroupTopic(g))
		}
		if len(topics) > 0 {
			final.Events = append(final.Events, protocol.EventUserRestored.With(protocol.UserDeleted{UserID: a.User}).To(topics...))
		}
		final.InvalidateAccounts = append(final.InvalidateAccounts, a.User)
		if a.IsComplete {
			complete = append(complete, a.User)
		}
	}
	out := askAll(users, func(usersConfirmed bool) (turn.Outcome, error) {
		finish := func(placesConfirmed bool) (turn.Outcome, error) {
			if !usersConfirmed || !placesConfirmed {
				return s.finishTrashStep(false, nil, final)
			}
			return s.finishTrashStep(step.HasMore, complete, final)
		}
		if len(places) == 0 {
			return finish(true)
		}
		return askAll(places, finish), nil
	})
	if len(complete) > 0 { // any conversation may have their messages
		out.Messages = []turn.Message{{Kind: protocol.KindChannel, Msg: reload}, {Kind: protocol.KindDM, Msg: reload}}
	}
	return out
}

func askAll(asks []turn.Ask, next func(isConfirmed bool) (turn.Outcome, error)) turn.Outcome {
	return turn.Outcome{Asks: asks, OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
		return next(!slices.ContainsFunc(answers, func(a turn.Answer) bool { return a.Err != nil }))
	}}
}

// finishTrashStep takes the complete accounts out of the trash, and sets the timer for the next step if one is needed.
func (s *State) finishTrashStep(continuesAtOnce bool, complete []protocol.UserID, final turn.Outcome) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (bool, error) {
		errForget := s.db.ForgetTrashedAccounts(ctx, complete)
		isUnsettled, err := s.db.HasUnsettledAccounts(ctx)
		return isUnsettled || errForget != nil || err != nil, nil //nolint:nilerr // the next step tries again
	}, func(_ turn.Turn, needsStep bool) (turn.Outcome, error) {
		s.trashSteps++
		next := turn.Timer{After: trashRetryDelay, Msg: &continueTrash{s.trashSteps}}
		if continuesAtOnce {
			next.After = 0
		}
		if needsStep {
			final.Timers = []turn.Timer{next}
		}
		return final, nil
	})
}
