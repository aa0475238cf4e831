package instance

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A conversation is a channel or a direct message group. The traces of an account are the data that refers to it, such
// as mentions, reactions and the author of a message. A clip is a video that a user has recorded in a call.
//
// An account may have so many messages that its deletion takes minutes. So it has steps, and Postgres stores the
// progress. Ada has written 100,000 messages, and an administrator deletes her account:
//
//	deleteAccount        closes the account: nobody can log in to it any more
//	deleteClosedAccount  closes Ada's sockets and calls removeTraces
//	removeTraces         removes her name from messages for 5 s; then the administrator gets the reply
//	continueDeletion     repeats the previous two steps until removeTraces finds no more and deletes the account
//	notifyOfDeletion     notifies Ada's communities and groups, their members, and all conversations in memory
//	finishDeletion       stores that all communities and groups were notified
//
// If the node dies during the deletion, findDeletions finds the unfinished deletion. It runs when the actor starts, and
// then every 10 minutes. If the account still exists, continueDeletion follows, otherwise notifyOfDeletionAgain.
//
// An account can also be deleted with its messages. Then eraseAccount closes it, a job deletes the messages in small
// steps (package job), and messagesErased deletes the account like any other. The messages come first,
// because nobody could find them after the account is deleted.

var errDeleteSelf = protocol.Forbidden(protocol.ReasonTargetIsSelf, "Cannot delete your own account through admin panel")

var noReply any // the reply of steps for which no caller waits

const (
	deletionSearchInterval = 10 * time.Minute // between two runs of findDeletions
	defaultStepDuration    = 5 * time.Second  // how long one step of a deletion or merge may run

	// abandonedAfter is the time without progress, in milliseconds, after which a deletion is started again.
	abandonedAfter = protocol.Instant(2 * time.Minute / time.Millisecond)
)

// Timer messages, for the handlers of the same names.
type (
	findDeletions         struct{}
	continueDeletion      struct{ user protocol.UserID }
	notifyOfDeletionAgain struct{ persistence.DeletedAccount }
)

// deleteUser deletes the account of another user. Deleting one's own account needs the password (deleteOwnAccount).
func (s *State) deleteUser(t turn.Turn, req protocol.DeleteUser) (turn.Outcome, error) {
	if req.ID == t.Caller.UserID {
		return turn.Outcome{}, errDeleteSelf
	}
	return s.deleteAccount(t, req.ID)
}

// deleteOwnAccount deletes the caller's own account. Package service has checked the password.
func (s *State) deleteOwnAccount(t turn.Turn, _ protocol.DeleteOwnAccount) (turn.Outcome, error) {
	return s.closeOwnAccount(t, false /* keeps the messages */)
}

// closeOwnAccount is final, except on probation, when the caller may be a thief who has reset the password.
func (s *State) closeOwnAccount(t turn.Turn, erases bool) (turn.Outcome, error) {
	user := t.Caller.UserID
	return turn.AwaitResult(func(ctx context.Context) (bool, error) {
		if isOnProbation, err := s.db.IsOnProbation(ctx, t.Caller); !isOnProbation {
			return false, err
		}
		return s.db.MustDelayErasure(ctx, t.Caller, user, t.Now)
	}, func(_ turn.Turn, mustDelay bool) (turn.Outcome, error) {
		switch {
		case mustDelay:
			return s.beginDeletion(t, persistence.AccountDeletion{User: user, By: user, At: t.Now, UsesTrash: true, ErasesLater: erases})
		case erases:
			return s.eraseAccount(t, user)
		}
		return s.deleteAccount(t, user)
	})
}

func (s *State) deleteAccount(t turn.Turn, user protocol.UserID) (turn.Outcome, error) {
	by := t.Caller.UserID
	return s.beginDeletion(t, persistence.AccountDeletion{User: user, By: by, At: t.Now, UsesTrash: by != user})
}

