package automod

import (
	"cmp"
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	burstWindow = 60_000      // milliseconds
	floodWindow = 10 * 60_000 // for what honest members don't repeat even slowly: a link, a file, or a ping without an answer

	// A rule allows this many copies or pings for each channel of its limit.
	messagesPerChannel = 3
	repliesPerPing     = 3 // a helper may answer one question in many steps
	peoplePerPing      = 5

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

func haveAnyInCommon(a, b []uint64) bool {
	return slices.ContainsFunc(a, func(hash uint64) bool { return slices.Contains(b, hash) })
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
		if s.Message == m.Message { // an edit or a file
			m.Pings = rules.Distinct(slices.Concat(s.Pings, m.Pings))
		}
		isSettled := s.IsPlain && len(s.Pings) == 0 || s.isRemoved // a moderator may have pardoned the author
		return now-s.at >= floodWindow || isSettled && now-s.at >= burstWindow || s.Message == m.Message
	})
	seen = append(seen[max(0, len(seen)+1-maxSightings):], sighting{MessageSeen: m, at: now})
	r.byAuthor.Add(m.Author, seen)

	copies, channels, _ := copiesOf(seen, len(seen)-1)
	pings, _ := pingsOf(seen, len(seen)-1)
	return protocol.Repeats{Channels: channels, Copies: copies, Pings: pings}
}

// copiesOf counts the copies of seen[last] and their channels, and returns their indexes.
func copiesOf(seen []sighting, last int) (copies, channelCount int, indexes []int) {
	var channels []protocol.ChannelID
	m := seen[last]
	for i, s := range seen {
		isRecent, sharesLink := m.at-s.at < burstWindow, haveAnyInCommon(s.Links, m.Links)
		sharesText := isRecent && s.Fingerprint == m.Fingerprint && m.Fingerprint != 0
		// An album may have one caption.
		isCopy := sharesLink || sharesText && !m.HasFiles || isRecent && haveAnyInCommon(s.Traits, m.Traits)
		if isCopy {
			copies++
		}
		if (sharesText || isRecent && sharesLink) && !slices.Contains(channels, s.Channel) {
			channels = append(channels, s.Channel)
		}
		if isCopy || sharesText {
			indexes = append(indexes, i)
		}
	}
	return copies, len(channels), indexes
}

// pingsOf weighs the heaviest run of pings that seen[last] continues, and returns the indexes of its messages. A run goes to one user
// who hasn't answered, or to any who aren't in the conversation: in quick messages, or to very many.
func pingsOf(seen []sighting, last int) (weight int, indexes []int) {
	weigh := func(matches func(sighting, protocol.Ping) bool, fixedWeight int) {
		var run []int
		var mentions int
		for i, s := range seen {
			if j := slices.IndexFunc(s.Pings, func(p protocol.Ping) bool { return matches(s, p) }); j >= 0 {
				if run = append(run, i); !s.Pings[j].IsReply {
					mentions++
				}
			}
		}
		if w := cmp.Or(fixedWeight, mentions+(len(run)-mentions)/repliesPerPing); w > weight && slices.Contains(run, last) {
			weight, indexes = w, run
		}
	}
	m, wroteAt, absent := seen[last], map[protocol.UserID]protocol.Instant{}, map[protocol.UserID]bool{}
	if len(m.Pings) == 0 {
		return 0, nil
	}
	for _, s := range seen {
		for _, p := range s.Pings {
			wroteAt[p.User] = max(wroteAt[p.User], p.WroteAt) // in any channel
			if p.WroteAt == 0 && !p.IsReply {
				absent[p.User] = true
			}
		}
	}
	for _, latest := range m.Pings {
		weigh(func(s sighting, p protocol.Ping) bool { return p.User == latest.User && s.at > wroteAt[p.User] }, 0)
	}
	weigh(func(s sighting, p protocol.Ping) bool { return wroteAt[p.User] == 0 && m.at-s.at < burstWindow }, 0)
	if len(absent) >= peoplePerPing {
		weigh(func(_ sighting, p protocol.Ping) bool { return absent[p.User] }, len(absent)/peoplePerPing)
	}
	return weight, indexes
}

// TakeCopies returns the IDs of what has led up to the author's latest message with this fingerprint, including those of refused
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
	_, _, flood := copiesOf(seen, last)
	if weight, pings := pingsOf(seen, last); weight > len(flood) {
		flood = pings
	}
	for _, i := range flood {
		act = cmp.Or(seen[i].act, act)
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
