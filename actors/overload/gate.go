package overload

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Priority orders work. A node refuses the lowest first.
type Priority int

// The priorities.
const (
	Low    Priority = iota // typing indicators, read receipts and member lists
	Normal                 // new connections, and most requests
	High                   // messages and moderation
)

// limits say at which wait or number of unanswered requests an overloaded node refuses a priority.
var limits = [...]struct {
	wait            time.Duration
	requestsPerCore int64
	retryAfter      time.Duration
}{
	Low:    {retryAfter: 5 * time.Second},
	Normal: {wait: 200 * time.Millisecond, requestsPerCore: 3000, retryAfter: 2 * time.Second},
	High:   {wait: 400 * time.Millisecond, requestsPerCore: 4000, retryAfter: time.Second},
}

const (
	// A wait of overloadWait begins an overload, unless it's a burst: shorter than burstTime, and with waits below burstWait.
	// The first message of a live event causes one, because all readers store a receipt. The waits in limits are much shorter,
	// because a request queues several times.
	overloadWait = time.Second
	burstWait    = 3 * time.Second
	burstTime    = 5 * time.Second
	graceTime    = time.Second     // for refusing the lower priorities to help, before the wait counts for High
	recoveryTime = 3 * time.Second // within the limits of Normal, after which the overload has ended

	probeInterval = 100 * time.Millisecond
	probeTimeout  = 10 * time.Second
	// With fewer unanswered requests than minBacklog, they aren't what makes the cores or Postgres slow.
	minBacklog  = 256
	logInterval = time.Minute
)

// Config configures a Gate. Each Await function waits its turn in a queue, and does nothing else.
type Config struct {
	HeldBack                  func() int64 // counts the requests that wait on purpose; may be nil
	AwaitRelay, AwaitPostgres func(context.Context)
	Log                       *slog.Logger
}

// Gate admits or refuses the work of one node. A nil Gate admits everything in Check.
type Gate struct {
	log        *slog.Logger
	cores      int64
	unanswered atomic.Int64
	heldBack   func() int64

	mu                          sync.Mutex
	cpu, postgres, relay        queue
	overloadBegan, overloadEnds time.Time
	fastAt                      time.Time // when the wait was last below overloadWait
	refused                     uint64
	loggedAt                    time.Time
}

// New returns a Gate.
func New(cfg Config) *Gate {
	return &Gate{
		log: cfg.Log, heldBack: cfg.HeldBack, cores: int64(runtime.GOMAXPROCS(0)),
		cpu:      queue{await: func(context.Context) { runtime.Gosched() }},
		postgres: queue{await: cfg.AwaitPostgres}, relay: queue{await: cfg.AwaitRelay},
	}
}

// Check returns an error with a time to retry if the node has no room for work of a priority.
func (g *Gate) Check(p Priority) error {
	if g == nil || !g.refuses(p) {
		return nil
	}
	err := protocol.Unavailable(protocol.ReasonServerBusy, "The server is busy, please retry")
	err.RetryAfter = limits[p].retryAfter + rand.N(limits[p].retryAfter) // so that clients don't return together
	return err
}

// IsRefusal reports whether an error says that the server is busy.
func IsRefusal(err error) bool {
	e, ok := errors.AsType[*protocol.Error](err)
	return ok && e.Reason == protocol.ReasonServerBusy
}

func (g *Gate) refuses(p Priority) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	now, unanswered := time.Now(), g.unanswered.Load()
	if g.heldBack != nil {
		unanswered -= g.heldBack()
	}
	var cpu, postgres time.Duration
	if unanswered >= minBacklog {
		postgres = g.waitIn(&g.postgres, now)
	}
	if unanswered >= minBacklog || now.Before(g.overloadEnds) { // replies wait for a core too
		cpu = g.waitIn(&g.cpu, now)
	}
	relay := g.waitIn(&g.relay, now)
	wait := max(cpu, postgres, relay)
	exceeds := func(p Priority, wait time.Duration) bool {
		return wait >= limits[p].wait || unanswered >= limits[p].requestsPerCore*g.cores
	}
	if now.After(g.overloadEnds) {
		if wait < overloadWait {
			g.fastAt = now
		}
		if wait < burstWait && now.Sub(g.fastAt) < burstTime && !exceeds(Normal, 0) {
			return false
		}
		g.overloadBegan = now
	}
	if exceeds(Normal, wait) {
		g.overloadEnds = now.Add(recoveryTime)
	}
	if p == High && now.Sub(g.overloadBegan) < graceTime {
		wait = 0
	} else if p == High {
		wait = max(cpu, relay)
	}
	if !exceeds(p, wait) {
		return false
	}
	g.refused++
	if now.Sub(g.loggedAt) >= logInterval {
		g.loggedAt = now
		go g.log.Warn("the node is overloaded, and asks clients to retry some requests later",
			"unanswered", unanswered, "cpu_wait", cpu, "postgres_wait", postgres, "delivery_wait", relay)
	}
	return true
}

// queue is something for which work waits in order.
type queue struct {
	await              func(context.Context)
	startedAt, endedAt time.Time // of the latest probe; endedAt is zero while it waits
	lastWait           time.Duration
}

// waitIn estimates the wait in a queue, and starts a probe if one is due. The caller holds mu.
func (g *Gate) waitIn(q *queue, now time.Time) time.Duration {
	if isWaiting := !q.startedAt.IsZero() && q.endedAt.IsZero(); isWaiting {
		return max(q.lastWait, now.Sub(q.startedAt))
	}
	if now.Sub(q.startedAt) >= probeInterval {
		q.lastWait = max(0, q.lastWait-now.Sub(q.endedAt)) // the queue has had this long to shrink
		q.startedAt, q.endedAt = now, time.Time{}
		go g.probe(q)
	}
	return q.lastWait
}

func (g *Gate) probe(q *queue) {
	ctx, cancel := context.WithTimeout(context.Background(), probeTimeout)
	defer cancel()
	q.await(ctx)
	g.mu.Lock()
	defer g.mu.Unlock()
	q.endedAt = time.Now()
	q.lastWait = q.endedAt.Sub(q.startedAt)
}

// Stats are the figures of a Gate.
type Stats struct {
	Unanswered int64
	Refused    uint64 // since the start
}

// Stats returns the present figures.
func (g *Gate) Stats() Stats {
	g.mu.Lock()
	defer g.mu.Unlock()
	return Stats{Unanswered: g.unanswered.Load(), Refused: g.refused}
}
