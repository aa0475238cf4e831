package login

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/protocol"
)

// listSessions lists the caller's sessions and marks the current one.
func (s *Service) listSessions(ctx context.Context, r *Request) (*Reply, error) {
	rows, err := s.cfg.DB.Sessions(ctx, r.Caller.UserID, protocol.InstantOf(s.cfg.Now()))
	if err != nil {
		return nil, err
	}
	current, err := s.currentSession(ctx, r)
	if err != nil {
		return nil, err
	}
	list := make([]protocol.Session, len(rows))
	for i, row := range rows {
		list[i] = row.Session
		list[i].IsCurrent = row.SessionID == current
	}
	return &Reply{Body: list}, nil
}

// currentSession returns the session of the refresh token that the client sent. A browser may send several in its
// cookies; then the first valid one counts. Without a valid one, it returns the session of the access token.
func (s *Service) currentSession(ctx context.Context, r *Request) (protocol.SessionID, error) {
	presented, err := s.sessionsOfRefreshTokens(ctx, r, r.Caller.UserID)
	switch {
	case err != nil:
		return protocol.SessionID{}, err
	case len(presented) > 0:
		return presented[0], nil
	}
	return r.Caller.Session, nil
}

// revokeSession ends one session of the caller. Despite its name, the parameter sessionId is the id of the session's
// refresh token.
func (s *Service) revokeSession(ctx context.Context, r *Request) (*Reply, error) {
	tokenID, err := protocol.ParseID[protocol.AnyID](r.Input.Path["sessionId"])
	if err != nil {
		return nil, protocol.ErrBadPathUUID
	}
	user, now := r.Caller.UserID, protocol.InstantOf(s.cfg.Now())
	session, err := s.cfg.DB.SessionByTokenID(ctx, user, tokenID, now)
	switch {
	case isNotFound(err):
		return nil, errNoSession
	case err != nil:
		return nil, err
	}
	current, err := s.currentSession(ctx, r)
	if err != nil {
		return nil, err
	}
	// A new login in a browser replaces the browser's earlier session, but the access tokens of that session still work.
	// So EndSession also ends the sessions that the chosen one has replaced. It spares those that this request uses.
	keep := []protocol.SessionID{current, r.Caller.Session} // of this request's refresh token and access token
	ended, err := s.cfg.DB.EndSession(ctx, user, session, keep, now)
	if err != nil {
		return nil, err
	}
	// Make all nodes reject the access tokens of the ended sessions, and close their sockets.
	if err := s.confirmSessionEnd(ctx, r, user, sessionEnd(protocol.EndRevoked, ended...)); err != nil {
		return nil, err
	}
	return &Reply{Body: protocol.Text{Message: "Session revoked successfully"}}, nil
}

// revokeOtherSessions ends all sessions of the caller except the current one.
func (s *Service) revokeOtherSessions(ctx context.Context, r *Request) (*Reply, error) {
	current, err := s.currentSession(ctx, r)
	if err != nil {
		return nil, err
	}
	if current.IsZero() { // no token names a session, so it is unknown which one to keep
		if r.Caller.UsesFlags { // such a client would take a 401 for the end of its session
			return nil, protocol.BadRequest(errUnknownSession.Reason, errUnknownSession.Message)
		}
		return nil, errUnknownSession
	}
	user := r.Caller.UserID
	count, err := s.cfg.DB.EndOtherSessions(ctx, user, current, protocol.InstantOf(s.cfg.Now()))
	if err != nil {
		return nil, err
	}
	allButCurrent := protocol.EndSessions{Except: current, Reason: protocol.EndRevoked}
	if err := s.confirmSessionEnd(ctx, r, user, allButCurrent); err != nil {
		return nil, err
	}
	text := fmt.Sprintf("Revoked %d sessions", count)
	if count == 1 {
		text = "Revoked 1 session"
	}
	return &Reply{Body: protocol.RevokedSessions{Message: text, RevokedCount: count}}, nil
}
