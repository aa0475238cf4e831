package automod

import (
	"cmp"
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	textWindow = 60_000      // milliseconds
	linkWindow = 10 * 60_000 // honest members don't repeat a link even slowly

	messagesPerChannel = 3 // a rule allows this many copies for each channel of its limit

	maxAuthors   = 4096 // of a community
	maxSightings = messagesPerChannel*maxLimit + 1
)

// Repeats remembers what authors have recently sent. The zero value is ready. It is not safe for concurrent use.
type Repeats struct {
	byAuthor *simplelru.LRU[protocol.UserID, []sighting] // oldest first
}

type sighting struct {
	*protocol.MessageSeen
	at        protocol.Instant
	act       *floodAct // nil: AutoMod hasn't acted on it
	isRemoved bool
}

// floodAct is what AutoMod does about one flood: it removes the copies and times out the author, in either order.
type floodAct struct {
	id         protocol.AnyID
	hasTimeout bool
}

func newFloodAct() *floodAct { return &floodAct{id: protocol.NewID[protocol.AnyID]()} }

// copyUntil returns until when an earlier message counts as a copy of m, or 0.
func (s *sighting) copyUntil(m *protocol.MessageSeen) protocol.Instant {
	switch {
	case slices.ContainsFunc(m.Links, func(link uint64) bool { return slices.Contains(s.Links, link) }):
		return s.at + linkWindow
	case m.Fingerprint != 0 && s.Fingerprint == m.Fingerprint:
		return s.at + textWindow
	}
	return 0
}

// copiesOf returns the earlier copies of a message.
func (r *Repeats) copiesOf(m *protocol.MessageSeen, now protocol.Instant) (copies []sighting) {
	for _, s := range r.of(m.Author) {
		if s.copyUntil(m) > now && s.Message != m.Message {
			copies = append(copies, s)
		}
	}
	return copies
}

// countChannels counts the channel of a message, and those of its copies after a time.
func countChannels(m *protocol.MessageSeen, copies []sighting, after protocol.Instant) int {
	channels := []protocol.ChannelID{m.Channel}
	for _, s := range copies {
		if s.at > after && !slices.Contains(channels, s.Channel) {
			channels = append(channels, s.Channel)
		}
	}
	return len(channels)
}

// Count counts a message and its author's copies of it.
func (r *Repeats) Count(m *protocol.MessageSeen, now protocol.Instant) protocol.Repeats {
	copies := r.copiesOf(m, now)
	return protocol.Repeats{Copies: 1 + len(copies), Channels: countChannels(m, copies, now-textWindow)}
}

// Add records a message, or a new version of one.
func (r *Repeats) Add(m *protocol.MessageSeen, now protocol.Instant) {
	if m.Fingerprint == 0 && len(m.Links) == 0 {
		return
	}
	if r.byAuthor == nil {
		r.byAuthor, _ = simplelru.NewLRU[protocol.UserID, []sighting](maxAuthors, nil /* onEvict */) // never fails
	}
	if _, oldest, exists := r.byAuthor.GetOldest(); exists && now-oldest[len(oldest)-1].at >= linkWindow {
		r.byAuthor.RemoveOldest() // so that a quiet community doesn't fill the list
	}
	added := sighting{MessageSeen: new(*m), at: now}
	seen := slices.DeleteFunc(r.of(m.Author), func(s sighting) bool {
		if s.Message == m.Message {
			added.Links = slices.Concat(m.Links, s.Links[:min(len(s.Links), maxLinks)])
			return true
		}
		isSettled := len(s.Links) == 0 || s.isRemoved // a moderator may have pardoned the author
		return now-s.at >= linkWindow || isSettled && now-s.at >= textWindow
	})
	r.byAuthor.Add(m.Author, append(seen[max(0, len(seen)+1-maxSightings):], added))
}

// TakeCopies returns the IDs of the copies of the author's latest message with this fingerprint, including those of blocked
// attempts, unless an earlier call has returned them. All calls about one flood return the same act.
func (r *Repeats) TakeCopies(author protocol.UserID, fingerprint uint64) (map[protocol.ChannelID][]protocol.MessageID, protocol.AnyID) {
	taken := map[protocol.ChannelID][]protocol.MessageID{}
	act := newFloodAct()
	seen := r.of(author)
	last := len(seen) - 1
	for last >= 0 && seen[last].Fingerprint != fingerprint {
		last--
	}
	if last < 0 {
		return taken, act.id
	}
	var flood []int
	for i := range seen {
		if seen[i].copyUntil(seen[last].MessageSeen) > seen[last].at {
			flood = append(flood, i)
			act = cmp.Or(seen[i].act, act)
		}
	}
	for _, i := range flood {
		if s := &seen[i]; !s.isRemoved && len(taken[s.Channel]) < protocol.MaxErased {
			s.act = act
			s.isRemoved = true
			taken[s.Channel] = append(taken[s.Channel], s.Message)
		}
	}
	return taken, act.id
}

// ActOfTimeout returns the act of a timeout for the author's latest message. TakeCopies returns the same for that message's flood.
func (r *Repeats) ActOfTimeout(author protocol.UserID) protocol.AnyID {
	seen := r.of(author)
	if len(seen) == 0 {
		return newFloodAct().id
	}
	latest := &seen[len(seen)-1]
	if latest.act == nil || latest.act.hasTimeout {
		latest.act = newFloodAct()
	}
	latest.act.hasTimeout = true
	return latest.act.id
}

// Forget lets an author whom a moderator has pardoned start anew.
func (r *Repeats) Forget(author protocol.UserID) {
	if r.byAuthor != nil {
		r.byAuthor.Remove(author)
	}
}

func (r *Repeats) of(author protocol.UserID) (seen []sighting) {
	if r.byAuthor != nil {
		seen, _ = r.byAuthor.Peek(author)
	}
	return seen
}
