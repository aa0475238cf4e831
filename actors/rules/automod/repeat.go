package automod

import (
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	repeatWindow  = 60_000 // milliseconds
	maxRemembered = 8192   // distinct messages of a community
)

// Repeats remembers where authors have recently sent which message. The zero value is ready. It is not safe for concurrent use.
type Repeats struct {
	recent *simplelru.LRU[repeatKey, []sighting]
}

type repeatKey struct {
	author      protocol.UserID
	fingerprint uint64
}

type sighting struct {
	channel protocol.ChannelID
	at      protocol.Instant
}

// Add records a message, and returns in how many channels its author has sent it within a minute.
func (r *Repeats) Add(m *protocol.MessageSeen, now protocol.Instant) int {
	if r.recent == nil {
		r.recent, _ = simplelru.NewLRU[repeatKey, []sighting](maxRemembered, nil /* onEvict */) // never fails
	}
	if _, oldest, exists := r.recent.GetOldest(); exists && now-oldest[len(oldest)-1].at >= repeatWindow {
		r.recent.RemoveOldest() // so that a quiet community doesn't fill the list
	}
	key := repeatKey{m.Author, m.Fingerprint}
	seen, _ := r.recent.Get(key)
	seen = slices.DeleteFunc(seen, func(s sighting) bool { return s.channel == m.Channel || now-s.at >= repeatWindow })
	seen = append(seen[max(0, len(seen)-maxLimit):], sighting{m.Channel, now})
	r.recent.Add(key, seen)
	return len(seen)
}
