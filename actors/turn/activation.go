package turn

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	loadTimeout = 10 * time.Second // for reading the state from Postgres
	askTimeout  = 5 * time.Second  // for the answer of another actor, unless Ask.Timeout is set
	taskTimeout = 30 * time.Second // for Outcome.Task
)

// Cluster returns the cluster.Kind with which a node starts the actors of this kind.
func (k *Kind[S]) Cluster(env *Env) cluster.Kind {
	options := []actor.PropsOption{actor.WithDispatcher(workers.Dispatcher)}
	if k.SmallMailboxes {
		options = append(options, actor.WithMailbox(actor.UnboundedLockfree()))
	}
	// All activations share these props, because an activation learns its id when it starts.
	props := actor.PropsFromProducer(func() actor.Actor { return &activation[S]{kind: k, env: env} }, options...)
	return cluster.Kind{Name: string(k.Name), IdleAfter: k.IdleAfter, Props: func(string) *actor.Props { return props }}
}

// activation is an actor while it is in memory. Only the newest activation of an actor can store rows.
type activation[S any] struct {
	kind *Kind[S]
	env  *Env
	id   string

	state       *S // nil while it loads
	startedAt   time.Time
	epoch       int64   // number of the lease; 0 for kinds without leases
	eventSource uint64  // random; with eventCount it identifies an event, so that duplicates can be recognized
	eventCount  uint64  // events that the activation has published
	pauses      *pauses // nil until the first
	system      *actor.ActorSystem
	self        *actor.PID
	cancelLoad  context.CancelFunc // nil when nothing loads

	waitingForLoad       []request
	waitingForStructural []request         // until the running structural request has finished
	waitingForVerdict    map[any][]request // until another actor has answered Verdict.Ask; by Verdict.Key

	structuralRunning bool
	recentCommands    *commandCache // nil when empty

	changeCount    uint32  // counter for numbering the changes that others must acknowledge
	unacknowledged []int64 // numbers of stored changes that others have not acknowledged

	pendingWork atomic.Int64 // number of unfinished background tasks, such as writes
	stopping    atomic.Bool  // new requests are refused; atomic, because background tasks read it
	lastTurnDue bool         // Kind.LastTurn must run before the activation ends
	stopped     bool         // the activation has ended
}

// request is a message that needs a turn, with the function that answers it.
type request struct {
	msg   any
	reply replyFunc
}

// replyFunc answers a request. It may run on any goroutine. Several methods wrap a replyFunc to add work around the reply.
type replyFunc = func(value any, err error)

func noReply(any, error) {}

// callback is a message that an activation sends to itself. It carries a function to run on the actor's goroutine.
type callback[S any] struct{ run func(a *activation[S]) }

// post queues a function in the mailbox, so that it runs on the actor's goroutine. Any goroutine may call post.
func (a *activation[S]) post(run func(a *activation[S])) {
	a.system.Root.Send(a.self, &callback[S]{run})
}

// Receive handles one message of the mailbox.
func (a *activation[S]) Receive(ctx actor.Context) {
	switch m := ctx.Message().(type) {
	case *actor.Started:
		a.system, a.self, a.id = ctx.ActorSystem(), ctx.Self(), cluster.Identity(ctx)
		a.startedAt, a.eventSource = time.Now(), rand.Uint64()
		a.load()
	case *callback[S]:
		m.run(a)
	case *cluster.Release:
		a.release(m)
	case *actor.Stopping:
		if a.cancelLoad != nil {
			a.cancelLoad()
		}
		if a.state != nil && a.kind.AfterChange != nil {
			a.send(a.kind.AfterChange(a.state))
		}
	case *protocol.Activate: // has started the activation, which resends its unacknowledged changes
		cluster.Replier(ctx)(&protocol.Done{}, nil)
	case *protocol.MarkReads:
		a.serveMarks(m, cluster.Replier(ctx))
	case *protocol.PauseChannel:
		a.pause(m)
	case *protocol.UnpauseChannel:
		cluster.Replier(ctx)(a.unpause(m), nil)
	case actor.SystemMessage, actor.AutoReceiveMessage: // other messages of protoactor-go
	default:
		a.serveWhenLoaded(request{m, a.replierFor(ctx, m)})
	}
	a.stopIfDone()
}

