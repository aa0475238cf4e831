package cluster

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

const (
	maxAnnouncedKeys     = 10_000 // in one announcement
	announceTryTimeout   = 5 * time.Second
	announceRetryDelay   = 100 * time.Millisecond
	unusedKeysCheckEvery = keyLinger / 6
)

// announcement tells another node how the keys of this one have changed. It is the body of signalInterest.
type announcement struct {
	Node       string `json:"n"` // the sender
	Number     uint64 `json:"i"` // from 1 for each receiver
	Added      []Key  `json:"a"`
	Removed    []Key  `json:"r"`
	IsComplete bool   `json:"c"` // the receiver has had the whole list, and may leave the sender out from now on

	generation uint64 // all keys up to this generation are in this announcement or earlier ones; 0: unknown
}

// announcer sends the keys of this node to one other node. ownInterest.mu guards the fields below wake.
type announcer struct {
	self string // the id of this node
	peer Member
	stop context.CancelFunc
	wake wakeSignal

	changed         map[Key]struct{} // added or removed, and not sent yet
	sentNumber      uint64
	confirmedNumber uint64
	hasSentAll      bool   // the peer may have the whole list; before that it sends everything, so no one waits for it
	isOverdue       bool   // the peer has not confirmed the last announcement in time
	confirmed       uint64 // generation up to which the peer sends messages for all keys
	skipped         uint64 // generation up to which waits have ended because the peer was overdue
}

func (a *announcer) holdsUp(w interestWaiter) bool {
	isSkipped := a.isOverdue || w.generation <= a.skipped
	return a.hasSentAll && w.generation > a.confirmed && (w.isPatient || !isSkipped)
}

// setAnnouncers starts and stops announcers after a change of the view.
func (n *Node) setAnnouncers(v *View) {
	own := &n.interest
	own.update(func() {
		for id, a := range own.announcers {
			if hasRejoined := a.self != v.self; hasRejoined || v.find(id) == nil {
				a.stop()
				delete(own.announcers, id)
			}
		}
		for m := range v.others() {
			if own.announcers[m.ID] != nil {
				continue
			}
			a := &announcer{self: v.self, peer: *m, wake: newWakeSignal(), changed: make(map[Key]struct{}, len(own.keys))}
			for k := range own.keys {
				a.changed[k] = struct{}{}
			}
			own.announcers[m.ID] = a
			n.startAnnouncer(a)
		}
	})
}

func (n *Node) startAnnouncer(a *announcer) {
	var ctx context.Context
	ctx, a.stop = context.WithCancel(n.ctx)
	a.wake.send()
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-a.wake:
				n.announce(ctx, a)
			}
		}
	}()
}

// announce sends one announcement again and again, until the peer confirms it or leaves the view.
func (n *Node) announce(ctx context.Context, a *announcer) {
	next := n.interest.nextAnnouncement(a)
	if next == nil {
		return
	}
	markOverdue := func() { n.interest.update(func() { a.isOverdue = a.isOverdue || a.confirmedNumber < next.Number }) }
	defer time.AfterFunc(n.confirmTimeout.get(), markOverdue).Stop()
	body, _ := encoder.Marshal(next) // cannot fail: it has only strings, numbers and bytes
	for ctx.Err() == nil {
		try, cancel := context.WithTimeout(ctx, announceTryTimeout)
		result := n.requestSignal(try, &a.peer, &wirepb.Envelope{Type: signalInterest, Body: body})
		cancel()
		if result.status == statusDone {
			n.recordConfirmation(a, next)
			return
		}
		markOverdue() // the peer has probably crashed, and its clients are about to arrive here
		sleep(ctx, announceRetryDelay)
	}
}

// nextAnnouncement takes changed keys from the announcer. It returns nil if there is nothing to say.
func (own *ownInterest) nextAnnouncement(a *announcer) *announcement {
	own.mu.Lock()
	defer own.mu.Unlock()
	if a.hasSentAll && len(a.changed) == 0 {
		return nil
	}
	a.sentNumber++
	next := &announcement{Node: a.self, Number: a.sentNumber}
	for k := range a.changed {
		if len(next.Added)+len(next.Removed) == maxAnnouncedKeys {
			break
		}
		if _, exists := own.keys[k]; exists {
			next.Added = append(next.Added, k)
		} else {
			next.Removed = append(next.Removed, k)
		}
		delete(a.changed, k)
	}
	if len(a.changed) == 0 {
		a.changed = map[Key]struct{}{} // frees the memory of a long list
		next.generation = own.generation
		// The first announcement never completes the list, so that no one waits for a peer that does not know this node yet.
		if !a.hasSentAll && next.Number > 1 {
			a.hasSentAll, a.confirmed = true, own.generation
		}
	}
	if next.IsComplete = a.hasSentAll; !a.hasSentAll || len(a.changed) > 0 {
		a.wake.send()
	}
	return next
}

func (n *Node) recordConfirmation(a *announcer, confirmed *announcement) {
	own := &n.interest
	var late []Key
	own.update(func() {
		if a.isOverdue && a.hasSentAll {
			a.skipped = own.generation
		}
		for _, k := range confirmed.Added {
			if generation := own.keys[k].generation; generation > a.confirmed && generation <= a.skipped {
				late = append(late, k)
			}
		}
		a.isOverdue, a.confirmedNumber, a.confirmed = false, confirmed.Number, max(a.confirmed, confirmed.generation)
		if len(late) > 0 && own.onLate != nil {
			own.onLate(late)
		}
	})
	if len(late) > 0 {
		n.log.Warn("another node answered late; new sessions that began on this node in the meantime must reconnect", "node", a.peer.ID)
	}
}
