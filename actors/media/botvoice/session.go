package botvoice

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// resumeWindow is how long a bot keeps its place in a call without a connection.
const resumeWindow = 30 * time.Second

// session is the place of one bot in one call. It outlasts an interrupted connection, and the audio flows meanwhile.
type session struct {
	server *Server
	stream *stream
	ctx    context.Context // its cause is the reason for the bot
	end    context.CancelCauseFunc

	mu     sync.Mutex
	conn   *connection // nil while the bot may resume
	expiry *time.Timer // runs while conn is nil
}

func (s *Server) newSession(bot protocol.UserID) *session {
	created := &session{server: s, stream: newStream(bot)}
	created.ctx, created.end = context.WithCancelCause(s.ctx)
	context.AfterFunc(created.ctx, created.closeConnection)
	return created
}

// keep lets a token resume a session. It remembers an ended one for a while, because a bot that was removed while it had
// no connection would otherwise join again.
func (s *Server) keep(token string, kept *session) {
	s.sessions.Store(token, kept)
	context.AfterFunc(kept.ctx, func() {
		time.AfterFunc(resumeWindow, func() { s.sessions.CompareAndDelete(token, kept) })
	})
}

// find returns nil for an unknown token.
func (s *Server) find(token string) *session {
	value, _ := s.sessions.Load(token)
	found, _ := value.(*session)
	return found
}

// attach reports whether the session still runs. It replaces the previous connection, whose cut only the bot may have noticed.
func (s *session) attach(c *connection) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.ctx.Err() != nil:
		return false
	case s.conn != nil:
		s.conn.end(errSessionEnded)
	case s.expiry != nil:
		s.expiry.Stop()
	}
	s.conn = c
	return true
}

// detach ends the session with its connection, unless that was only interrupted.
func (s *session) detach(c *connection, reason error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conn != c {
		return
	}
	s.conn = nil
	if errors.Is(reason, errInterrupted) {
		s.expiry = time.AfterFunc(resumeWindow, func() { s.end(errSessionEnded) })
	} else {
		s.end(reason)
	}
}

func (s *session) closeConnection() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conn != nil {
		s.conn.end(context.Cause(s.ctx))
	}
}

// join enters the call, and returns the SSRC and the port for the bot's packets. public is the node's address.
func (s *session) join(token claims, public net.IP) (uint32, int, error) {
	ssrc, port, err := s.server.port.add(s.stream, public)
	if err != nil {
		return 0, 0, s.closeReason(err)
	}
	context.AfterFunc(s.ctx, func() { s.server.port.remove(ssrc) })
	p := &publisher{calls: s.server.cfg.Calls, token: token}
	if err := p.join(s.ctx); err != nil {
		return 0, 0, s.closeReason(err)
	}
	go s.publish(p)
	return ssrc, port, nil
}

func (s *session) publish(p *publisher) {
	reason := s.closeReason(p.run(s.ctx, s.stream.frames))
	time.AfterFunc(moveDelay, func() { s.end(reason) })
}

// closeReason logs a failure of the server, and hides its details from the bot.
func (s *session) closeReason(err error) error {
	if errors.Is(err, errRemoved) || errors.Is(err, context.Canceled) {
		return err
	}
	s.server.cfg.Log.Warn("a bot can't play in a call", "bot", s.stream.bot.String(), "error", err)
	return errUnavailable
}