// replierFor returns the function that answers a message. Repetitions of a command must wait for confirmation too, whether
// their answer comes from memory or from Postgres.
func (a *activation[S]) replierFor(ctx actor.Context, msg any) replyFunc {
	if a.env.Node.IsClustered() {
		if h := a.kind.handlers[reflect.TypeOf(msg)]; h != nil && h.has(NeedsAcknowledgement) && !h.has(OnlyGrants) {
			return a.confirmBeforeReply(nil /* no accounts */, cluster.Replier(ctx))
		}
	}
	return cluster.Replier(ctx)
}

// load runs readData on another goroutine, and then finishLoad on the goroutine of the actor.
func (a *activation[S]) load() {
	ctx, cancel := context.WithTimeout(context.Background(), loadTimeout)
	a.cancelLoad = cancel
	workers.Go(func() {
		defer cancel()
		data, err := a.readData(ctx)
		a.post(func(a *activation[S]) { a.finishLoad(data, err) })
	})
}

// loadedData is what an activation reads from Postgres before its first turn.
type loadedData[S any] struct {
	state          *S
	epoch          int64
	unacknowledged []int64
}

// readData reads what the activation needs. It takes the lease first, so that no older activation can still change the data.
func (a *activation[S]) readData(ctx context.Context) (data loadedData[S], err error) {
	defer panics.Recover(&err)
	if a.kind.Leased {
		data.epoch, err = a.env.DB.TakeLease(ctx, string(a.kind.Name), a.id, a.env.Node.ID())
		if err != nil {
			return data, fmt.Errorf("take lease: %w", err)
		}
	}
	if a.kind.Redeliver != nil {
		if data.unacknowledged, err = a.env.DB.UnacknowledgedChanges(ctx, string(a.kind.Name), a.id); err != nil {
			return data, err
		}
	}
	t := a.newTurn()
	t.Lease.Epoch = data.epoch
	if data.state, err = a.kind.Load(ctx, a.env, t); err != nil {
		return data, fmt.Errorf("load: %w", err)
	}
	return data, nil
}

// finishLoad runs the first turn, then the requests that arrived during the load. After an error it refuses them and
// stops; the next request starts a new activation.
func (a *activation[S]) finishLoad(data loadedData[S], err error) {
	waiting := a.waitingForLoad
	a.waitingForLoad, a.cancelLoad = nil, nil
	if err != nil {
		a.log().Warn("actor could not be loaded, its requests fail until Postgres answers", "error", err)
		for _, r := range waiting {
			r.reply(nil, protocol.ErrUnavailable)
		}
		a.system.Root.Stop(a.self)
		return
	}
	a.state, a.epoch, a.unacknowledged = data.state, data.epoch, data.unacknowledged
	a.reportMove()
	if a.kind.FirstTurn != nil {
		a.perform(a.kind.FirstTurn(a.state, a.newTurn()), nil /* no error */, hot, noReply) // carries out the Outcome
	}
	if len(a.unacknowledged) > 0 {
		a.redeliverAfterLoad()
	}
	for _, r := range waiting {
		a.serveWhenLoaded(r)
	}
}

// reportMove informs Env.Observer, which collects statistics for operators, if this actor ran on another node before.
func (a *activation[S]) reportMove() {
	isNew := a.epoch <= 1 // the first activation ever, or one of a kind without leases
	if a.env.Observer == nil || isNew {
		return
	}
	if from := a.env.Node.FormerNode(string(a.kind.Name), a.id); from != nil {
		a.env.Observer.TookOver(a.origin(), *from, time.Since(a.startedAt))
	}
}

// release stops the activation because the actor moves to another node, or because it got no requests for Kind.IdleAfter
// (m.Idle). In the idle case a busy activation keeps running.
func (a *activation[S]) release(m *cluster.Release) {
	if m.Idle && a.isBusy() {
		return
	}
	a.stopAfterLastTurn()
	a.refuseWaiting()
}

