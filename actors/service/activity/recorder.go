package activity

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// Recorder counts what the actors of this node do. Use New to create one.
type Recorder struct {
	now func() time.Time

	mu      sync.Mutex // protects the fields below
	stats   Stats      // its field Busiest stays empty: the method Stats fills it in the copy that it returns
	busiest channelCounter
	members map[string]cluster.Member // of the cluster, by id
}

// Stats are the figures of a Recorder. Their size does not depend on the number of actors.
type Stats struct {
	Messages   int64       // new messages since the start, including direct messages
	Moved      int64       // actors that moved here from another node since the start
	History    History     // of new messages
	Busiest    []Channel   // the busiest one first
	Moves      []Move      // the most recent ones, oldest first
	Departures []Departure // the most recent ones, oldest first
}

// Move describes the actors that this node took over from one other node at about the same time.
type Move struct {
	From    cluster.Member
	Start   time.Time
	Actors  map[protocol.Kind]int64
	Channel string        // id of the last channel that moved, as an example; empty: none did
	Slowest time.Duration // the longest time that one of the actors needed to load
}

// Departure is a node that left the cluster. If Node.Draining is true, somebody has stopped it; otherwise it failed.
type Departure struct {
	Node cluster.Member
	At   time.Time
}

const (
	maxMoves      = 16
	maxDepartures = 16
	moveWindow    = 30 * time.Second // actors that arrive from the same node within this time form one Move
)

// New returns an empty Recorder.
func New() *Recorder { return &Recorder{now: time.Now} }

// MessagePublished counts a new message in a channel or a direct message group. It implements turn.Observer.
func (r *Recorder) MessagePublished(conversation protocol.Origin) {
	now := r.now()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stats.Messages++
	r.stats.History.add(now)
	if conversation.Kind == protocol.KindChannel { // who writes to whom in private is nobody's business
		r.busiest.add(conversation.ID, now)
	}
}

// TookOver records an actor that has loaded on this node after it had run on another. It implements turn.Observer.
func (r *Recorder) TookOver(moved protocol.Origin, from cluster.Member, loading time.Duration) {
	now := r.now()
	r.mu.Lock()
	defer r.mu.Unlock()
	s := &r.stats
	s.Moved++
	i := slices.IndexFunc(s.Moves, func(m Move) bool { return m.From.ID == from.ID && now.Sub(m.Start) < moveWindow })
	if i < 0 {
		s.Moves = append(dropOldest(s.Moves, maxMoves), Move{From: from, Start: now, Actors: map[protocol.Kind]int64{}})
		i = len(s.Moves) - 1
	}
	m := &s.Moves[i]
	m.Actors[moved.Kind]++
	m.Slowest = max(m.Slowest, loading)
	if moved.Kind == protocol.KindChannel {
		m.Channel = moved.ID
	}
}

// dropOldest makes room for one more element in a list of limited length.
func dropOldest[T any](list []T, limit int) []T {
	keep := min(len(list), limit-1)
	return slices.Delete(list, 0, len(list)-keep)
}

// ViewChanged records the nodes that left the cluster. Call it when the members change. self is this node's id.
func (r *Recorder) ViewChanged(self string, v cluster.View) {
	now := r.now()
	members := make(map[string]cluster.Member, len(v.Members))
	for _, m := range v.Members {
		members[m.ID] = m
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	_, hadSameID := r.members[self] // false after this node has rejoined the cluster; then v may lack nodes that still run
	for id, m := range r.members {
		if _, remains := members[id]; !remains && hadSameID {
			m.Draining = m.Draining || slices.Contains(v.Resigned, id)
			r.stats.Departures = append(dropOldest(r.stats.Departures, maxDepartures), Departure{Node: m, At: now})
		}
	}
	r.members = members
}

// Stats returns a copy of the present figures.
func (r *Recorder) Stats() Stats {
	now := r.now()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stats.History.advance(now)
	s := r.stats
	s.Busiest = r.busiest.list(now)
	s.History.Counts = slices.Clone(s.History.Counts)
	s.Moves, s.Departures = slices.Clone(s.Moves), slices.Clone(s.Departures)
	for i := range s.Moves {
		s.Moves[i].Actors = maps.Clone(s.Moves[i].Actors)
	}
	return s
}

// Period is the length of each part of a History.
const Period = 10 * time.Second

const periods = 90 // the number of parts of a History

// History has the number of messages in each Period of the last quarter of an hour.
type History struct {
	Last   int64   // number of the newest period, counted from 1970; aligns the histories of several nodes
	Counts []int64 // oldest first; the last count is for the current, unfinished period
}

func (h *History) add(now time.Time) {
	h.advance(now)
	h.Counts[periods-1]++
}

// advance drops the oldest count and adds a count of 0 for each period that has started since the last call.
func (h *History) advance(now time.Time) {
	if h.Counts == nil {
		h.Counts = make([]int64, periods)
	}
	period := now.UnixNano() / int64(Period)
	shift := min(period-h.Last, periods)
	if shift <= 0 { // still the same period, or the clock was set back
		return
	}
	copy(h.Counts, h.Counts[shift:])
	clear(h.Counts[periods-shift:])
	h.Last = period
}

const (
	maxCountedChannels = 10_000 // only the first channels of each minute are counted; busy ones are likely among them
	maxListedChannels  = 128
)

// channelCounter counts the messages of each channel in the present minute and in the previous one.
type channelCounter struct {
	minute            time.Time      // the start of the present minute
	present, previous map[string]int // messages, by the id of the channel
}

func (c *channelCounter) add(channel string, now time.Time) {
	c.advance(now)
	if c.present[channel] > 0 || len(c.present) < maxCountedChannels {
		c.present[channel]++
	}
}

// advance begins a new minute if the current one has ended.
func (c *channelCounter) advance(now time.Time) {
	minute := now.Truncate(time.Minute)
	switch {
	case minute.Equal(c.minute):
		return
	case minute.Equal(c.minute.Add(time.Minute)):
		c.previous = c.present
	default:
		c.previous = nil // no message in the previous minute
	}
	c.minute, c.present = minute, map[string]int{}
}

// Channel is a channel with the number of its messages in a minute.
type Channel struct {
	ID        string
	PerMinute float64
}

// list returns the channels with the most messages in the last 60 seconds, the busiest first. It assumes that the
// messages of the previous minute were sent at regular intervals.
func (c *channelCounter) list(now time.Time) []Channel {
	c.advance(now)
	messages := make(map[string]float64, len(c.present)+len(c.previous))
	previousShare := 1 - now.Sub(c.minute).Minutes() // the part of the previous minute that lies in the last 60 seconds
	for id, n := range c.previous {
		messages[id] = float64(n) * previousShare
	}
	for id, n := range c.present {
		messages[id] += float64(n)
	}
	var list []Channel
	for id, n := range messages {
		if n >= 0.5 { // otherwise the channel probably had no message in the last 60 seconds
			list = append(list, Channel{id, math.Round(n*10) / 10}) // one decimal place
		}
	}
	slices.SortFunc(list, func(a, b Channel) int {
		return cmp.Or(cmp.Compare(b.PerMinute, a.PerMinute), cmp.Compare(a.ID, b.ID))
	})
	return list[:min(len(list), maxListedChannels)]
}
