package workers

import (
	"slices"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/protocol/panics"
)

var shared = pool{sweepInterval: time.Second}

// Go runs f concurrently, like the go statement. A panic in f is only logged, so a function that must reply or clean up
// has to recover it.
func Go(f func()) { shared.run(f) }

// Dispatcher makes protoactor-go run the mailboxes of actors on this package's workers.
var Dispatcher actor.Dispatcher = dispatcher{}

type dispatcher struct{}

func (dispatcher) Schedule(runMailbox func()) { Go(runMailbox) }

// Throughput is the number of messages after which a busy mailbox lets other goroutines run.
func (dispatcher) Throughput() int { return 300 }

// pool has the idle workers. Each waits on a channel of its own for its next function.
type pool struct {
	sweepInterval time.Duration // a sweep ends the workers that have had no work since the previous sweep

	mu           sync.Mutex
	idle         []chan func() // the worker that was busy most recently comes last
	longIdle     int           // how many workers at the start of idle have had no work since the last sweep
	sweepPlanned bool
}

// run passes f to the worker that was busy most recently, or to a new one.
func (p *pool) run(f func()) {
	p.mu.Lock()
	last := len(p.idle) - 1
	if last < 0 {
		p.mu.Unlock()
		go p.work(f)
		return
	}
	worker := p.idle[last]
	p.idle = slices.Delete(p.idle, last, last+1)
	p.longIdle = min(p.longIdle, len(p.idle)) // if the worker was counted in longIdle, it no longer is
	p.mu.Unlock()
	worker <- f // does not block: the channel of an idle worker has room
}

// work is the goroutine of a worker. It runs f and then further functions, until sweep closes its channel.
func (p *pool) work(f func()) {
	next := make(chan func(), 1)
	for ; f != nil; f = <-next { // a closed channel yields nil
		call(f)
		p.mu.Lock()
		p.idle = append(p.idle, next)
		p.planSweep()
		p.mu.Unlock()
	}
}

func call(f func()) {
	defer panics.Log(nil /* the default logger */, "run a function on a worker")
	f()
}

// planSweep starts the timer for sweep, unless it runs already. The caller holds the mutex.
func (p *pool) planSweep() {
	if !p.sweepPlanned {
		p.sweepPlanned = true
		time.AfterFunc(p.sweepInterval, p.sweep)
	}
}

// sweep ends the workers that have been idle since the last sweep.
func (p *pool) sweep() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, worker := range p.idle[:p.longIdle] {
		close(worker)
	}
	p.idle = slices.Delete(p.idle, 0, p.longIdle)
	p.longIdle = len(p.idle) // the next sweep ends these workers, unless they get work first
	p.sweepPlanned = false
	if len(p.idle) > 0 {
		p.planSweep()
	}
}