// isBusy reports whether the activation must stay in memory although nobody uses it.
func (a *activation[S]) isBusy() bool {
	if a.state == nil || a.pendingWork.Load() > 0 || len(a.unacknowledged) > 0 {
		return true
	}
	return a.kind.MustStayInMemory != nil && a.kind.MustStayInMemory(a.state)
}

// stopAfterLastTurn marks the activation as stopping. stopIfDone later runs Kind.LastTurn and ends it.
func (a *activation[S]) stopAfterLastTurn() {
	if !a.stopping.Load() { // a second call must not schedule the last turn again
		a.lastTurnDue = a.kind.LastTurn != nil && a.state != nil
		a.stopping.Store(true)
	}
}

// stopWithoutLastTurn marks an activation as stopping that must store nothing more: it lost its lease, or its state is wrong.
func (a *activation[S]) stopWithoutLastTurn() {
	a.lastTurnDue = false
	a.stopping.Store(true)
}

// refuseWaiting answers all waiting requests with ErrMoving, which makes package cluster retry them at the next activation.
func (a *activation[S]) refuseWaiting() {
	waiting := slices.Concat(a.waitingForLoad, a.waitingForStructural)
	for _, queue := range a.waitingForVerdict {
		waiting = append(waiting, queue...)
	}
	for _, r := range waiting {
		r.reply(nil, cluster.ErrMoving)
	}
	a.waitingForLoad, a.waitingForStructural, a.waitingForVerdict = nil, nil, nil
}

// stopIfDone ends a stopping activation when no work is pending. Before that it runs Kind.LastTurn. If the last turn
// starts work, such as a write, the activation ends only after that.
func (a *activation[S]) stopIfDone() {
	if !a.stopping.Load() || a.pendingWork.Load() > 0 || a.stopped {
		return
	}
	if a.lastTurnDue {
		a.lastTurnDue = false
		a.perform(a.kind.LastTurn(a.state, a.newTurn()), nil /* no error */, hot, noReply)
		if a.pendingWork.Load() > 0 { // once the work is done, a message wakes Receive, which calls stopIfDone again
			return
		}
	}
	a.stopped = true
	a.system.Root.Stop(a.self)
}

// newTurn returns a turn without a caller and a command.
func (a *activation[S]) newTurn() Turn {
	now := time.Now
	if a.env.Now != nil {
		now = a.env.Now
	}
	return Turn{Now: protocol.InstantOf(now()), Self: a.origin(), Lease: a.lease(), Node: a.env.Node.ID()}
}

func (a *activation[S]) origin() protocol.Origin { return protocol.Origin{Kind: a.kind.Name, ID: a.id} }

// lease identifies the activation to package persistence, which checks its lease with every write.
func (a *activation[S]) lease() persistence.Lease {
	return persistence.Lease{Kind: string(a.kind.Name), ID: a.id, Epoch: a.epoch}
}

// log creates a logger for each use, because most activations never log anything.
func (a *activation[S]) log() *slog.Logger {
	return a.env.Log.With("kind", string(a.kind.Name), "id", a.id)
}

// clientError returns the error that the caller gets. It logs and replaces errors that callers may not see.
func (a *activation[S]) clientError(err error) error {
	if shown, ok := errors.AsType[*protocol.Error](err); ok {
		return shown
	}
	switch {
	case errors.Is(err, persistence.ErrFenced): // a newer activation has the lease; package cluster retries there
		return cluster.ErrMoving
	case errors.Is(err, persistence.ErrAlreadyDone): // a repeated command is already stored, but its reply is lost
		return protocol.ErrUnavailable // successIfStored later replaces this error by success if the reply needs no data
	case persistence.IsUnreachable(err):
		a.log().Warn("Postgres is unreachable, the request failed and the caller may repeat it", "error", err)
		return protocol.ErrUnavailable
	default:
		a.log().Error("request failed with an internal error", "error", err)
		return protocol.ErrInternal
	}
}
