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

// cacheSize is the highest number of entries in each cache. An entry takes 100 to 250 bytes.
const cacheSize = 1 << 16

// Asker sends a message to an actor and gets its answer. *cluster.Node implements it.
type Asker interface {
	Ask(ctx context.Context, kind, id string, msg any) (any, error)
	AskAsync(kind, id string, msg any, timeout time.Duration, onAnswer func(any, error)) (awaitSent func())
	Send(kind, id string, msg any)
}

// Config holds what a Dispatcher needs.
type Config struct {
	Cluster Asker
	DB      *persistence.DB
	Log     *slog.Logger // nil: no logs
	Debug   bool         // enables the debug operations

	LowestRevision func() protocol.Revision                 // of all nodes of the cluster; nil: the current one
	RunsHere       func(kind protocol.Kind, id string) bool // whether an actor belongs to this node; nil: all do
}

// Dispatcher routes requests to actors and handlers. Use New to create one.
type Dispatcher struct {
	cfg Config

	routes      map[string]*route // by name of operation
	filterReply ReplyFilter       // nil: none

	// A message never moves to another place, and a channel never moves to another community.
	messages *lru.Cache[protocol.MessageID, protocol.Place]
	channels *lru.Cache[protocol.ChannelID, protocol.CommunityID]

	// These caches are sets of ids that are known to exist. The value of an entry repeats its key.
	communities *lru.Cache[protocol.CommunityID, protocol.CommunityID]
	groups      *lru.Cache[protocol.GroupID, protocol.GroupID]

	nonces *lru.Cache[nonceKey, nonceUse] // see rememberNonce
	marks  markCollector

	storeTimeout time.Duration // StoreTimeout, except in tests
}

// New returns a Dispatcher without handlers; package service adds them. It panics when the request type of an operation
// has an invalid tag.
func New(cfg Config) *Dispatcher {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	d := &Dispatcher{
		cfg: cfg, routes: map[string]*route{}, storeTimeout: StoreTimeout,
		messages:    newCache[protocol.MessageID, protocol.Place](),
		channels:    newCache[protocol.ChannelID, protocol.CommunityID](),
		communities: newCache[protocol.CommunityID, protocol.CommunityID](),
		groups:      newCache[protocol.GroupID, protocol.GroupID](),
		nonces:      newCache[nonceKey, nonceUse](),
		marks:       markCollector{cluster: cfg.Cluster, batches: map[batchKey]*markBatch{}},
	}
	for _, op := range protocol.Operations() {
		d.routes[op.Name] = newRoute(op)
	}
	return d
}

func newCache[K comparable, V any]() *lru.Cache[K, V] {
	cache, _ := lru.New[K, V](cacheSize) // fails only for sizes below one
	return cache
}

// RememberMessage caches the place of a message. It is called for every message that this node delivers to its
// clients, even before the message is stored. topic is the channel or group to which the message was published.
func (d *Dispatcher) RememberMessage(id protocol.MessageID, topic protocol.Topic) {
	d.messages.Add(id, topic.Place())
}

// AskPlace sends a message to the actor of a channel or group, and returns its answer.
func AskPlace(ctx context.Context, actors Asker, place protocol.Place, msg any) (any, error) {
	return actors.Ask(ctx, string(place.Kind()), place.ID().String(), msg)
}

// permitted reports whether the caller may use an operation, as far as that is known without asking an actor. It is
// false when the permission depends on the caller's roles in a community.
func permitted(op *protocol.Operation, caller protocol.Caller) bool {
	isInstanceWide := op.Resource == protocol.ResourceInstance
	return op.Permission == protocol.ActionNone || caller.Owner || (isInstanceWide && caller.Actions.Has(op.Permission))
}
