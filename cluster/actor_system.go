package cluster

import (
	"fmt"
	"log/slog"
	"runtime/debug"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	cmap "github.com/orcaman/concurrent-map"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

func newActorSystem(log *slog.Logger) *actor.ActorSystem {
	config := actor.NewConfig()
	config.LoggerFactory = func(*actor.ActorSystem) *slog.Logger {
		return slog.New(protoactorLog{log.Handler()}).With("lib", "protoactor") // logs only warnings and errors
	}
	config.DeadLetterRequestLogging = false // this package counts what it drops
	system := actor.NewActorSystemWithConfig(config)
	compactProcessRegistry(system)
	return system
}

// registryBuckets is the number of buckets in the process registry, where protoactor-go looks up actors ("processes") by name.
// With the default of 1,024 buckets of 32 maps, most of 10,000 actors have a map of their own, which wastes memory. Fewer
// maps also mean fewer locks. That does no harm, because only the first use of a PID reads the registry.
const registryBuckets = 16

// compactProcessRegistry gives a new actor system a registry with fewer buckets, and copies the existing processes into it.
func compactProcessRegistry(system *actor.ActorSystem) {
	compact := &actor.SliceMap{LocalPIDs: make([]cmap.ConcurrentMap, registryBuckets)}
	for i := range compact.LocalPIDs {
		compact.LocalPIDs[i] = cmap.New()
	}
	for _, old := range system.ProcessRegistry.LocalPIDs.LocalPIDs {
		old.IterCb(func(id string, process any) { compact.GetBucket(id).Set(id, process) })
	}
	system.ProcessRegistry.LocalPIDs = compact
}

// newSupervisorStrategies returns how to handle a panic. A virtual actor stops, and the next message starts it again
// with its stored state. A named actor restarts, because no message would start it again. If it panics more than ten
// times in ten seconds, it stops.
func newSupervisorStrategies(log *slog.Logger) (stopVirtual, restartNamed actor.SupervisorStrategy) {
	stop := func(any) actor.Directive { return actor.StopDirective }
	restart := func(any) actor.Directive { return actor.RestartDirective }
	return &loggingStrategy{log, actor.NewOneForOneStrategy(0, 0 /* no restarts */, stop)},
		&loggingStrategy{log, actor.NewOneForOneStrategy(10, 10*time.Second, restart)}
}

type loggingStrategy struct {
	log  *slog.Logger
	next actor.SupervisorStrategy
}

// HandleFailure implements actor.SupervisorStrategy. It runs on the goroutine that panicked, so the stack shows where.
func (s *loggingStrategy) HandleFailure(system *actor.ActorSystem, supervisor actor.Supervisor, child *actor.PID,
	rs *actor.RestartStatistics, reason, message any) {
	s.log.Error("an actor panicked; the request fails", "actor", child.GetId(), "panic", fmt.Sprint(reason),
		"message", fmt.Sprintf("%T", actor.UnwrapEnvelopeMessage(message)), "stack", string(debug.Stack()))
	s.next.HandleFailure(system, supervisor, child, rs, reason, message)
}

// extendProps returns a copy of props with this package's hooks: for the actor's start, for its messages and for a panic.
func (n *Node) extendProps(props *actor.Props, onPanic actor.SupervisorStrategy) *actor.Props {
	return props.Clone(
		// Many actors share these Props, so they cannot hold the hostedActor. Each new actor takes its own from n.spawning.
		actor.WithOnInit(func(ctx actor.Context) {
			if h, ok := n.spawning.LoadAndDelete(ctx.Self().Id); ok {
				ctx.Set(h.(*hostedActor)) // under the key hostedActorExtension
			}
		}),
		actor.WithReceiverMiddleware(receiveMiddleware),
		actor.WithGuardian(onPanic),
	)
}

// extendedProps is a cache entry: an argument of extendProps and its result.
type extendedProps struct{ original, extended *actor.Props }

// cachedExtendedProps is extendProps with a cache, because extended Props need more memory than most actors. Each kind keeps its
// last result in lastProps, so activations with the same Props share it.
func (h *hostedActor) cachedExtendedProps(props *actor.Props) *actor.Props {
	if h.kind == nil { // a named actor
		return h.node.extendProps(props, h.node.restartOnPanic)
	}
	if last := h.kind.lastProps.Load(); last != nil && last.original == props {
		return last.extended
	}
	extended := h.node.extendProps(props, h.node.stopOnPanic)
	h.kind.lastProps.Store(&extendedProps{props, extended})
	return extended
}

// receiveMiddleware passes each message to the actor by calling next. Before that it decodes messages of other nodes
// and unwraps asks. It answers the remaining asks when the actor stops.
func receiveMiddleware(next actor.ReceiverFunc) actor.ReceiverFunc {
	return func(rc actor.ReceiverContext, env *actor.MessageEnvelope) {
		h := rc.(actor.Context).Get(hostedActorExtension).(*hostedActor) // extendProps has put it into the context
		switch m := env.Message.(type) {
		case *receivedAsk:
			h.handleAsk(next, rc, env, m)
		case *wirepb.Envelope:
			if h.decodeMessage(env) {
				next(rc, env)
			}
		case *actor.Started:
			next(rc, env)
			h.startHandled = true
		case *actor.Stopping, *actor.Restarting:
			h.handleStop(next, rc, env)
		case *actor.Stopped:
			h.handleStop(next, rc, env)
			if h.startHandled {
				h.removeAndAnswerAsks(askResult{status: statusNotHere}) // the senders try again
			} else { // the actor panicked while it started, and would do so again
				h.removeAndAnswerAsks(askResult{err: protocol.ErrInternal})
			}
		default:
			next(rc, env)
		}
	}
}

// decodeMessage decodes the message in env if it is from another node. It returns false if that fails.
func (h *hostedActor) decodeMessage(env *actor.MessageEnvelope) bool {
	encoded, ok := env.Message.(*wirepb.Envelope)
	if !ok {
		return true
	}
	message, err := decode(encoded)
	if err != nil {
		h.node.log.Error("a message from another node cannot be decoded and was dropped",
			"actor", h.name(), "type", encoded.Type, "error", err)
		return false
	}
	env.Message = message
	return true
}

// handleAsk lets the actor handle an ask. If the actor panics, the ask fails, and the supervisor handles the panic.
func (h *hostedActor) handleAsk(next actor.ReceiverFunc, rc actor.ReceiverContext, env *actor.MessageEnvelope,
	ask *receivedAsk) {
	env.Message = ask.message
	ask.message = nil // frees the memory, because the answer may take long
	if !h.decodeMessage(env) {
		ask.answer(askResult{err: protocol.ErrInternal})
		return
	}
	if !ask.queuedAt.IsZero() { // the wait in the mailbox is measured only for a sample of the asks
		h.node.counters.mailboxWait.Observe(int64(time.Since(ask.queuedAt)))
	}
	h.currentAsk = ask
	panicked := true
	defer func() { // does not recover, so that the supervisor learns of the panic
		h.currentAsk = nil
		if panicked {
			ask.answer(askResult{err: protocol.ErrInternal})
		}
	}()
	next(rc, env)
	panicked = false
}

// handleStop passes actor.Stopping, Stopped or Restarting to the actor. It recovers a panic, so that stopping continues.
func (h *hostedActor) handleStop(next actor.ReceiverFunc, rc actor.ReceiverContext, env *actor.MessageEnvelope) {
	defer func() {
		if r := recover(); r != nil {
			h.node.log.Error("an actor panicked while it stopped; its last changes may not be stored",
				"actor", h.name(), "panic", fmt.Sprint(r), "stack", string(debug.Stack()))
		}
	}()
	next(rc, env)
}
