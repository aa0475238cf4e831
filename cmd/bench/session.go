//go:build linux

package main

import (
	"context"
	"strconv"
	"strings"
)

// bareLoop is the name of the command "floor" in the table of results.
const bareLoop = "bare epoll loop"

// target is a sender of events that bench measures: the server, the floor or the transport.
type target interface {
	name() string
	start(ctx context.Context) runningTarget
}

// runningTarget is a target that has been started.
type runningTarget interface {
	name() string
	addr() string
	pid() int
	subscriberArgs() []string                     // options for the command subscribers
	waitUntilIdle(ctx context.Context) error      // called when all clients are connected
	send(ctx context.Context, l load)             // sends all events of a round
	collectReport(ctx context.Context) sendReport // called when the clients have received the events
	stop()
}

// roundResult is the result of one round of a target.
type roundResult struct {
	target   string
	load     load
	sent     sendReport
	received receiveReport
}

// cleanP99 is the p99 latency, in milliseconds, below which the events of a round count as in time.
const cleanP99 = 250

// clean reports whether each client has received every event once and in time, and none was disconnected.
func (r roundResult) clean() bool {
	return r.received.Lost == 0 && r.received.Repeated == 0 && r.received.Closed == 0 && r.received.P99 < cleanP99
}

// perSecond returns the number of deliveries per second that the target has reached.
func (r roundResult) perSecond() float64 { return float64(r.sent.Deliveries) / r.sent.Seconds }

// session is a running target with connected clients. It can run many rounds.
type session struct {
	runningTarget
	subscribers    *process // the process with the clients
	conns          int      // number of clients
	connectSeconds float64  // how long it took to connect all clients
	nextEvent      int      // number of the next event
	idleSeconds    float64  // a round ends when no event has arrived for this time
}

// defaultHandshakes is how many clients usually connect at the same time.
const defaultHandshakes = 64

// openSession starts a target and connects clients to it. maxHandshakes is the number of clients
// that connect at the same time.
func openSession(ctx context.Context, t target, conns, maxHandshakes int) *session {
	return connectClients(ctx, t.start(ctx), conns, maxHandshakes)
}

// connectClients is openSession for a target that runs already. Closing the session stops the target.
func connectClients(ctx context.Context, t runningTarget, conns, maxHandshakes int) *session {
	s := &session{runningTarget: t, conns: conns, idleSeconds: 5}
	err := catch(func() {
		args := []string{"subscribers", "--addr", s.addr(), "--conns", strconv.Itoa(conns)}
		args = append(args, "--window", strconv.Itoa(maxHandshakes))
		args = append(args, s.subscriberArgs()...)
		s.subscribers = spawn(ctx, args...)
		var ready readyLine
		s.subscribers.readResult("ready", &ready)
		s.connectSeconds = ready.Seconds
		check(s.waitUntilIdle(ctx))
	})
	if err != nil {
		s.close()
		check(err) // panics again
	}
	return s
}

func (s *session) close() {
	s.stop() // stops the target
	if s.subscribers != nil {
		s.subscribers.stop()
	}
}

// runRound sends the events of a load to the clients once.
func (s *session) runRound(ctx context.Context, load load) roundResult {
	load.Conns, load.FirstEvent = s.conns, s.nextEvent
	s.nextEvent += load.events()
	round := roundResult{target: s.name(), load: load}
	s.subscribers.writeOrder(roundOrder{First: load.FirstEvent, Expect: load.events(), Idle: s.idleSeconds})
	s.subscribers.readResult("listening", nil) // the clients are ready for the events
	s.send(ctx, load)
	s.subscribers.readResult("received", &round.received)
	round.sent = s.collectReport(ctx)
	return round
}

// warmUp runs a short round, so that connections and caches are ready for the next one.
func (s *session) warmUp(ctx context.Context, load load) {
	load.Seconds = max(1, 2/load.Rate) // Rate is in events per second, so this is long enough for two events
	s.runRound(ctx, load)
}

// childTarget is a target that is a command of this program.
type childTarget struct {
	command string
	options []string
}

func (c childTarget) args() []string { return append([]string{c.command}, c.options...) }
func (c childTarget) name() string   { return strings.Join(c.args(), " ") }

func (c childTarget) start(ctx context.Context) runningTarget {
	p := spawn(ctx, c.args()...)
	var hello listeningLine
	p.readResult("listening", &hello)
	return &runningChild{childTarget: c, process: p, address: hello.Addr}
}

// runningChild is a childTarget that has been started.
type runningChild struct {
	childTarget
	*process
	address string
	last    sendReport // of the latest round
}

func (r *runningChild) addr() string                             { return r.address }
func (r *runningChild) pid() int                                 { return r.cmd.Process.Pid }
func (r *runningChild) subscriberArgs() []string                 { return []string{"--mode", "socketio"} }
func (r *runningChild) waitUntilIdle(context.Context) error      { return nil }
func (r *runningChild) collectReport(context.Context) sendReport { return r.last }

func (r *runningChild) send(_ context.Context, load load) {
	r.writeOrder(load)
	r.readResult("sent", &r.last)
}