func (s *State) beginDeletion(t turn.Turn, d persistence.AccountDeletion) (turn.Outcome, error) {
	return s.closeAccount(t, d, s.db.BeginAccountDeletion, func(t turn.Turn, bots []protocol.UserID) (turn.Outcome, error) {
		out := s.deleteClosedAccount(t, d.User, &protocol.Success{Success: true})
		for _, bot := range bots {
			out.Timers = append(out.Timers, turn.Timer{Msg: &continueDeletion{bot}})
			out.CloseSockets = append(out.CloseSockets, socketsOfDeleted(bot)...)
		}
		return out, nil
	})
}

// socketsOfDeleted doesn't rely on the user's actor, whose node may be cut off.
func socketsOfDeleted(user protocol.UserID) []protocol.CloseSockets {
	return []protocol.CloseSockets{{User: user, Reason: protocol.EndAccountDeleted}}
}

// closeAccount checks that the caller may delete the account, calls begin to end all its logins, and continues with
// next. The account's bots are closed and deleted in the same way, so next gets those whose deletion is new.
func (s *State) closeAccount(
	t turn.Turn, deletion persistence.AccountDeletion,
	begin func(context.Context, persistence.Lease, persistence.AccountDeletion) error,
	next func(t turn.Turn, bots []protocol.UserID) (turn.Outcome, error),
) (turn.Outcome, error) {
	user := deletion.User
	return turn.AwaitResult(func(ctx context.Context) (ids []protocol.UserID, err error) {
		if err := s.checkMayChangeAccount(ctx, t.Caller, user, errDeleteOwner); err != nil {
			return nil, err
		}
		bots, err := s.db.BotsOf(ctx, user)
		if err != nil {
			return nil, err
		}
		for _, bot := range bots {
			ids = append(ids, bot.User.ID)
		}
		return ids, begin(ctx, t.Lease, deletion)
	}, next)
}

// deleteClosedAccount closes the sockets of a closed account, and starts to remove its traces. reply is for the caller.
func (s *State) deleteClosedAccount(t turn.Turn, user protocol.UserID, reply any) turn.Outcome {
	s.progressAt[user] = t.Now // records progress, so that findDeletions does not start this deletion a second time
	return turn.Outcome{
		Asks: []turn.Ask{{Kind: protocol.KindUser, ID: user.String(), Msg: &protocol.AccountDeleted{Reason: protocol.EndAccountDeleted}}},
		OnAnswers: func(t turn.Turn, _ []turn.Answer) (turn.Outcome, error) { // even if the actor has not answered
			return s.removeTraces(t, user, reply)
		},
	}
}

// eraseUser deletes another user's account with its messages. Only instance owners may, as it includes private messages.
func (s *State) eraseUser(t turn.Turn, req protocol.EraseUser) (turn.Outcome, error) {
	switch {
	case !t.Caller.Owner:
		return turn.Outcome{}, protocol.Forbidden(protocol.ReasonOwnerRequired, "Only an instance owner can delete the messages of an account")
	case req.ID == t.Caller.UserID:
		return turn.Outcome{}, errDeleteSelf
	}
	return turn.AwaitResult(func(ctx context.Context) (bool, error) {
		return s.db.MustDelayErasure(ctx, t.Caller, req.ID, t.Now)
	}, func(_ turn.Turn, mustDelay bool) (turn.Outcome, error) {
		if !mustDelay {
			return s.eraseAccount(t, req.ID)
		}
		return s.beginDeletion(t, persistence.AccountDeletion{
			User: req.ID, By: t.Caller.UserID, At: t.Now, UsesTrash: true, ErasesLater: true,
		})
	})
}

// eraseOwnAccount deletes the caller's own account with its messages. Package service has checked the password.
func (s *State) eraseOwnAccount(t turn.Turn, _ protocol.EraseOwnAccount) (turn.Outcome, error) {
	return s.closeOwnAccount(t, true /* erases the messages */)
}

