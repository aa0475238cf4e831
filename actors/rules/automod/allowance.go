package automod

import (
	"cmp"
	"math"
	"slices"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/protocol"
)

// rate is how much passes at once, and how many milliseconds each further one takes.
type rate struct {
	burst    int
	interval protocol.Instant
}

// The rates of a member at level 0.
var (
	messageRate = rate{8, 4_000}
	reachRate   = rate{6, 150_000} // ten in ten minutes
	cohortRate  = rate{30, 40_000} // with the pings that channels allow for free, 50 in ten minutes
)

// earlyTryRate is for tries before a stated wait is over. More of them are pushing.
var earlyTryRate = rate{9, 30_000}

const (
	// EstablishedLevel is the level from which a member has the full allowance, and raises that of others.
	EstablishedLevel = 7
	establishedScale = 10

	maxCopies       = 10
	maxCopyChannels = 5

	cohortGap = 10 * 60_000 // between two joins; a longer one begins a new cohort
	maxCohort = 60 * 60_000 // so that a busy community isn't one cohort
	day       = 24 * 60 * 60_000
)

// Level says how well a community knows a newcomer whom so many established members have answered.
func Level(joinedAt protocol.Instant, answers int, now protocol.Instant) int {
	return min(max(0, int((now-joinedAt)/day))+answers, EstablishedLevel)
}

// scaleOf returns how many times the rates a member has.
func scaleOf(level int) float64 {
	if level == EstablishedLevel {
		return establishedScale
	}
	return 1 + float64(level)/2
}

// bucket is what has been used of a rate.
type bucket struct {
	used float64
	at   protocol.Instant
}

// wait brings the bucket up to date, and returns how long it has no room for one more. Anything passes once it has, so that a long
// message delays the next one and not itself.
func (b *bucket) wait(r rate, scale float64, now protocol.Instant) protocol.Instant {
	interval := float64(r.interval) / scale
	b.used = max(0, b.used-float64(max(0, now-b.at))/interval)
	b.at = now
	return protocol.Instant(math.Round(max(0, b.used+1-float64(r.burst)*scale) * interval))
}

// Allowances limits how much the members of a community send. The zero value is ready. It is not safe for concurrent use.
type Allowances struct {
	senders *simplelru.LRU[protocol.UserID, *sender]
	cohorts []cohort // of the last day, the oldest first
}

type sender struct {
	messages, reach, earlyTries bucket

	answeredBy   []protocol.UserID
	waitsUntil   map[protocol.Reason]protocol.Instant
	refusedNonce string // the latest
}

// cohort is the accounts that have joined one after the other. They share an allowance whether or not they count as a raid, because
// the first accounts of a raid post before the last have joined.
type cohort struct {
	firstJoin, lastJoin protocol.Instant
	reach               bucket
}

// AddJoin records when a newcomer has joined.
func (a *Allowances) AddJoin(at protocol.Instant) {
	if last := len(a.cohorts) - 1; last >= 0 && at-a.cohorts[last].lastJoin < cohortGap && at-a.cohorts[last].firstJoin < maxCohort {
		a.cohorts[last].lastJoin = max(a.cohorts[last].lastJoin, at)
		return
	}
	a.cohorts = slices.DeleteFunc(a.cohorts, func(c cohort) bool { return at-c.lastJoin > day })
	a.cohorts = append(a.cohorts, cohort{firstJoin: at, lastJoin: at})
}

// sharedBy returns the bucket that a member shares with their cohort until they reach level 1, or else an empty one.
func (a *Allowances) sharedBy(level int, joinedAt protocol.Instant) *bucket {
	// Joins may be recorded out of order, so one can be earlier than firstJoin.
	i := slices.IndexFunc(a.cohorts, func(c cohort) bool { return c.firstJoin-cohortGap < joinedAt && joinedAt <= c.lastJoin })
	if level > 0 || i < 0 {
		return new(bucket)
	}
	return &a.cohorts[i].reach
}

func (a *Allowances) senderOf(user protocol.UserID) *sender {
	if a.senders == nil {
		a.senders, _ = simplelru.NewLRU[protocol.UserID, *sender](maxAuthors, nil /* onEvict */) // never fails
	}
	s, isKnown := a.senders.Get(user)
	if !isKnown {
		s = new(sender)
		a.senders.Add(user, s)
	}
	return s
}

