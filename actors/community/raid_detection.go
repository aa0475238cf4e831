package community

import (
	"context"
	"slices"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	watchPeriod     = time.Hour // how long a newcomer's messages are compared, from when the newcomer can write
	maxWatchedTexts = 256       // different texts; the one that was seen least recently is dropped

	// raidCooldown is the least time between two detections, so that a moderator can end a false alarm. Undoing a raid ends it.
	raidCooldown   = 10 * time.Minute
	reviewedRaid   = 24 * time.Hour
	raidRetryDelay = 5 * time.Second
	raidCountDelay = 2 * time.Second // between two updates of an alert's number of accounts
)

// sighting is a newcomer's join or message.
type sighting struct {
	user         protocol.UserID
	joinedAt, at protocol.Instant
}

func joinOf(n persistence.Newcomer) sighting { return sighting{n.User, n.JoinedAt, n.JoinedAt} }

// wave has the latest sightings of one kind, one for each user.
type wave []sighting

// with returns the wave with a new sighting, without those before the window, and cut to the last limit.
func (w wave) with(latest sighting, window protocol.Instant, limit int) wave {
	w = slices.DeleteFunc(w, func(old sighting) bool { return old.user == latest.user || latest.at-old.at >= window })
	w = append(w, latest)
	return w[max(0, len(w)-limit):]
}

type waveKey struct {
	hash    uint64
	isPlain bool
}

// raidDetector counts across users, because each account of a raid may stay below every limit for one user.
type raidDetector struct {
	joins      wave
	texts      *simplelru.LRU[waveKey, wave] // nil until the first message
	unstored   *protocol.Raid                // detected, and waiting for respondToRaid
	isCountDue bool                          // a raidCountTimer is running
}

type (
	raidResponseTimer struct{}
	raidCountTimer    struct{}
)

// watchedUntil returns until when channels must report the messages of a newcomer, or 0. n is zero for other members.
func watchedUntil(p persistence.RaidProtection, n persistence.Newcomer, now protocol.Instant) protocol.Instant {
	until := max(n.JoinedAt, holdUnder(p, n, n.JoinedAt).Until) + milliseconds(watchPeriod)
	if p.Settings.MessageThreshold == 0 || n.Released || until <= now {
		return 0
	}
	return until
}

// recordNewcomer counts a join, which may be counted already. n is nil for members who aren't new, such as imported ones.
func (s *State) recordNewcomer(n *persistence.Newcomer, now protocol.Instant) (timers []turn.Timer) {
	if n == nil {
		return nil
	}
	s.newcomers[n.User] = *n
	s.allowances.AddJoin(n.JoinedAt)
	d, settings := &s.detector, s.protection.Settings
	if s.isRaidOngoing(now) && !d.isCountDue {
		d.isCountDue, timers = true, []turn.Timer{{After: raidCountDelay, Msg: &raidCountTimer{}}}
	}
	if now-n.JoinedAt >= seconds(settings.WindowSeconds) {
		return timers
	}
	d.joins = d.joins.with(joinOf(*n), seconds(settings.WindowSeconds), settings.JoinThreshold)
	return append(timers, s.detectRaid(protocol.Raid{Cause: protocol.RaidOfJoins}, d.joins, settings.JoinThreshold, now)...)
}

// recordNewcomerMessage counts a message by its text and by each link, if its author is watched.
func (s *State) recordNewcomerMessage(m *protocol.MessageSeen, now protocol.Instant) (timers []turn.Timer) {
	author := s.newcomers[m.Author]
	if watchedUntil(s.protection, author, now) == 0 {
		return nil
	}
	keys := m.Links
	if m.Fingerprint != 0 && !m.IsShort() {
		keys = append(slices.Clone(keys), m.Fingerprint)
	}
	for _, hash := range keys {
		d, settings, key := &s.detector, s.protection.Settings, waveKey{hash, m.IsPlain}
		if d.texts == nil {
			d.texts, _ = simplelru.NewLRU[waveKey, wave](maxWatchedTexts, nil /* onEvict */) // never fails
		}
		similar, _ := d.texts.Get(key)
		similar = similar.with(sighting{m.Author, author.JoinedAt, now}, seconds(settings.WindowSeconds), settings.MessageThreshold)
		d.texts.Add(key, similar)
		raid := protocol.Raid{Cause: protocol.RaidOfMessages, OnlyAlerts: m.IsPlain}
		timers = append(timers, s.detectRaid(raid, similar, settings.MessageThreshold, now)...)
	}
	return timers
}

