package cluster

import (
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"github.com/asynkron/protoactor-go/actor"
)

// Config describes a node. The zero value is a single node without kinds: it opens no sockets.
type Config struct {
	Log *slog.Logger // default: slog.Default()

	// Name is what operators call this node, at most 64 bytes. Several nodes may have the same name. Optional.
	Name string
	// Labels tell the application on other nodes about this one. They must be short, because gossip carries them.
	Labels []string

	// Listen is the host:port of gossip (TCP and UDP). Remoting uses the next free TCP port above it on the same host.
	// With port 0 the system chooses both ports. Empty means a single node.
	Listen string
	// Advertise is the host, or host:port, at which other nodes reach this node's gossip. Set it behind NAT, or in a
	// container with published ports. The default is the host of Listen. For a wildcard host such as 0.0.0.0, the default
	// is the local address from which this machine reaches the nodes of Join, or else one of its private addresses.
	//
	// If Advertise has a port, remoting listens on the Listen port + 1, and other nodes connect to the Advertise port + 1.
	Advertise string
	// Join lists gossip addresses of other members (host:port). Host names are resolved on each attempt. The node also
	// starts when none of them answers; see HasJoined.
	Join []string
	// Secret encrypts and authenticates gossip, and the key for the mutual TLS of remoting is derived from it. It has 16,
	// 24 or 32 bytes (AES). Without it anyone can join.
	Secret []byte
	// TLS, if set, secures remoting instead of the derived key, on all nodes or none. It needs Certificates and RootCAs.
	// Client certificates are verified against ClientCAs, or RootCAs if there are none.
	TLS *tls.Config

	// Referee decides which nodes are members. It is required with Listen.
	Referee Referee

	Kinds []Kind

	// Prepare, if set, runs before the node joins. Other nodes may send messages to its actors before Start returns, so
	// Prepare is the place to spawn named actors and to store the *Node for actors that will need it.
	Prepare func(*Node) error
}

// Kind is a kind of virtual actor. The actors of a kind are distributed over all nodes that have it in their Config.
type Kind struct {
	// Name must be short, because gossip carries it, and must not contain "/".
	Name string
	// Props returns the Props with which protoactor-go creates the actor. It is called for each activation and must not
	// block. Return the same Props for every id to save much memory; the actor can get its id by calling Identity.
	Props func(id string) *actor.Props
	// IdleAfter is the time without a message after which an activation is asked to stop; 0: never.
	IdleAfter time.Duration
}

// Timeouts and limits that the operator cannot change.
const (
	defaultAskTimeout  = 5 * time.Second // if the context has no deadline
	defaultResendDelay = time.Second     // until an unanswered ask is sent to the other node again
	releaseTimeout     = 2 * time.Second // for an activation to save its state and stop

	// Before a node starts an actor, it asks the actor's previous nodes to stop it.
	previousNodeWindow  = 15 * time.Second        // how long a member counts as a previous node
	previousNodeTimeout = 1500 * time.Millisecond // how long the node waits for their answers
	handedOverTTL       = time.Second             // how long they refuse to start the actor again

	defaultDeliveryCheckTimeout = 500 * time.Millisecond // for other nodes to compare our count of sent messages with theirs

	maxQueuedMessages = 16384    // messages that wait to be written to one other node
	maxQueuedBytes    = 32 << 20 // total size of those messages; answers and signals may fill the queue to twice that
	maxMessage        = 16 << 20 // bytes of one encoded message
	maxGRPCMessage    = 80 << 20 // bytes of one write of remoting; must hold a whole queue of up to 2*maxQueuedBytes
	maxUnansweredAsks = 1 << 16  // to one actor
	maxBacklog        = 1 << 16  // messages that wait for one actor to start; asks are accepted beyond this limit
)

// withDefaults returns c with its defaults filled in, or an error if c is invalid.
func (c Config) withDefaults() (Config, error) {
	if c.Log == nil {
		c.Log = slog.Default()
	}
	seen := map[string]bool{}
	for _, k := range c.Kinds {
		switch {
		case k.Name == "" || strings.Contains(k.Name, "/"):
			return c, fmt.Errorf("cluster: kind name %q is empty or contains a slash", k.Name)
		case seen[k.Name]:
			return c, fmt.Errorf("cluster: kind %q is configured twice", k.Name)
		case k.Props == nil:
			return c, fmt.Errorf("cluster: kind %q has no Props", k.Name)
		}
		seen[k.Name] = true
	}
	if n := len(c.Secret); n != 0 && n != 16 && n != 24 && n != 32 {
		return c, errors.New("cluster: Secret must have 16, 24 or 32 bytes")
	}
	if c.Listen == "" && len(c.Join) > 0 {
		return c, errors.New("cluster: Join needs Listen; a node without Listen cannot join others")
	}
	if c.Listen != "" && c.Referee == nil {
		return c, errors.New("cluster: Listen needs a Referee")
	}
	return c, nil
}