// Admit counts the copies of a message, and takes its cost from its author's allowance. If the author must wait, it is neither
// charged nor added to repeats.
func (a *Allowances) Admit(m *protocol.MessageSeen, repeats *Repeats, level int, joinedAt, now protocol.Instant) protocol.Repeats {
	count := repeats.Count(m, now)
	if m.Cost != nil {
		count.Wait = a.senderOf(m.Author).charge(*m.Cost, scaleOf(level), a.sharedBy(level, joinedAt), copyWait(m, repeats, now), now)
	}
	if count.Wait.Millis == 0 {
		repeats.Add(m, now)
	}
	return count
}

// copyWait returns how long a message has too many copies.
func copyWait(m *protocol.MessageSeen, repeats *Repeats, now protocol.Instant) (wait protocol.Instant) {
	if m.IsShort() || m.Cost.SkipsCopies {
		return 0
	}
	copies := repeats.copiesOf(m, now)
	slices.SortFunc(copies, func(a, b sighting) int { return cmp.Compare(a.copyUntil(m), b.copyUntil(m)) })
	for ; len(copies) >= maxCopies || countChannels(m, copies, 0 /* after */) > maxCopyChannels; copies = copies[1:] {
		wait = copies[0].copyUntil(m) - now
	}
	return wait
}

func (s *sender) charge(cost protocol.Cost, scale float64, shared *bucket, repeatWait, now protocol.Instant) protocol.Wait {
	var reachWait, messageWait protocol.Instant
	isShared := cost.Reaches || cost.Crowds
	if isShared {
		reachWait = shared.wait(cohortRate, 1 /* scale */, now)
	}
	if cost.Reaches {
		reachWait = max(reachWait, s.reach.wait(reachRate, scale, now))
	}
	if cost.Messages > 0 {
		messageWait = s.messages.wait(messageRate, scale, now)
	}
	waits := []protocol.Wait{
		{Reason: protocol.ReasonRepeatedTooOften, Millis: repeatWait},
		{Reason: protocol.ReasonTooManyLinks, Millis: reachWait},
		{Reason: protocol.ReasonSendingTooFast, Millis: messageWait},
	}
	if longest := slices.MaxFunc(waits, func(a, b protocol.Wait) int { return cmp.Compare(a.Millis, b.Millis) }); longest.Millis > 0 {
		return s.refuse(longest, cost.Nonce, now)
	}
	s.messages.used += float64(min(cost.Messages, messageRate.burst))
	if cost.Reaches {
		s.reach.used++
	}
	if isShared {
		shared.used++
	}
	return protocol.Wait{}
}

// refuse records a wait, and whether the sender has ignored the last one for the same reason.
func (s *sender) refuse(wait protocol.Wait, nonce string, now protocol.Instant) protocol.Wait {
	isSameMessage := nonce != "" && nonce == s.refusedNonce // clients repeat one by themselves, such as from each open tab
	if now < s.waitsUntil[wait.Reason] && !isSameMessage {
		wait.IsPushing = s.earlyTries.wait(earlyTryRate, 1 /* scale */, now) > 0
		s.earlyTries.used = min(s.earlyTries.used+1, float64(2*earlyTryRate.burst))
	}
	s.refusedNonce = nonce
	if s.waitsUntil == nil {
		s.waitsUntil = map[protocol.Reason]protocol.Instant{}
	}
	s.waitsUntil[wait.Reason] = now + wait.Millis
	return wait
}

// AddAnswer records that an established member has answered a newcomer, and reports whether that raises the newcomer's level. Each
// member does so once. No one does for someone who is pushing, whom members only tell to stop.
func (a *Allowances) AddAnswer(newcomer, member protocol.UserID, now protocol.Instant) bool {
	s := a.senderOf(newcomer)
	isPushing := s.earlyTries.wait(earlyTryRate, 1 /* scale */, now) > 0
	if isPushing || slices.Contains(s.answeredBy, member) {
		return false
	}
	s.answeredBy = append(s.answeredBy, member)
	return true
}
