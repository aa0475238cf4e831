package writebehind

import (
	"slices"
	"time"
)

const (
	maxBlockedBackoff = time.Second
	blockedLogDelay   = 10 * time.Second
)

// blockedActor has the writes of an actor that needs a row which someone else has locked. The lane serves others meanwhile.
type blockedActor struct {
	writes         []queuedWrite
	since, retryAt time.Time
	isLogged       bool
}

func hasOneActor(batch []queuedWrite) bool {
	return !slices.ContainsFunc(batch, func(q queuedWrite) bool { return actorOf(q.Lease) != actorOf(batch[0].Lease) })
}

// block sets aside a batch of one actor.
func (l *lane) block(batch []queuedWrite) {
	now := time.Now()
	l.blocked[actorOf(batch[0].Lease)] = &blockedActor{writes: slices.Clone(batch), since: now, retryAt: now}
}

// withoutBlocked puts the writes of blocked actors behind their earlier ones, and returns the others.
func (l *lane) withoutBlocked(batch []queuedWrite) (others []queuedWrite) {
	if len(l.blocked) == 0 {
		return batch
	}
	for _, q := range batch {
		if b := l.blocked[actorOf(q.Lease)]; b != nil {
			b.writes = append(b.writes, q)
		} else {
			others = append(others, q)
		}
	}
	return others
}

// nextBlocked returns the actor whose retry comes first, or nil.
func (l *lane) nextBlocked() (next *blockedActor) {
	for _, b := range l.blocked {
		if next == nil || b.retryAt.Before(next.retryAt) {
			next = b
		}
	}
	return next
}

// retryBlocked retries one actor, if any is due.
func (l *lane) retryBlocked() {
	b := l.nextBlocked()
	if b == nil || time.Now().Before(b.retryAt) && !l.isClosed() {
		return
	}
	lease := b.writes[0].Lease
	delete(l.blocked, actorOf(lease))
	for writes := b.writes; len(writes) > 0; {
		batch, _ := l.firstBatch(writes)
		l.store(batch)
		writes = writes[len(batch):]
	}
	again := l.blocked[actorOf(lease)]
	if again == nil {
		return
	}
	waited := time.Since(b.since)
	again.since, again.retryAt, again.isLogged = b.since, time.Now().Add(min(waited/4, maxBlockedBackoff)), waited > blockedLogDelay
	if again.isLogged && !b.isLogged {
		l.writer.cfg.Log.Warn("rows wait for a lock that another Postgres session holds; see pg_stat_activity", "owner", lease.String())
	}
}