func (s *State) isRaidOngoing(now protocol.Instant) bool {
	r := s.protection.LastRaid
	return r != nil && r.UndoneAt == nil && now-r.DetectedAt < milliseconds(raidCooldown)
}

// detectRaid returns the timer that starts the response, if a wave has reached its threshold. A harmless wave hides no other.
func (s *State) detectRaid(raid protocol.Raid, w wave, threshold int, now protocol.Instant) []turn.Timer {
	last := s.protection.LastRaid
	if last != nil && last.OnlyAlerts && !raid.OnlyAlerts {
		last = nil
	}
	if threshold == 0 || len(w) < threshold || s.detector.unstored != nil || last != nil && s.isRaidOngoing(now) {
		return nil
	}
	raid.ID, raid.Since, raid.DetectedAt = protocol.NewID[protocol.AnyID](), now, now
	if last != nil && last.UndoneAt == nil && now-last.DetectedAt < milliseconds(2*raidCooldown) {
		raid.ID, raid.Since = last.ID, last.Since // it goes on
	}
	if raid.OnlyAlerts && last != nil && !last.OnlyAlerts && last.UndoneAt == nil && now-last.DetectedAt < milliseconds(reviewedRaid) {
		return nil // moderators have yet to review the accounts of that one
	}
	for _, seen := range w {
		raid.Since = min(raid.Since, seen.joinedAt)
	}
	if s.detector.unstored = &raid; !raid.OnlyAlerts {
		s.detector = raidDetector{unstored: &raid}
	}
	return []turn.Timer{{Msg: &raidResponseTimer{}}}
}

// respondToRaid stores a detected raid with its lockdown, and alerts the moderators. It runs again until that succeeds.
func (s *State) respondToRaid(t turn.Turn, timer *raidResponseTimer) (turn.Outcome, error) {
	if s.detector.unstored == nil || s.notFound {
		return turn.Outcome{}, nil
	}
	p, until := s.protection, t.Now+seconds(s.protection.Settings.LockdownSeconds)
	p.LastRaid = s.detector.unstored
	if p.Settings.PauseInvites && !p.LastRaid.OnlyAlerts {
		p.InvitesPausedUntil = max(p.InvitesPausedUntil, until)
	}
	if p.Settings.HoldNewcomers && !p.LastRaid.OnlyAlerts {
		p = withHold(p, p.LastRaid.Since, max(p.HoldUntil, until), t.Now)
	}
	record := &protocol.AuditRecord{
		Kind: protocol.AuditRaidDetected, Source: protocol.AuditByRaidProtection, Community: s.id, Subject: protocol.AuditLockdown,
	}
	out, err := turn.Await(func(ctx context.Context) error {
		return s.db.StoreRaidProtection(persistence.WithAudit(ctx, record), t.Lease, s.id, p)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.detector.unstored = nil
		out, err := s.protectionChanged(t, p)
		out.Messages = append(out.Messages, s.raidAlert(t.Now)...)
		return out, err
	})
	out.Timers = []turn.Timer{{After: raidRetryDelay, Msg: timer}}
	return out, err
}

func (s *State) updateRaidAlert(t turn.Turn, _ *raidCountTimer) (turn.Outcome, error) {
	s.detector.isCountDue = false
	return turn.Outcome{Messages: s.raidAlert(t.Now)}, nil
}

// raidAlert returns the message that raises or updates the alert about an ongoing raid, if there is one.
func (s *State) raidAlert(now protocol.Instant) []turn.Message {
	if !s.isRaidOngoing(now) {
		return nil
	}
	alert := &protocol.RaidAlert{RaidID: s.protection.LastRaid.ID}
	for _, n := range s.newcomers {
		if n.JoinedAt >= s.protection.LastRaid.Since {
			alert.Accounts++
		}
	}
	return []turn.Message{s.alert(protocol.RaiseAlert{Raid: alert})}
}
