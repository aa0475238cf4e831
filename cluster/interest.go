package cluster

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// Publish leaves out nodes that are not interested in a message. For that, each node announces its keys to the others:
//
//  1. AddInterest adds a key. Each new key gets the next generation, a number.
//  2. An announcer for each other node sends the changes in batches, one at a time, until that node confirms them (announce.go).
//  3. AwaitInterest waits until all nodes have confirmed the generation of a key. One batch serves all who wait.
//  4. After RemoveInterest the key stays for keyLinger, so that a client that reconnects need not wait again.
//
// Only patient callers wait for a node that confirms nothing for a second. If it does confirm later, it may have left this
// node out in between, and OnLateInterest reports the keys.
const (
	keyLinger             = 30 * time.Second
	defaultConfirmTimeout = time.Second
)

// ownInterest has the keys of this node.
type ownInterest struct {
	mu         sync.Mutex
	keys       map[Key]keyState
	unusedAt   map[Key]time.Time     // when the keys without holders lost the last one
	generation uint64                // of the newest key
	announcers map[string]*announcer // by the id of the other node
	waiters    []interestWaiter
	onLate     func([]Key)
}

type keyState struct {
	holders    int // calls of AddInterest minus calls of RemoveInterest
	generation uint64
}

type interestWaiter struct {
	generation  uint64
	isPatient   bool
	onConfirmed func()
}

// AddInterest makes other nodes send this one what they publish under the key, until RemoveInterest was called as often.
func (n *Node) AddInterest(k Key) {
	own := &n.interest
	own.mu.Lock()
	defer own.mu.Unlock()
	state, exists := own.keys[k]
	if !exists {
		own.generation++
		state.generation = own.generation
		own.markChanged(k)
	}
	state.holders++
	own.keys[k] = state
	delete(own.unusedAt, k)
}

// RemoveInterest undoes one call of AddInterest.
func (n *Node) RemoveInterest(k Key) {
	own := &n.interest
	own.mu.Lock()
	defer own.mu.Unlock()
	state := own.keys[k]
	if state.holders--; state.holders == 0 {
		own.unusedAt[k] = time.Now()
	}
	own.keys[k] = state
}

// AwaitInterest calls onConfirmed as soon as all other nodes know that this one is interested in the keys, which the
// caller has added before. onConfirmed runs on any goroutine, possibly before AwaitInterest returns, and must not block.
//
// A patient caller also waits for a node that hangs, until it recovers or is declared dead, and so never misses a message.
func (n *Node) AwaitInterest(keys []Key, isPatient bool, onConfirmed func()) {
	own := &n.interest
	own.mu.Lock()
	w := interestWaiter{isPatient: isPatient, onConfirmed: onConfirmed}
	for _, k := range keys {
		w.generation = max(w.generation, own.keys[k].generation)
	}
	mustWait := own.mustWait(w)
	if mustWait {
		own.waiters = append(own.waiters, w)
	}
	own.mu.Unlock()
	if !mustWait {
		onConfirmed()
	}
}

// OnLateInterest sets the function that learns under which keys this node may have missed messages, although
// AwaitInterest had ended. It runs before patient waits for these keys end. It must neither block nor call this Node.
func (n *Node) OnLateInterest(f func([]Key)) {
	n.interest.mu.Lock()
	defer n.interest.mu.Unlock()
	n.interest.onLate = f
}

// ExtendInterest makes the nodes that are interested in the key from interested in the key to as well. It returns when all
// nodes know that, or when one of them hangs. The interest lasts for keyLinger, within which the nodes must add the key.
func (n *Node) ExtendInterest(ctx context.Context, from, to Key) {
	ctx, cancel := context.WithTimeout(ctx, 2*n.confirmTimeout.get())
	defer cancel()
	var all sync.WaitGroup
	for _, m := range n.InterestedNodes([]Key{from}) {
		if !m.isSelf {
			all.Go(func() {
				n.requestSignal(ctx, &m, &wirepb.Envelope{Type: signalExtendInterest, Body: slices.Concat(from[:], to[:])})
			})
		}
	}
	confirmed := make(chan struct{})
	n.extendOwnInterest(from, to, func() { close(confirmed) })
	select {
	case <-confirmed:
	case <-ctx.Done():
	}
	all.Wait()
}

func (n *Node) extendOwnInterest(from, to Key, onConfirmed func()) {
	n.interest.mu.Lock()
	isInterested := n.interest.keys[from].holders > 0
	n.interest.mu.Unlock()
	if !isInterested {
		onConfirmed()
		return
	}
	n.AddInterest(to)
	n.AwaitInterest([]Key{to}, false /* not patient */, onConfirmed)
	n.RemoveInterest(to)
}

// dropKeysUnusedSince ends the interest in the keys that have had no holder since a time.
func (own *ownInterest) dropKeysUnusedSince(since time.Time) {
	own.mu.Lock()
	defer own.mu.Unlock()
	for k, at := range own.unusedAt {
		if !at.After(since) {
			delete(own.unusedAt, k)
			delete(own.keys, k)
			own.markChanged(k)
		}
	}
}

// markChanged makes the announcers send whether the key exists. The caller holds mu.
func (own *ownInterest) markChanged(k Key) {
	for _, a := range own.announcers {
		a.changed[k] = struct{}{}
		a.wake.send()
	}
}

// mustWait reports whether a node has yet to confirm the keys of w. The caller holds mu.
func (own *ownInterest) mustWait(w interestWaiter) bool {
	for _, a := range own.announcers {
		if a.holdsUp(w) {
			return true
		}
	}
	return false
}

// update runs change under the lock, and then ends the waits that the change has made unnecessary.
func (own *ownInterest) update(change func()) {
	own.mu.Lock()
	change()
	var ended []func()
	own.waiters = slices.DeleteFunc(own.waiters, func(w interestWaiter) bool {
		hasEnded := !own.mustWait(w)
		if hasEnded {
			ended = append(ended, w.onConfirmed)
		}
		return hasEnded
	})
	own.mu.Unlock()
	for _, onConfirmed := range ended {
		onConfirmed()
	}
}
