package turn

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cluster/trace"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Turn is what a handler knows besides its state and its request.
type Turn struct {
	Now    protocol.Instant
	Caller protocol.Caller   // zero for messages between actors
	Self   protocol.Origin   // the actor
	Lease  persistence.Lease // identifies the activation and the command in writes to Postgres
	Node   string            // id of the node that runs the turn

	// The command's entry in the audit log, to which the handler can add what the request doesn't say; nil: it has none.
	Audit *protocol.AuditRecord
	// The values from which the caller's form started; nil: the command has none. Later turns of the request lack it.
	Base *protocol.Base
}

// Outcome describes what a handler has decided. The zero value replies with success and does nothing else.
//
// With an error, Task or Asks, only some other fields are allowed. Any other combination is a defect: see Check.
type Outcome struct {
	Reply any // a pointer to the reply type; nil means *protocol.Done

	// Messages to the relays. They are sent in this order, and changes of topics reach all nodes before the reply:
	MoveSockets   []protocol.MoveSockets // lets the sockets of some users join and leave topics
	Events        []protocol.Event
	RemoveSockets []protocol.RemoveSockets // removes all sockets from topics, except those of some users
	CloseSockets  []protocol.CloseSockets
	// An event goes only to nodes with sockets of its users and communities. For its other topics, such as a channel, Readers
	// names users or communities that include all their sockets. Empty: Kind.Readers, and without those, all nodes get it.
	Readers []cluster.Key

	// Users whose role, ban or sessions changed. Every node drops them from its cache before the reply.
	InvalidateAccounts []protocol.UserID
	// True delays the reply until no node that was put out of the cluster serves anymore. CloseSockets implies it.
	Revokes bool
	// True replaces the reply by protocol.ErrNotConfirmed. Unlike with an error, the other fields take effect.
	Unconfirmed bool
	// True makes every node drop its cached pages of messages, which may mention something deleted, such as a user.
	InvalidatePages bool

	Rows []persistence.Row // to store; the reply is sent when they are committed
	// Runs as a turn if the rows cannot be stored, and undoes the change of the state. May be nil.
	OnRefused func(t Turn, err error) Outcome
	// Runs when the rows are committed, on a goroutine of package writebehind, so it must not block. May be nil.
	OnStored func()
	// True delays a reply without Rows until all rows that this actor has queued are stored or refused. So a caller
	// that reads from Postgres after the reply sees all changes that the actor has made.
	ReplyWhenStored bool
	// True lets the Rows wait a few milliseconds to share a transaction. Set it if no user waits for them.
	RowsCanWait bool

	// Task and Asks each postpone the reply: a later turn returns a second Outcome, which has the reply.

	// Runs on its own goroutine, for example a transaction, and returns the function for the later turn. Tasks of
	// Structural handlers run one after the other, all others at the same time.
	// With Task, only Timers are allowed.
	Task func(ctx context.Context) (Continuation, error)
	// Requests to other actors. With Asks, OnAnswers is required, and only these fields are allowed, which take effect at
	// once: Timers, Messages, InvalidatePages and the messages to the relays.
	Asks      []Ask
	OnAnswers func(t Turn, answers []Answer) (Outcome, error) // the later turn; runs when all Asks are answered or failed

	Messages           []Message // to other actors, which do not answer
	MessagesWhenStored []Message // like Messages, but sent when the rows are committed, just before the reply
	// Messages to this activation after a delay. The timers start even when the handler returns an error.
	Timers []Timer
	Stop   bool // stops the activation after this turn; the next request loads the state again

	span trace.Span // of the request; this package sets it
}

// Check returns an error if the outcome has a field that cannot take effect. handlerErr is the error that the handler
// returned with it. The activation checks every outcome; tests that perform outcomes themselves should do so too.
func (o *Outcome) Check(handlerErr error) error {
	hasAsks := len(o.Asks) > 0
	switch {
	case hasAsks != (o.OnAnswers != nil):
		return errors.New("an outcome has only one of Asks and OnAnswers")
	case handlerErr != nil && (o.Task != nil || hasAsks || o.publishes() || o.endsRequest()): // the error replaces Reply
		return fmt.Errorf("an outcome has more than Timers and Reply, although the handler failed: %w", handlerErr)
	case o.Task != nil && (o.Reply != nil || hasAsks || o.publishes() || o.endsRequest()):
		return errors.New("an outcome with Task has more than Timers")
	case hasAsks && (o.Reply != nil || o.endsRequest()):
		return errors.New("an outcome with Asks has a field that belongs in the outcome of OnAnswers")
	}
	return nil
}

// publishes reports whether the outcome has something for activation.publish.
func (o *Outcome) publishes() bool {
	return len(o.MoveSockets)+len(o.Events)+len(o.RemoveSockets)+len(o.CloseSockets)+len(o.Readers)+len(o.Messages) > 0 ||
		o.InvalidatePages
}