// eraseAccount closes an account and its sockets, and stores that a job must delete its messages. A timer closes the
// sockets again (closeReconnectedLater), because a client can reconnect while an auth cache still has the account.
func (s *State) eraseAccount(t turn.Turn, user protocol.UserID) (turn.Outcome, error) {
	d := persistence.AccountDeletion{User: user, By: t.Caller.UserID, At: t.Now}
	return s.closeAccount(t, d, s.db.BeginAccountErasure, func(_ turn.Turn, bots []protocol.UserID) (turn.Outcome, error) {
		toUserActor, reply := &protocol.AccountDeleted{Reason: protocol.EndAccountDeleted}, &protocol.Success{Success: true}
		return lockOut(user, bots, toUserActor, protocol.EndAccountDeleted, reply), nil
	})
}

// messagesErased deletes an account after the job has deleted all its messages.
func (s *State) messagesErased(t turn.Turn, m *protocol.MessagesErased) (turn.Outcome, error) {
	return s.deleteClosedAccount(t, m.User, noReply), nil
}

// removeTraces removes the account from messages, reactions and so on, for at most s.stepDuration. If no traces remain,
// it deletes the account and calls notifyOfDeletion. Otherwise it replies, and a timer runs continueDeletion at once.
func (s *State) removeTraces(t turn.Turn, user protocol.UserID, reply any) (turn.Outcome, error) {
	var clips []persistence.ShownClip
	var memberOf persistence.FormerMemberships
	return turn.AwaitResult(func(ctx context.Context) (more bool, err error) {
		if more, err = s.db.DetachDeletedUser(ctx, user, s.stepDuration); more || err != nil {
			return more, err
		}
		if clips, err = s.db.MessagesWithClips(ctx, user); err != nil { // read now: after DeleteUserRow they cannot be found
			return false, err
		}
		memberOf, err = s.db.DeleteUserRow(ctx, t.Lease, user, t.Now)
		return false, err
	}, func(_ turn.Turn, more bool) (turn.Outcome, error) {
		if !more {
			return s.notifyOfDeletion(user, memberOf, clips, reply)
		}
		return turn.Outcome{
			Reply: reply, InvalidateAccounts: []protocol.UserID{user}, Timers: []turn.Timer{{Msg: &continueDeletion{user}}},
			CloseSockets: socketsOfDeleted(user),
		}, nil
	})
}

func (s *State) continueDeletion(_ turn.Turn, m *continueDeletion) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (bool, error) {
		return s.db.IsOpenAccount(ctx, m.user)
	}, func(t turn.Turn, isRestored bool) (turn.Outcome, error) {
		if isRestored { // a second run of the deletion has finished it earlier
			return turn.Outcome{}, nil
		}
		return s.deleteClosedAccount(t, m.user, noReply), nil
	})
}

