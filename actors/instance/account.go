package instance

import (
	"context"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// closeReconnectedAfter is how long after a ban or deletion the sockets of the account are closed a second time. A
// client may have connected again after the first time, while an auth cache still had the account.
const closeReconnectedAfter = 2 * time.Second

// closeReconnectedSockets is the message of the timer that fires after closeReconnectedAfter.
type closeReconnectedSockets struct {
	user   protocol.UserID
	reason string // shown to the clients
}

func closeReconnectedLater(user protocol.UserID, reason string) turn.Timer {
	return turn.Timer{After: closeReconnectedAfter, Msg: &closeReconnectedSockets{user, reason}}
}

func (s *State) closeReconnectedSockets(_ turn.Turn, m *closeReconnectedSockets) (turn.Outcome, error) {
	request := &protocol.EndSessions{Reason: m.reason}
	return turn.Outcome{Messages: []turn.Message{{Kind: protocol.KindUser, ID: m.user.String(), Msg: request}}}, nil
}

// closeSockets returns an Outcome that sends closeRequest to the user's actor, which closes all sockets of the user. Then
// all nodes close them again as they drop the account from their auth caches: the user's actor may be cut off, or its
// answer may have taken long enough for a client to reconnect. The rest of next follows.
func closeSockets(user protocol.UserID, closeRequest any, reason string, next turn.Outcome) turn.Outcome {
	next.InvalidateAccounts = []protocol.UserID{user}
	next.CloseSockets = append(next.CloseSockets, protocol.CloseSockets{User: user, Reason: reason})
	sockets := turn.Ask{Kind: protocol.KindUser, ID: user.String(), Msg: closeRequest}
	calls := turn.Ask{Kind: protocol.KindUser, ID: user.String(), Msg: &protocol.LeaveCalls{OnlyOfEndedLogins: true}}
	return turn.Outcome{
		Timers: []turn.Timer{{Msg: &protocol.AccountChanged{User: user}}}, // so that a slow call doesn't keep tokens valid
		Asks:   []turn.Ask{sockets, calls},
		OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
			next.Unconfirmed = answers[1].Err != nil // the user may still be in a call
			return next, nil
		},
	}
}

// endLogins is closeSockets for an account that can log in again.
func endLogins(user protocol.UserID, reason string, reply any) turn.Outcome {
	return closeSockets(user, &protocol.EndSessions{Reason: reason}, reason, turn.Outcome{Reply: reply})
}

// lockOut is closeSockets for an account that was banned or closed. It also disconnects the user's bots, which package auth
// refuses as soon as it refuses their owner.
func lockOut(user protocol.UserID, bots []protocol.UserID, closeRequest any, reason string, reply any) turn.Outcome {
	next := turn.Outcome{Reply: reply, Timers: []turn.Timer{closeReconnectedLater(user, reason)}}
	for _, bot := range bots {
		next.CloseSockets = append(next.CloseSockets, protocol.CloseSockets{User: bot, Reason: reason})
		next.Timers = append(next.Timers, closeReconnectedLater(bot, reason))
	}
	return closeSockets(user, closeRequest, reason, next)
}

// setUserRole makes a user an instance owner, or an ordinary user again. When the caller gets the reply, all nodes use
// the new role, and so do the user's communities.
func (s *State) setUserRole(t turn.Turn, req protocol.SetUserRole) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (protocol.AdminUser, error) {
		return s.db.SetUserRole(ctx, t.Lease, t.Caller.UserID, req.ID, req.Role)
	}, func(_ turn.Turn, u protocol.AdminUser) (turn.Outcome, error) {
		reload := turn.Ask{Kind: protocol.KindUser, ID: u.ID.String(), Msg: &protocol.ProfileChanged{}}
		out := turn.ConfirmThen([]turn.Ask{reload}, turn.Outcome{Reply: &u, InvalidateAccounts: []protocol.UserID{u.ID}})
		out.Timers = []turn.Timer{{Msg: &protocol.AccountChanged{User: u.ID}}} // in case the confirmation fails
		return out, nil
	})
}

func (s *State) invalidateAccount(_ turn.Turn, m *protocol.AccountChanged) (turn.Outcome, error) {
	return turn.Outcome{InvalidateAccounts: []protocol.UserID{m.User}}, nil
}

// revokeSessions ends all logins of a user and closes the user's sockets, before the caller gets the reply.
func (s *State) revokeSessions(t turn.Turn, req protocol.RevokeUserSessions) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (int, error) {
		if _, err := s.db.AccountState(ctx, req.ID, t.Now); err != nil { // fails for an unknown user
			return 0, err
		}
		return s.db.EndOtherSessions(ctx, req.ID, protocol.SessionID{}, t.Now) // zero id: no session is kept
	}, func(_ turn.Turn, ended int) (turn.Outcome, error) {
		reply := &protocol.RevokedSessions{Message: "Sessions revoked successfully", RevokedCount: ended}
		return endLogins(req.ID, protocol.EndRevoked, reply), nil
	})
}

// endedSessionWindow is how far back closeEndedSessions looks for ended logins. That handler may run minutes after a node
// has failed, because the cluster must first detect the failure, and Postgres may be unavailable.
const endedSessionWindow = protocol.Instant(10 * time.Minute / time.Millisecond)

