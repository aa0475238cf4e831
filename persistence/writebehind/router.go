package writebehind

import (
	"hash/maphash"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/persistence"
)

const (
	// A Writer is busy if minBusyActors have written within one activityWindow. A write that waits for maxBatchWait is then
	// likely to be joined by another. Counting writes instead would slow down a client that awaits each of its writes.
	minBusyActors  = 16
	activityWindow = 20 * maxBatchWait

	// maxSharedRows is the size of a batch at which more rows save Postgres little, so that another lane should take them.
	maxSharedRows = 256
)

// actorKey is the same for all epochs of an actor.
type actorKey struct{ kind, id string }

func actorOf(l persistence.Lease) actorKey { return actorKey{l.Kind, l.ID} }

// route keeps an actor on one lane while it has incomplete writes, so that they stay in order.
type route struct {
	lane   *lane
	writes int
}

// router chooses the lane of each write, and whether the write waits for others to share its transaction.
type router struct {
	lanes []*lane
	seed  maphash.Seed

	mu           sync.Mutex
	routes       map[actorKey]route
	windowEnd    time.Time
	windowActors map[actorKey]bool // have written in this window
	activeActors int               // have written in the previous window
}

func newRouter(lanes []*lane) *router {
	return &router{lanes: lanes, seed: maphash.MakeSeed(), routes: map[actorKey]route{}, windowActors: map[actorKey]bool{}}
}

// acquire returns the lane for a write, and the size of the batch that it should wait for. Call release when it is complete.
func (r *router) acquire(w Write, now time.Time) (_ *lane, wantedRows int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	wantedRows = r.wantedRows(w, now)
	actor := actorOf(w.Lease)
	current := r.routes[actor]
	if current.lane == nil {
		current.lane = r.chooseLane(actor, wantedRows > 1, now)
	}
	current.writes++
	r.routes[actor] = current
	return current.lane, wantedRows
}

func (r *router) release(w Write) {
	r.mu.Lock()
	defer r.mu.Unlock()
	actor := actorOf(w.Lease)
	current := r.routes[actor]
	current.writes--
	if current.writes == 0 {
		delete(r.routes, actor)
	} else {
		r.routes[actor] = current
	}
}

// laneOf returns the lane that has the incomplete writes of an actor, or nil if there are none.
func (r *router) laneOf(lease persistence.Lease) *lane {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.routes[actorOf(lease)].lane
}

func (r *router) wantedRows(w Write, now time.Time) int {
	if w.CanWait {
		return maxSharedRows
	}
	if overdue := now.Sub(r.windowEnd); overdue >= 0 {
		r.activeActors = 0
		if overdue < activityWindow {
			r.activeActors = len(r.windowActors)
		}
		r.windowEnd = now.Add(activityWindow)
		clear(r.windowActors)
	}
	if len(w.Rows) > 0 {
		r.windowActors[actorOf(w.Lease)] = true
	}
	if r.activeActors < minBusyActors {
		return 1
	}
	return min(r.activeActors/2, maxSharedRows) // not all of them: some may be waiting for another lane
}

// chooseLane collects writes that share transactions in as few lanes as possible. Other writes get an idle lane, if there is one.
func (r *router) chooseLane(actor actorKey, shares bool, now time.Time) *lane {
	for _, l := range r.lanes {
		if shares && l.keepsUp(now) || l.isIdle() {
			return l
		}
	}
	return r.lanes[maphash.Comparable(r.seed, actor)%uint64(len(r.lanes))]
}