// notifyOfDeletion notifies the actors that may still have a deleted account in memory. The communities and groups in
// memberOf must acknowledge; otherwise findDeletions retries later. All other conversations get a message without an
// acknowledgement. If that message is lost, the conversation shows the account until it is loaded again.
func (s *State) notifyOfDeletion(user protocol.UserID, memberOf persistence.FormerMemberships, clips []persistence.ShownClip, reply any) (turn.Outcome, error) {
	final := turn.Outcome{
		Reply: reply, InvalidateAccounts: []protocol.UserID{user}, CloseSockets: socketsOfDeleted(user),
		InvalidatePages: true, // cached pages of messages may show the account
		Timers:          []turn.Timer{closeReconnectedLater(user, protocol.EndAccountDeleted)},
	}
	for _, kind := range []protocol.Kind{protocol.KindChannel, protocol.KindDM} {
		// A message without an ID goes to all actors of this kind that are in memory.
		final.Messages = append(final.Messages, turn.Message{Kind: kind, Msg: &protocol.AuthorDeleted{User: user, SentToAll: true}})
	}
	for _, c := range clips { // remove the user's clips from the messages that show them
		deleted := &protocol.FilesDeleted{Files: []protocol.FileID{c.File}, Messages: []protocol.MessageID{c.Message.ID}}
		final.Messages = append(final.Messages, turn.Message{Kind: c.Message.Place.Kind(), ID: c.Message.Place.ID().String(), Msg: deleted})
	}
	var asks []turn.Ask
	var topics []protocol.Topic
	for _, c := range memberOf.Communities {
		reload := &protocol.ReloadMember{User: user, AccountDeleted: true}
		asks = append(asks, turn.Ask{Kind: protocol.KindCommunity, ID: c.String(), Msg: reload})
		topics = append(topics, protocol.CommunityTopic(c))
	}
	for _, g := range memberOf.Groups {
		asks = append(asks, turn.Ask{Kind: protocol.KindDM, ID: g.String(), Msg: &protocol.AuthorDeleted{User: user}})
		topics = append(topics, protocol.GroupTopic(g))
	}
	if len(asks) == 0 {
		return s.finishDeletion(user, final)
	}
	final.Events = []protocol.Event{protocol.EventUserDeleted.With(protocol.UserDeleted{UserID: user}).To(topics...)}
	return turn.Outcome{Asks: asks, OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
		if slices.ContainsFunc(answers, func(a turn.Answer) bool { return a.Err != nil }) {
			return final, nil // the deletion stays unfinished
		}
		return s.finishDeletion(user, final)
	}}, nil
}

// finishDeletion stores that all communities and groups have acknowledged a deletion. Then it returns final.
func (s *State) finishDeletion(user protocol.UserID, final turn.Outcome) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		_ = s.db.RecordPublishedAccountDeletion(ctx, user) // after an error findDeletions repeats the notifications
		return nil
	}, func(turn.Turn) (turn.Outcome, error) {
		delete(s.progressAt, user)
		return final, nil
	})
}

// findDeletions restarts the unfinished deletions and merges (placeholder.go) that have made no progress for abandonedAfter.
func (s *State) findDeletions(_ turn.Turn, timer *findDeletions) (turn.Outcome, error) {
	return turn.Outcome{Task: func(ctx context.Context) (turn.Continuation, error) {
		closed, _ := s.db.LeavingAccounts(ctx)              // closed but not yet deleted. Errors are ignored: the search repeats
		deleted, _ := s.db.UnpublishedAccountDeletions(ctx) // accounts whose communities and groups were not all notified
		merges, _ := s.db.UnfinishedMerges(ctx)
		isUnsettled, _ := s.db.HasUnsettledAccounts(ctx)
		return func(t turn.Turn) (turn.Outcome, error) {
			timers := []turn.Timer{{After: deletionSearchInterval, Msg: timer}}
			restartIfAbandoned := func(user protocol.UserID, msg any) {
				if progressAt, isKnown := s.progressAt[user]; !isKnown || t.Now-progressAt >= abandonedAfter {
					timers = append(timers, turn.Timer{Msg: msg})
				}
			}
			for _, u := range closed {
				restartIfAbandoned(u, &continueDeletion{u})
			}
			for _, u := range deleted {
				restartIfAbandoned(u.User, &notifyOfDeletionAgain{u})
			}
			for _, m := range merges {
				restartIfAbandoned(m.Placeholder, &continueMerge{m})
			}
			if isUnsettled {
				timers = append(timers, turn.Timer{Msg: &continueTrash{s.trashSteps}})
			}
			return turn.Outcome{Timers: timers}, nil
		}, nil
	}}, nil
}

func (s *State) notifyOfDeletionAgain(t turn.Turn, m *notifyOfDeletionAgain) (turn.Outcome, error) {
	s.progressAt[m.User] = t.Now
	return s.notifyOfDeletion(m.User, m.FormerMemberships, nil /* clips: unknown after the deletion */, noReply)
}
