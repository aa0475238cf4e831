package gateway

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/panics"
	"github.com/rookery-chat/rookery/protocol/retry"
)

// session turns the tasks of its inbox into numbered dispatches, and writes them to the socket of one connection.
type session struct {
	// Set before the goroutine starts.
	server *Server
	urlOptions
	address discord.Address
	socket  *socket.Socket
	id      string
	bot     protocol.Caller
	intents discord.Intents

	inbox     inbox
	confirmed atomic.Int64  // the bot has the dispatches up to this number
	wake      chan struct{} // there may be a task, a confirmation, or room in the socket
	running   sync.WaitGroup

	// Only the goroutine uses these while it runs.
	feed          Feed
	outbox        outbox
	sentChunks    int    // for the first task, so that a repeated attempt does not send them again
	text, message []byte // buffers
}

func newSession(s *Server, address discord.Address, options urlOptions) *session {
	return &session{
		server: s, address: address, urlOptions: options,
		inbox: inbox{maxBytes: s.cfg.MaxInboxBytes}, wake: make(chan struct{}, 1),
	}
}

// OnEvent implements socket.Sink.
func (s *session) OnEvent(e protocol.Event, position uint64) {
	s.enqueue(task{Event: e, position: position, queuedAt: time.Now()})
}

// OnWritten implements socket.Sink.
func (s *session) OnWritten() { s.wakeUp() }

func (s *session) enqueue(t task) {
	if overflowed := s.inbox.add(t); overflowed {
		s.server.fellBehind.Add(1)
		s.socket.Close(discord.CloseSessionEnded, "The bot has fallen too far behind its events.")
	}
	s.wakeUp()
}

func (s *session) confirm(number int64) {
	s.confirmed.Store(number)
	s.wakeUp()
}

func (s *session) wakeUp() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

func (s *session) sleep(ctx context.Context) {
	select {
	case <-s.wake:
	case <-ctx.Done():
	}
}

// run is the session's goroutine. It returns when ctx ends, or when the session cannot continue.
func (s *session) run(ctx context.Context) {
	if err := panics.Catch(func() { s.serve(ctx) }); err != nil {
		s.end(err)
	}
}

func (s *session) serve(ctx context.Context) {
	if isNew := s.outbox.lastNumber == 0; isNew {
		if err := s.retry(ctx, func() error { return s.start(ctx) }); err != nil {
			s.end(err)
			return
		}
	}
	for s.flush(ctx) == nil {
		t, ok := s.inbox.first()
		if !ok {
			s.sleep(ctx)
			continue
		}
		if err := s.retry(ctx, func() error { return s.perform(ctx, &t) }); err != nil {
			if ctx.Err() != nil { // the task stays for the next connection
				return
			}
			s.server.skipped.Add(1)
			s.server.cfg.Log.Error("a bot misses an event that could not be translated",
				"bot", s.bot.UserID.String(), "event", t.Event.Name, "error", err)
		}
		s.inbox.removeFirst()
		s.sentChunks = 0
	}
}

// end closes the connection, and keeps the session from resuming.
func (s *session) end(err error) {
	if !errors.Is(err, context.Canceled) {
		s.server.cfg.Log.Error("the session of a bot failed; the bot must identify again", "bot", s.bot.UserID.String(), "error", err)
	}
	s.inbox.close()
	s.socket.Close(discord.CloseSessionEnded, "The session has failed. Identify again.")
}

func (s *session) start(ctx context.Context) error {
	dispatches, err := s.feed.Start(ctx, s.id, s.address, s.version)
	if err == nil {
		s.outbox.add(dispatches...)
	}
	return err
}

// perform adds the dispatches of a task to the outbox.
func (s *session) perform(ctx context.Context, t *task) error {
	switch {
	case t.Dispatch != nil:
		s.outbox.add(*t.Dispatch)
		return nil
	case t.Voice != nil:
		dispatches, err := s.feed.Voice(ctx, *t.Voice)
		s.outbox.add(dispatches...)
		return err
	case t.Members != nil:
		chunks := 0
		return s.feed.Members(ctx, *t.Members, func(chunk discord.Dispatch) error {
			if chunks++; chunks > s.sentChunks {
				s.sentChunks = chunks
				s.outbox.add(chunk)
			}
			return s.flush(ctx)
		})
	}
	dispatches, err := s.feed.Translate(ctx, t.Event, t.position, t.queuedAt)
	if err == nil {
		s.outbox.add(dispatches...)
	}
	return err
}

// flush passes the unwritten dispatches to the socket, and waits while it has no room. It fails only when ctx ends.
func (s *session) flush(ctx context.Context) error {
	const maxKeptBuffer = 64 << 10
	for s.outbox.unwritten > 0 && ctx.Err() == nil {
		number, d := s.outbox.firstUnwritten()
		s.text = appendDispatch(s.text[:0], number, d)
		s.message = s.compression.appendMessage(s.message[:0], s.text)
		for !s.socket.TrySend(s.compression.opCode(), s.message) {
			if s.sleep(ctx); ctx.Err() != nil {
				return ctx.Err()
			}
		}
		s.outbox.unwritten--
		s.server.dispatches.Add(1)
	}
	if cap(s.message) > maxKeptBuffer {
		s.text, s.message = nil, nil
	}
	s.outbox.trim(s.confirmed.Load())
	return ctx.Err()
}

var retrySchedule = retry.Schedule{First: 100 * time.Millisecond, Longest: 2 * time.Second}

const maxAttempts = 5 // after errors that may or may not be temporary

// retry calls attempt until it succeeds, fails permanently, or ctx ends. It outlasts an outage of any length, because the
// inbox is bounded.
func (s *session) retry(ctx context.Context, attempt func() error) (err error) {
	failures := 0
	isDone := retrySchedule.Run(ctx, func() bool {
		if panicked := panics.Catch(func() { err = attempt() }); panicked != nil {
			err = panicked
			return true
		}
		switch e, isOurs := errors.AsType[*protocol.Error](err); {
		case err == nil:
			return true
		case ctx.Err() != nil, isOurs && e.Retryable(), !isOurs && s.server.cfg.IsOutage(err):
			return false
		case isOurs && e.Code != protocol.CodeInternal:
			return true
		}
		failures++
		return failures == maxAttempts
	})
	if !isDone {
		return ctx.Err()
	}
	return err
}
