package cluster

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/asynkron/protoactor-go/actor"
)

// namedActors are the actors that Spawn started on this node, by name.
type namedActors struct {
	mu     sync.RWMutex
	actors map[string]*hostedActor
}

// Spawn starts a named actor on this node. All nodes reach it with AskNode and SendToNodes. It runs until it stops
// itself or the node stops; it survives a rejoin under a new ID. After a panic it restarts: its state is lost,
// the messages in its mailbox are not. After more than ten panics in ten seconds it stops.
func (n *Node) Spawn(name string, props *actor.Props) (*actor.PID, error) {
	if name == "" || name == endpointName || strings.Contains(name, "/") { // the inboundEndpoint uses endpointName
		return nil, fmt.Errorf("cluster: actor name %q is reserved, empty or contains a slash", name)
	}
	h := &hostedActor{node: n, id: name}
	h.running.Add(1) // a WaitGroup; done when the actor has stopped
	n.namedActors.mu.Lock()
	if n.namedActors.actors[name] != nil {
		n.namedActors.mu.Unlock()
		return nil, fmt.Errorf("cluster: an actor with the name %q exists", name)
	}
	n.namedActors.actors[name] = h
	n.namedActors.mu.Unlock()
	if err := h.spawn(props, name); err != nil {
		h.removeAndAnswerAsks(askResult{status: statusNotHere}) // frees the name; asks that arrived during the spawn are retried
		return nil, err
	}
	return h.pid, nil
}

// removeActor forgets an actor, so that deliver no longer finds it.
func (n *Node) removeActor(h *hostedActor) {
	if isActivation := h.kind != nil; isActivation {
		n.activations.remove(h)
		return
	}
	n.namedActors.mu.Lock()
	defer n.namedActors.mu.Unlock()
	delete(n.namedActors.actors, h.id)
}

// stopNamed stops the named actors and waits for them, for at most releaseTimeout.
func (n *Node) stopNamed(ctx context.Context) {
	n.namedActors.mu.RLock()
	list := slices.Collect(maps.Values(n.namedActors.actors))
	n.namedActors.mu.RUnlock()
	for _, h := range list {
		h.mu.Lock()
		pid := h.pid
		h.mu.Unlock()
		if pid != nil { // nil while Spawn is starting the actor; we can't stop it then, and the wait below times out
			n.system.Root.Stop(pid)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, releaseTimeout)
	defer cancel()
	if awaitStopped(ctx, list) != nil {
		n.log.Warn("not all actors of this node stopped in time; the shutdown continues without them")
	}
}