// endsRequest reports whether the outcome has a field, besides Reply, that only the last outcome of a request may have.
func (o *Outcome) endsRequest() bool {
	return len(o.InvalidateAccounts)+len(o.Rows)+len(o.MessagesWhenStored) > 0 ||
		o.OnRefused != nil || o.OnStored != nil || o.ReplyWhenStored || o.RowsCanWait || o.Revokes || o.Unconfirmed || o.Stop
}

// Continuation runs as a turn after a Task, and changes the state.
type Continuation func(t Turn) (Outcome, error)

// Await returns an outcome that calls the function work on its own goroutine. If it succeeds, the function next
// runs as a turn. Because work runs outside the actor, it must read only those parts of the state that never change.
func Await(work func(ctx context.Context) error, next Continuation) (Outcome, error) {
	return Outcome{Task: func(ctx context.Context) (Continuation, error) { return next, work(ctx) }}, nil
}

// AwaitResult is like Await, but passes the result of work to next.
//
//go:noinline
func AwaitResult[R any](work func(ctx context.Context) (R, error), next func(t Turn, result R) (Outcome, error)) (Outcome, error) {
	return Outcome{Task: func(ctx context.Context) (Continuation, error) {
		result, err := work(ctx)
		return func(t Turn) (Outcome, error) { return next(t, result) }, err
	}}, nil
}

// AwaitReply returns an outcome that runs work on its own goroutine and replies with the result.
func AwaitReply[R any](work func(ctx context.Context) (R, error)) (Outcome, error) {
	return AwaitResult(work, func(_ Turn, result R) (Outcome, error) { return Outcome{Reply: &result}, nil })
}

// AskThen returns an outcome that sends the asks. When all are answered or have failed, the outcome next is performed.
func AskThen(asks []Ask, next Outcome) Outcome {
	if len(asks) == 0 {
		return next
	}
	return Outcome{Asks: asks, OnAnswers: func(Turn, []Answer) (Outcome, error) { return next, nil }}
}

// ConfirmThen is like AskThen, but fails with protocol.ErrNotConfirmed unless all asks succeed.
func ConfirmThen(asks []Ask, next Outcome) Outcome {
	if len(asks) == 0 {
		return next
	}
	return Outcome{Asks: asks, OnAnswers: func(_ Turn, answers []Answer) (Outcome, error) {
		if slices.ContainsFunc(answers, func(a Answer) bool { return a.Err != nil }) {
			return Outcome{}, protocol.ErrNotConfirmed
		}
		return next, nil
	}}
}

// RefuseAfter returns an outcome that fails with refusal once other actors have handled the messages, or have failed to.
func RefuseAfter(messages []Message, refusal error) (Outcome, error) {
	if len(messages) == 0 {
		return Outcome{}, refusal
	}
	out := Outcome{OnAnswers: func(Turn, []Answer) (Outcome, error) { return Outcome{}, refusal }}
	for _, m := range messages { // the short timeout lets the refusal reach the caller before the request's deadline
		out.Asks = append(out.Asks, Ask{Kind: m.Kind, ID: m.ID, Msg: m.Msg, Timeout: askTimeout / 2})
	}
	return out, nil
}

// ReplyWith returns a function that only replies. nil means *protocol.Done.
func ReplyWith(value any) Continuation {
	return func(Turn) (Outcome, error) { return Outcome{Reply: value}, nil }
}

// Ask is a request to another actor.
type Ask struct {
	Kind    protocol.Kind
	ID      string
	Msg     any
	Timeout time.Duration // how long to wait for the answer; 0 means 5 s

	// Prepare, if set, does slow work with a successful reply before the actor gets it. It must not touch the state.
	Prepare func(reply any)
}

// Answer is the result of an Ask.
type Answer struct {
	Reply any
	Err   error
}

// Message is a message to another actor. It gets no answer and may be lost.
type Message struct {
	Kind protocol.Kind
	ID   string // empty: all actors of the kind that are in memory
	Node string // in place of Kind, for the actor with the name ID on that node
	Msg  any
}

// Timer is a message to the activation itself after a delay. It is lost when the activation stops.
type Timer struct {
	After time.Duration
	Msg   any
}

// Verdict says whether a caller may use an operation.
type Verdict struct {
	Allowed bool
	Err     *protocol.Error // for a caller who is not allowed; nil means protocol.ErrForbidden

	// Set when only another actor knows what the caller may do. If the Ask fails, the caller gets its error.
	Ask *Ask
	Key any // identifies the question: requests with equal keys share one Ask; must be comparable
	// Stores the answer to Ask in the state. Then the permission check runs again.
	StoreAnswer func(t Turn, a Answer)
}

// Allow and Deny are the verdicts without details.
var (
	Allow = Verdict{Allowed: true}
	Deny  = Verdict{}
)
