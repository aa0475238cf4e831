package relay

import (
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// A node gets the events of all channels of its users' communities. It pauses a channel in which all its sessions are silent
// (passive.go): the channel's actor then leaves it out, and the front drops what still arrives.
//
// Whatever makes a session need the channel ends the pause: a login, a focus, a join, a read mark or a deletion. The first three
// wait for the actor's answer, so the session misses no later event. After a read mark its client counts, and the actor ends all
// pauses itself with a deletion.
const (
	unneededBeforePause = 3           // events in a row; a pause and its end cost as many messages
	pauseRepeatAfter    = time.Second // if events keep arriving: the actor may have forgotten the pause

	unpauseTimeout = 10 * time.Second // longer than it takes to replace a node that hangs
	// maxUnpauseWait is how long a session waits, unless it resumes. If the answer shows that it missed events, it reconnects.
	maxUnpauseWait = time.Second
)

// pause is the state of a channel whose latest events were unneeded.
type pause struct {
	unneeded int
	at       int64 // socket.Now() of the last unneeded event, and later of the last request to the actor

	isEnding bool
	isLate   bool // a session has stopped waiting
	waiters  []*unpauseWaiter
}

func (p *pause) hasBegun() bool { return p != nil && p.unneeded >= unneededBeforePause }

// unpauseWaiter waits for the end of some pauses.
type unpauseWaiter struct {
	pending int
	onDone  func() // nil after it was called
}

func (w *unpauseWaiter) finish() {
	if w.onDone != nil {
		w.onDone()
		w.onDone = nil
	}
}

// frontTask is a message that runs on the front.
type frontTask func(*front)

// dropsEvent reports whether an event belongs to a paused channel. It also begins pauses.
func (f *front) dropsEvent(m *protocol.Fanout) bool {
	if !f.relay.node.IsClustered() {
		return false
	}
	if m.EndsPauses() {
		f.unpause(m.Topics)
	}
	if !m.IsPausable() {
		return false
	}
	channel := m.Topics[0]
	now := socket.Now()
	p := f.relay.pauses[channel]
	isFromOtherNode := m.Readers == nil && m.Serial.From != 0
	switch {
	case p.hasBegun():
		if !p.isEnding && isFromOtherNode && now-p.at >= int64(pauseRepeatAfter) {
			f.requestPause(m, p)
		}
		return !p.isEnding
	case !isFromOtherNode || f.needs(channel):
		delete(f.relay.pauses, channel)
		return false
	case p == nil:
		p = &pause{}
		f.relay.pauses[channel] = p
	}
	p.unneeded++
	p.at = now
	if p.hasBegun() {
		f.restartAudiences(channel)
		f.requestPause(m, p)
	}
	return p.hasBegun()
}

func (f *front) needs(channel protocol.Topic) bool {
	return slices.ContainsFunc(f.shards, func(s *shardRef) bool { return s.hasPendingJoins() || s.audiences.hasListeners(channel) })
}

func (f *front) requestPause(unneeded *protocol.Fanout, p *pause) {
	p.at = socket.Now()
	node, channel := f.relay.node, unneeded.Topics[0].Place().ID()
	node.Send(string(protocol.KindChannel), channel.String(), &protocol.PauseChannel{Node: node.ID(), After: unneeded.Serial})
}

// restartAudiences makes the shards forget the last messages of a channel, because later ones don't follow them.
func (f *front) restartAudiences(channel protocol.Topic) {
	f.onAudiences(channel, func(s *shard, r *audience) {
		r.expireUpTo(s.audiences.lastPosition)
		r.lastDelivered = protocol.SeqMark{}
		r.newestBeforeRecent = protocol.SeqMark{}
		r.createdAt = protocol.InstantOf(time.Now())
	})
}

func (f *front) onAudiences(t protocol.Topic, run func(*shard, *audience)) {
	task := &shardTask{run: func(s *shard) {
		if r := s.audiences.byTopic[t]; r != nil {
			run(s, r)
		}
	}}
	for _, s := range f.shards {
		if s.mayHaveSubscribers(t) {
			f.ctx.Send(s.pid, task)
		}
	}
}

// unpause begins to end the pauses of the topics.
func (f *front) unpause(topics []protocol.Topic) {
	for _, t := range topics {
		switch p := f.relay.pauses[t]; {
		case !p.hasBegun():
			delete(f.relay.pauses, t)
		case !p.isEnding:
			p.isEnding = true
			f.restartAudiences(t)
			f.requestUnpause(t, p)
		}
	}
}

func (f *front) requestUnpause(channel protocol.Topic, p *pause) {
	r := f.relay
	began := time.Now()
	request := &protocol.UnpauseChannel{Node: r.node.ID()}
	r.node.AskAsync(string(protocol.KindChannel), channel.Place().ID().String(), request, unpauseTimeout, func(answer any, _ error) {
		r.post(frontTask(func(f *front) { f.endPause(channel, p, answer, time.Since(began)) }))
	})
}

// endPause handles the answer of the channel's actor. Without one, the pause goes on.
func (f *front) endPause(channel protocol.Topic, p *pause, answer any, waited time.Duration) {
	unpaused, isRunning := answer.(*protocol.Unpaused)
	hasFailed := answer == nil
	mayHaveMissed := isRunning && p.isLate && unpaused.QuietFor < waited
	f.onAudiences(channel, func(s *shard, r *audience) {
		r.lastDelivered = protocol.SeqMark{} // it may be from before the pause
		if isRunning {
			r.lastOfPause = unpaused.Last
		}
		if hasFailed || mayHaveMissed {
			s.abortListeners(r, hasFailed)
		}
	})
	for _, w := range p.waiters {
		w.pending--
		if w.pending == 0 {
			w.finish()
		}
	}
	*p = pause{unneeded: p.unneeded, at: p.at}
	if !hasFailed {
		delete(f.relay.pauses, channel)
	}
}

// abortListeners ends the sessions that aren't silent in a channel. Those that wait to resume have missed nothing yet.
func (s *shard) abortListeners(r *audience, alsoWaiting bool) {
	s.abortSubscribers([]protocol.Topic{r.topic}, func(sub *subscriber) bool {
		j, _ := sub.joinedTo(r.topic)
		return !j.isSilent() && (alsoWaiting || !sub.isWaitingToResume())
	})
}

// awaitUnpaused calls onDone when no pause of the topics is ending anymore, or after maxUnpauseWait unless isPatient.
func (f *front) awaitUnpaused(topics []protocol.Topic, isPatient bool, onDone func()) {
	w := &unpauseWaiter{onDone: onDone}
	var awaited []*pause
	for _, t := range topics {
		if p := f.relay.pauses[t]; p != nil && p.isEnding && (isPatient || !p.isLate) {
			p.waiters = append(p.waiters, w)
			awaited = append(awaited, p)
		}
	}
	w.pending = len(awaited)
	if w.pending == 0 {
		w.finish()
	} else if !isPatient {
		giveUp := frontTask(func(*front) {
			for _, p := range awaited {
				p.isLate = p.isEnding
			}
			w.finish()
		})
		time.AfterFunc(maxUnpauseWait, func() { f.relay.post(giveUp) })
	}
}

// need ends the pauses of topics that a subscriber of a shard has begun to need, and then calls onDone, which may be nil.
func (s *shard) need(topics []protocol.Topic, isPatient bool, onDone func()) {
	if s.relay.node.IsClustered() {
		s.relay.post(frontTask(func(f *front) {
			f.unpause(topics)
			f.awaitUnpaused(topics, isPatient || onDone == nil, onDone)
		}))
	} else if onDone != nil {
		onDone()
	}
}

// listenedTopics returns the topics in which the subscriber isn't silent.
func (s *subscriber) listenedTopics() []protocol.Topic {
	topics := make([]protocol.Topic, 0, len(s.joined))
	for _, j := range s.joined {
		if !j.isSilent() {
			topics = append(topics, j.audience.topic)
		}
	}
	return topics
}

// expirePauses forgets the pauses that the actors have long forgotten too.
func (f *front) expirePauses() {
	maps.DeleteFunc(f.relay.pauses, func(channel protocol.Topic, p *pause) bool {
		hasExpired := !p.isEnding && socket.Now()-p.at > int64(2*protocol.PauseTime)
		if hasExpired && p.hasBegun() {
			f.restartAudiences(channel)
		}
		return hasExpired
	})
}
