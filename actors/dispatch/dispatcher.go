package dispatch

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// cacheSize is the highest number of entries in most caches. An entry takes about 100 bytes.
const cacheSize = 1 << 16

// Asker sends a message to an actor and gets its answer. *cluster.Node implements it.
type Asker interface {
	Ask(ctx context.Context, kind, id string, msg any) (any, error)
	AskAsync(kind, id string, msg any, timeout time.Duration, onAnswer func(any, error)) (awaitSent func())
}

// Pusher sends web push messages. *push.Sender implements it.
type Pusher interface {
	PublicKey() string
	// Check refuses a subscription with an invalid endpoint or keys that are too long.
	Check(s protocol.Subscribe) error
	// Test sends a test message to every browser of a user.
	Test(ctx context.Context, user protocol.UserID) (sent, failed int, err error)
}

// Config holds what a Dispatcher needs. A field is required unless its comment says what nil means.
type Config struct {
	Cluster   Asker
	DB        *persistence.DB
	Passwords Hasher
	Log       *slog.Logger // nil: no logs

	Machine   func() protocol.Machine                // returns the load and the disks of this node
	Debug     bool                                   // enables the debug operations
	Files     protocol.FileSigner                    // signs links to files
	Voice     Voice                                  // issues tokens for calls
	Push      Pusher                                 // nil: web push is disabled
	Recorders Recorders                              // record the shared screens of calls
	Nodes     *NodeDirectory                         // sends requests to all nodes; nil: to none, as in most tests
	Console   func(context.Context) protocol.Console // describes what the cluster does at the moment

	// Semaphore is another chat server, whose data can be imported. CheckSemaphore connects to its database at a URL
	// that an instance owner has typed. It returns the address and name of the database without the password. Errors
	// about the URL or the database are a *protocol.Error.
	CheckSemaphore func(ctx context.Context, url string) (database string, err error)

	Version string // of the server
}

// Dispatcher carries out operations. Use New to create one.
type Dispatcher struct {
	cfg Config

	plans    map[string]*plan   // by name of operation: how to build its command from raw input
	handlers map[string]handler // by name of operation: its finisher, or the function that carries out an edge operation

	// A message never moves to another place, and a channel never moves to another community.
	messages *lru.Cache[protocol.MessageID, protocol.Place]
	channels *lru.Cache[protocol.ChannelID, protocol.CommunityID]

	// These caches are sets of ids that are known to exist. The value of an entry repeats its key.
	communities *lru.Cache[protocol.CommunityID, protocol.CommunityID]
	groups      *lru.Cache[protocol.GroupID, protocol.GroupID]

	recent *lru.Cache[protocol.Place, protocol.MessageID] // the last delivered message of each place; it may be unstored

	storeTimeout time.Duration // how long requests wait for an unstored message, see retryWhileUnstored
}

// New compiles the plans of all operations. It panics when one cannot be compiled.
func New(cfg Config) *Dispatcher {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	d := &Dispatcher{
		cfg: cfg, plans: map[string]*plan{}, handlers: map[string]handler{}, storeTimeout: defaultStoreTimeout,
		messages:    newCache[protocol.MessageID, protocol.Place](cacheSize),
		channels:    newCache[protocol.ChannelID, protocol.CommunityID](cacheSize),
		communities: newCache[protocol.CommunityID, protocol.CommunityID](cacheSize),
		groups:      newCache[protocol.GroupID, protocol.GroupID](cacheSize),
		recent:      newCache[protocol.Place, protocol.MessageID](maxRecentPlaces),
	}
	for _, op := range protocol.Operations() {
		d.plans[op.Name] = newPlan(op)
	}
	d.addEdgeOperations()
	d.addFinishers()
	return d
}

func newCache[K comparable, V any](size int) *lru.Cache[K, V] {
	cache, _ := lru.New[K, V](size) // fails only for sizes below one
	return cache
}

// RememberMessage caches the place of a message. It is called for every message that this node delivers to its
// clients, even before the message is stored. topic is the channel or group to which the message was published.
func (d *Dispatcher) RememberMessage(id protocol.MessageID, topic protocol.Topic) {
	place := topic.Place()
	d.messages.Add(id, place)
	d.recent.Add(place, id)
}

func askPlace(ctx context.Context, actors Asker, place protocol.Place, msg any) (any, error) {
	return actors.Ask(ctx, string(place.Kind()), place.ID().String(), msg)
}

// permitted reports whether the caller may use an operation, as far as that is known without asking an actor. It is
// false when the permission depends on the caller's roles in a community.
func permitted(op *protocol.Operation, caller protocol.Caller) bool {
	isInstanceWide := op.Resource == protocol.ResourceInstance
	return op.Permission == protocol.ActionNone || caller.Owner || (isInstanceWide && caller.Actions.Has(op.Permission))
}
