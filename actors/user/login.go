package user

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// changePassword stores a new password and ends all logins. It replies once all nodes refuse the old tokens. It does
// not close the sockets of the caller's own login: they stay open until package login has issued new tokens. If they
// closed earlier, their clients would reconnect at once with the old tokens.
func (s *State) changePassword(t turn.Turn, req protocol.ChangePassword) (turn.Outcome, error) {
	if s.noAccount {
		return turn.Outcome{}, errNoUser
	}
	ownSession := t.Caller.Session
	change := persistence.PasswordChange{User: s.id, OldHash: req.VerifiedHash, NewHash: req.Hash, At: t.Now}
	return turn.AwaitResult(func(ctx context.Context) (bool, error) {
		return s.db.ChangePassword(ctx, change)
	}, func(later turn.Turn, changed bool) (turn.Outcome, error) {
		if !changed { // the password was changed by another request after package service verified it
			return turn.Outcome{}, protocol.Forbidden(protocol.ReasonPasswordIncorrect, "Current password is incorrect")
		}
		otherLogins := protocol.Logins{Except: ownSession}
		out, err := s.endSessions(later, &protocol.EndSessions{Logins: otherLogins, Reason: protocol.EndPasswordChanged})
		out.Reply = &protocol.Tokens{}                   // empty: package login replaces them by new ones
		out.InvalidateAccounts = []protocol.UserID{s.id} // every node drops the account from its cache
		return out, err
	})
}

// endSessions makes all nodes close the sockets of logins that have ended. Clients show the reason. The user leaves the
// calls that were joined with these logins.
func (s *State) endSessions(t turn.Turn, m *protocol.EndSessions) (turn.Outcome, error) {
	if m.HasNewLogin { // the client will reconnect: treat this as a broken connection, so the user stays online for now
		s.connectionLostAt = t.Now
	}
	s.markClosing(m.Logins)
	out := turn.Outcome{
		CloseSockets: []protocol.CloseSockets{{User: s.id, Logins: m.Logins, Reason: m.Reason, HasNewLogin: m.HasNewLogin}},
		Timers:       s.goOfflineIfNoClient(t),
	}
	otherLoginsRemain := len(m.Logins.Only) > 0 || !m.Logins.Except.IsZero()
	return thenLeaveCalls(t, out, &protocol.LeaveCalls{OnlyOfEndedLogins: otherLoginsRemain}), nil
}

// markClosing marks the sockets of the given logins. These sockets no longer count as connected and cannot register again.
func (s *State) markClosing(logins protocol.Logins) {
	for i := range s.sockets {
		if sock := &s.sockets[i]; logins.Has(sock.Session) {
			sock.closing = true
		}
	}
}

// closeDeletedAccount closes the sockets of a deleted account. Before it replies, it publishes that the user is
// offline: after the reply the communities remove the member.
func (s *State) closeDeletedAccount(t turn.Turn, m *protocol.AccountDeleted) (turn.Outcome, error) {
	s.noAccount = true
	s.markClosing(protocol.Logins{}) // zero: all logins
	s.online, s.gracePeriodEnd = false, 0
	out, err := s.publishPresence(t, nil /* unused timer message */)
	out.CloseSockets = []protocol.CloseSockets{{User: s.id, Reason: m.Reason}}
	return thenLeaveCalls(t, out, &protocol.LeaveCalls{}), err // leaves all calls
}

func (s *State) reloadRestoredAccount(turn.Turn, *protocol.AccountRestored) (turn.Outcome, error) {
	return turn.Outcome{Stop: s.noAccount}, nil
}

// leaveCalls removes the user from all calls. With OnlyOfEndedLogins, the user leaves only the calls that were joined
// with a login that has ended. The actors of the calls find out which calls these are, and the reply waits for them.
func (s *State) leaveCalls(_ turn.Turn, m *protocol.LeaveCalls) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.AnyID, error) {
		return s.db.CallsOf(ctx, s.id)
	}, func(_ turn.Turn, calls []protocol.AnyID) (turn.Outcome, error) {
		var out turn.Outcome
		if m.OnlyOfEndedLogins {
			return turn.CheckCalls(out, calls...), nil
		}
		for _, call := range calls {
			msg := &protocol.RemoveFromCall{User: s.id}
			out.Messages = append(out.Messages, turn.Message{Kind: protocol.KindVoiceRoom, ID: call.String(), Msg: msg})
		}
		return out, nil
	})
}

// thenLeaveCalls adds a message to out that makes this actor run leaveCalls in a later turn. Running leaveCalls directly
// would return a Task, which cannot be combined with the other effects of out.
func thenLeaveCalls(t turn.Turn, out turn.Outcome, leave *protocol.LeaveCalls) turn.Outcome {
	out.Messages = append(out.Messages, turn.Message{Kind: t.Self.Kind, ID: t.Self.ID, Msg: leave})
	return out
}