// closeEndedSessions runs when a node has failed. That node may have stored the end of a login, but not notified the
// nodes with sockets of this login. So closeEndedSessions closes the sockets of all logins that have ended recently.
func (s *State) closeEndedSessions(t turn.Turn, _ *protocol.NodeLost) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) ([]persistence.EndedSessions, error) {
		return s.db.SessionsEndedSince(ctx, t.Now-endedSessionWindow)
	}, func(_ turn.Turn, ended []persistence.EndedSessions) (turn.Outcome, error) {
		var out turn.Outcome
		for _, e := range ended {
			m := &protocol.EndSessions{Only: e.Sessions, Reason: protocol.EndRevoked}
			if len(e.Sessions) == 0 { // the account is banned; with an empty list, m ends all logins
				m.Reason = protocol.EndAccountBanned
			}
			out.Messages = append(out.Messages, turn.Message{Kind: protocol.KindUser, ID: e.User.String(), Msg: m})
		}
		return out, nil
	})
}

// resetPassword sets a new password through a reset link. Before it replies, it ends all logins of the account and closes
// its sockets. It also stores the caller's network, from which the user may then log in even after many failed attempts.
func (s *State) resetPassword(t turn.Turn, req protocol.ResetPassword) (turn.Outcome, error) {
	change := persistence.PasswordChange{NewHash: req.Hash, At: t.Now, Network: t.Caller.Network()}
	return turn.AwaitResult(func(ctx context.Context) (protocol.UserID, error) {
		return s.db.ResetPassword(ctx, t.Lease, req.TokenHash, change)
	}, func(_ turn.Turn, user protocol.UserID) (turn.Outcome, error) {
		return endLogins(user, protocol.EndPasswordReset, &protocol.Success{Success: true}), nil
	})
}

func (s *State) registerUser(t turn.Turn, req protocol.RegisterUser) (turn.Outcome, error) {
	return s.createAccount(t, persistence.NewUser{
		ID: req.ID, Username: strings.ToLower(req.Username), Email: nilIfEmpty(req.Email), PasswordHash: req.Hash, InviteCode: req.Code,
		Network: t.Caller.Network(),
	})
}

// createAccount creates an account, and makes the user a member of the communities of the invite, with the role Member.
// It notifies these communities before the caller gets the reply.
func (s *State) createAccount(t turn.Turn, newUser persistence.NewUser) (turn.Outcome, error) {
	newUser.At = t.Now
	newUser.MemberRole = rules.MemberRole(t.Now) // created in communities that lack the role
	return turn.AwaitResult(func(ctx context.Context) (persistence.Registered, error) {
		return s.db.RegisterUser(ctx, t.Lease, newUser)
	}, func(_ turn.Turn, registered persistence.Registered) (turn.Outcome, error) {
		s.rows.HasUsers = true // s.rows is the actor's copy of what Postgres has
		user := registered.User.ID
		isClaim := user != newUser.ID // the code let the user claim a placeholder, whose account keeps its id
		reload := &protocol.ReloadMember{User: user, Registered: !isClaim}
		var asks []turn.Ask
		for _, c := range registered.Communities { // a community that does not answer loads the membership later
			asks = append(asks, turn.Ask{Kind: protocol.KindCommunity, ID: c.String(), Msg: reload})
		}
		out := turn.AskThen(asks, turn.Outcome{Reply: &registered.User})
		if isClaim {
			out.Messages = []turn.Message{{Kind: protocol.KindUser, ID: user.String(), Msg: &protocol.ProfileChanged{}}}
		}
		return out, nil
	})
}

// createInvite creates an invite to the instance and to the communities in the request. Unless the caller is an instance
// owner, the caller must be a member of these communities.
func (s *State) createInvite(t turn.Turn, req protocol.CreateInvite) (turn.Outcome, error) {
	invite, err := rules.NewInvite(req, t.Caller.UserID, t.Now)
	if err != nil {
		return turn.Outcome{}, err
	}
	invite.ForServer = true
	return turn.AwaitResult(func(ctx context.Context) (protocol.Invite, error) {
		return s.db.CreateInvite(ctx, t.Lease, invite, t.Caller.Owner /* is an instance owner */)
	}, func(_ turn.Turn, invite protocol.Invite) (turn.Outcome, error) {
		s.rows.HasInvites = true
		return turn.Outcome{Reply: &invite, Messages: notifyBotsOf(invite)}, nil
	})
}

// deleteInvite deletes an invite. Users may delete their own invites, and instance owners any invite.
func (s *State) deleteInvite(t turn.Turn, req protocol.DeleteInvite) (turn.Outcome, error) {
	var invite protocol.Invite
	return turn.AwaitResult(func(ctx context.Context) (othersRemain bool, err error) {
		invite, _ = s.db.Invite(ctx, req.Code) // the deletion reports what is wrong
		return s.db.DeleteInvite(ctx, t.Lease, req.Code, t.Caller.UserID, t.Caller.Owner /* is an instance owner */)
	}, func(_ turn.Turn, othersRemain bool) (turn.Outcome, error) {
		s.rows.HasInvites = othersRemain
		return turn.Outcome{Reply: &protocol.None{}, Messages: notifyBotsOf(invite)}, nil
	})
}
