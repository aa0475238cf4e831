package turn

import (
	"context"
	"log/slog"
	"reflect"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// Env holds what all activations of a node share.
type Env struct {
	Node   *cluster.Node
	DB     *persistence.DB
	Writer *writebehind.Writer
	Log    *slog.Logger
	Now    func() time.Time // nil means time.Now

	// Wakes the service that updates notifications after messages have changed (package notice). Must not block. May be nil.
	WakeNotice func()
	// Queues the links of a message for package preview. Must not block. May be nil.
	FetchPreviews func(protocol.PreviewRequest)
	// Sends push notifications about a new report or alert. Must not block. May be nil.
	PushReport func(persistence.ReportAudience)
	// Sends or withdraws the push notifications about a friend request. Must not block. May be nil.
	PushFriendship func(protocol.FriendshipID)
	// Removes the alerts that a user has read from their phones. Must not block. May be nil.
	ClearAlerts func(protocol.PushedAlert)

	Observer Observer // may be nil
}

// Observer counts what activations do, for operators who watch the cluster. Its methods must not block.
// A protocol.Origin names an actor by its kind and id.
type Observer interface {
	// MessagePublished is called for each new message of a conversation.
	MessagePublished(conversation protocol.Origin)
	// TookOver is called when an actor that ran on another node before has finished loading here.
	TookOver(moved protocol.Origin, from cluster.Member, loadTime time.Duration)
}

// Kind describes a kind of actor with state S. All functions but Load run on the goroutine of the actor.
type Kind[S any] struct {
	Name protocol.Kind
	// True for kinds that store rows: an activation takes the lease when it loads.
	Leased bool
	// Reads the state, on its own goroutine, after the activation has taken the lease.
	Load func(ctx context.Context, env *Env, t Turn) (*S, error)
	// The first turn after loading. May be nil.
	FirstTurn func(s *S, t Turn) Outcome
	// The last turn before the activation stops, when no other work is pending. The Rows that it returns are stored.
	// It does not run after a crash, a lost lease or Outcome.Stop. May be nil.
	LastTurn func(s *S, t Turn) Outcome
	// Sends the current state to everybody who must acknowledge changes. Runs again and again while a stored change is
	// not acknowledged. nil for kinds without such changes.
	Redeliver func(s *S, t Turn) (Outcome, error)
	// Runs before each command of a client is authorized, also if it needs no permission. May be nil.
	BeforeCommand func(s *S, t Turn)
	// Decides whether the caller may use an operation. It is not called if the operation needs no permission, nor if
	// the permission applies to the whole instance (protocol.ResourceInstance).
	Authorize func(s *S, t Turn, op *protocol.Operation) Verdict
	// Returns the default of Outcome.Readers. May be nil.
	Readers func(s *S) []cluster.Key
	// Returns the messages to send when an entry of the audit log is stored. May be nil.
	AfterAudit func(s *S) []Message
	// Returns the messages to send when a Structural handler has applied its change, and when the activation stops. May be nil.
	AfterChange func(s *S) []Message
	// Reports whether an activation must stay in memory although nobody uses it. May be nil.
	MustStayInMemory func(s *S) bool
	// How long an unused activation stays in memory. 0 means for ever.
	IdleAfter time.Duration
	// True for kinds with very many activations. Their mailboxes take less memory, but messages cost allocations.
	SmallMailboxes bool

	handlers map[reflect.Type]*handler[S] // by type of the request
}

type handler[S any] struct {
	op      *protocol.Operation // nil for messages between actors
	options Option
	run     func(s *S, t Turn, msg any) (Outcome, error)
}

func (h *handler[S]) has(o Option) bool { return h.options&o != 0 }

// Option is a property of a handler.
type Option uint8

// Options of handlers.
const (
	// Structural handlers store before they change the state: they return Task. An actor runs only one at a time.
	Structural Option = 1 << iota
	// WritesRows marks handlers that return Rows. When the write queue is full, their requests are refused before
	// the handler can change anything.
	WritesRows
	// NeedsAcknowledgement marks structural handlers whose change other actors or nodes must acknowledge, such as the
	// removal of a member. The turn after Task sends the change, and must reply with an error unless all acknowledge it.
	// That turn must not set Outcome.Rows or Outcome.InvalidateAccounts, which make another goroutine send the reply.
	// Sending the reply updates the list of unacknowledged changes, and only the actor's goroutine may touch that list.
	NeedsAcknowledgement
	// RunsOnce marks structural handlers whose change must not happen twice, such as moving a channel up by one place,
	// and whose reply contains data. If a previous activation has already stored the command, the transaction fails with
	// persistence.ErrAlreadyDone. Task must catch this error and return a function that replies with the present state.
	RunsOnce
	// OnlyGrants is for handlers with NeedsAcknowledgement that take no right away. The reply of all others waits until no
	// node can use the old rights, which takes seconds after a node has failed.
	OnlyGrants
)

// On registers the handler of an operation, which clients call with commands.
//
//go:noinline
func On[S, Req, Rep any](k *Kind[S], op *protocol.Op[Req, Rep], handle func(s *S, t Turn, req Req) (Outcome, error), opts ...Option) {
	k.add(reflect.TypeFor[*protocol.Command[Req]](), &op.Operation, opts, func(s *S, t Turn, msg any) (Outcome, error) {
		return handle(s, t, msg.(*protocol.Command[Req]).Req)
	})
}

// OnMessage registers the handler of a message between actors.
//
//go:noinline
func OnMessage[S, M any](k *Kind[S], handle func(s *S, t Turn, m *M) (Outcome, error), opts ...Option) {
	k.add(reflect.TypeFor[*M](), nil /* no operation */, opts, func(s *S, t Turn, msg any) (Outcome, error) {
		return handle(s, t, msg.(*M))
	})
}

func (k *Kind[S]) add(msgType reflect.Type, op *protocol.Operation, opts []Option, run func(*S, Turn, any) (Outcome, error)) {
	if k.handlers == nil {
		k.handlers = map[reflect.Type]*handler[S]{}
	}
	if k.handlers[msgType] != nil {
		panic("turn: two handlers of " + string(k.Name) + " for " + msgType.String())
	}
	h := &handler[S]{op: op, run: run}
	for _, o := range opts {
		h.options |= o
	}
	k.handlers[msgType] = h
}

// Handles reports whether the kind has a handler for the operation.
func (k *Kind[S]) Handles(op *protocol.Operation) bool {
	return k.handlers[reflect.PointerTo(op.Command())] != nil
}
