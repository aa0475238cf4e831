package automod

import (
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	burstWindow = 60_000      // milliseconds
	floodWindow = 10 * 60_000 // for what honest members don't repeat even slowly: a link, a file, or a ping without an answer

	// A rule allows this many copies or pings for each channel of its limit.
	messagesPerChannel = 3

	maxAuthors   = 4096 // of a community
	maxSightings = messagesPerChannel*maxLimit + 1
)

// Repeats remembers what authors have recently sent. The zero value is ready. It is not safe for concurrent use.
type Repeats struct {
	byAuthor *simplelru.LRU[protocol.UserID, []sighting] // oldest first
}

type sighting struct {
	*protocol.MessageSeen
	at  protocol.Instant
	act protocol.AnyID // that has removed it
}

// isCopyOf is also true of other words around the same link.
func (s sighting) isCopyOf(m *protocol.MessageSeen) bool {
	return s.Fingerprint == m.Fingerprint && m.Fingerprint != 0 ||
		slices.ContainsFunc(s.Links, func(link uint64) bool { return slices.Contains(m.Links, link) })
}

func (s sighting) pings(p protocol.Ping) bool {
	return s.at > p.WroteAt && slices.ContainsFunc(s.Pings, func(own protocol.Ping) bool { return own.User == p.User })
}

func (s sighting) pingsAbsent() bool {
	return slices.ContainsFunc(s.Pings, func(p protocol.Ping) bool { return p.WroteAt == 0 })
}

// Add records a message, which may be recorded already, and counts what its author has repeated with it.
func (r *Repeats) Add(m *protocol.MessageSeen, now protocol.Instant) protocol.Repeats {
	if r.byAuthor == nil {
		r.byAuthor, _ = simplelru.NewLRU[protocol.UserID, []sighting](maxAuthors, nil /* onEvict */) // never fails
	}
	if _, oldest, exists := r.byAuthor.GetOldest(); exists && now-oldest[len(oldest)-1].at >= floodWindow {
		r.byAuthor.RemoveOldest() // so that a quiet community doesn't fill the list
	}
	seen, _ := r.byAuthor.Get(m.Author)
	seen = slices.DeleteFunc(seen, func(s sighting) bool {
		return now-s.at >= floodWindow || s.IsPlain && len(s.Pings) == 0 && now-s.at >= burstWindow || s.Message == m.Message
	})
	seen = append(seen[max(0, len(seen)+1-maxSightings):], sighting{MessageSeen: m, at: now})
	r.byAuthor.Add(m.Author, seen)

	var channels []protocol.ChannelID
	copies, pings := related(seen, len(seen)-1)
	for _, i := range copies {
		if now-seen[i].at < burstWindow && !slices.Contains(channels, seen[i].Channel) {
			channels = append(channels, seen[i].Channel)
		}
	}
	return protocol.Repeats{Channels: len(channels), Copies: len(copies), Pings: len(pings)}
}

// related returns the indexes of the copies of seen[last], and of the longest run of pings that it continues: to one user who hasn't
// answered, or within a minute to any who aren't in the conversation.
func related(seen []sighting, last int) (copies, pings []int) {
	where := func(matches func(sighting) bool) (found []int) {
		for i, s := range seen {
			if matches(s) {
				found = append(found, i)
			}
		}
		return found
	}
	m := seen[last]
	if m.pingsAbsent() {
		pings = where(func(s sighting) bool { return m.at-s.at < burstWindow && s.pingsAbsent() })
	}
	for _, p := range m.Pings {
		if run := where(func(s sighting) bool { return s.pings(p) }); len(run) > len(pings) {
			pings = run
		}
	}
	return where(func(s sighting) bool { return s.isCopyOf(m.MessageSeen) }), pings
}

// TakeCopies returns the IDs of what has led up to the author's latest message with this fingerprint, including those of refused
// attempts, unless an earlier call has returned them. All calls about one flood return the same act.
func (r *Repeats) TakeCopies(author protocol.UserID, fingerprint uint64) (map[protocol.ChannelID][]protocol.MessageID, protocol.AnyID) {
	taken, act := map[protocol.ChannelID][]protocol.MessageID{}, protocol.NewID[protocol.AnyID]()
	if r.byAuthor == nil {
		return taken, act
	}
	seen, _ := r.byAuthor.Peek(author)
	last := len(seen) - 1
	for last >= 0 && seen[last].Fingerprint != fingerprint {
		last--
	}
	if last < 0 {
		return taken, act
	}
	flood, pings := related(seen, last)
	if len(pings) > len(flood) {
		flood = pings
	}
	if i := slices.IndexFunc(flood, func(i int) bool { return !seen[i].act.IsZero() }); i >= 0 {
		act = seen[flood[i]].act
	}
	for _, i := range flood {
		if s := &seen[i]; s.act.IsZero() && len(taken[s.Channel]) < protocol.MaxErased {
			s.act, taken[s.Channel] = act, append(taken[s.Channel], s.Message)
		}
	}
	return taken, act
}
