package community

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A moderator starts a hold after the trouble has begun. So it includes those who joined in the last holdLookback, and the
// accounts of a raid that was detected in the last recentRaid.
const (
	holdLookback = 10 * time.Minute
	recentRaid   = time.Hour
)

func (s *State) setRaidRows(rows persistence.CommunityRows) {
	s.protection = protocol.ValueOr(rows.Protection, persistence.RaidProtection{Settings: protocol.DefaultRaidSettings})
	s.newcomers, s.detector = make(map[protocol.UserID]persistence.Newcomer, len(rows.Newcomers)), raidDetector{}
	var handledUntil protocol.Instant
	if r := s.protection.LastRaid; r != nil {
		handledUntil = protocol.ValueOr(r.UndoneAt, r.DetectedAt)
	}
	for _, n := range rows.Newcomers {
		s.newcomers[n.User] = n
		s.allowances.AddJoin(n.JoinedAt)
	}
	for _, n := range rows.Newcomers[max(0, len(rows.Newcomers)-s.protection.Settings.JoinThreshold):] {
		if n.JoinedAt > handledUntil {
			s.detector.joins = append(s.detector.joins, joinOf(n))
		}
	}
}

func (s *State) getRaidProtection(t turn.Turn, _ protocol.GetRaidProtection) (turn.Outcome, error) {
	return turn.Outcome{Reply: describeProtection(s.protection, t.Now)}, nil
}

func describeProtection(p persistence.RaidProtection, now protocol.Instant) *protocol.RaidProtection {
	described := &protocol.RaidProtection{Settings: p.Settings, LastRaid: p.LastRaid}
	if p.InvitesPausedUntil > now {
		described.InvitesPausedUntil = &p.InvitesPausedUntil
	}
	if p.HoldUntil > now {
		described.HoldUntil = &p.HoldUntil
	}
	return described
}

func (s *State) updateRaidSettings(t turn.Turn, req protocol.UpdateRaidSettings) (turn.Outcome, error) {
	if err := t.Base.Merge(&req, s.protection.Settings); err != nil {
		return turn.Outcome{}, err
	}
	p, old := s.protection, s.protection.Settings
	p.Settings = protocol.RaidSettings{
		JoinThreshold:     protocol.ValueOr(req.JoinThreshold, old.JoinThreshold),
		MessageThreshold:  protocol.ValueOr(req.MessageThreshold, old.MessageThreshold),
		WindowSeconds:     protocol.ValueOr(req.WindowSeconds, old.WindowSeconds),
		PauseInvites:      protocol.ValueOr(req.PauseInvites, old.PauseInvites),
		HoldNewcomers:     protocol.ValueOr(req.HoldNewcomers, old.HoldNewcomers),
		LockdownSeconds:   protocol.ValueOr(req.LockdownSeconds, old.LockdownSeconds),
		MinAccountSeconds: protocol.ValueOr(req.MinAccountSeconds, old.MinAccountSeconds),
		MinMemberSeconds:  protocol.ValueOr(req.MinMemberSeconds, old.MinMemberSeconds),
		HoldReported:      protocol.ValueOr(req.HoldReported, old.HoldReported),
	}
	p.IsDetectionChosen = p.IsDetectionChosen || req.JoinThreshold != nil || req.MessageThreshold != nil || req.HoldNewcomers != nil
	p.IsHoldReportedChosen = p.IsHoldReportedChosen || req.HoldReported != nil
	return s.changeProtection(t, p)
}

func (s *State) setLockdown(t turn.Turn, req protocol.SetLockdown) (turn.Outcome, error) {
	endAfter := func(duration int) protocol.Instant {
		if duration == 0 {
			return 0 // not t.Now, which is still ahead for a node with a slower clock
		}
		return t.Now + seconds(duration)
	}
	p := s.protection
	if req.PauseSeconds != nil {
		p.InvitesPausedUntil = endAfter(*req.PauseSeconds)
	}
	if req.HoldSeconds != nil {
		since := t.Now - milliseconds(holdLookback)
		if r := p.LastRaid; r != nil && r.UndoneAt == nil && t.Now-r.DetectedAt < milliseconds(recentRaid) {
			since = min(since, r.Since)
		}
		p = withHold(p, since, endAfter(*req.HoldSeconds), t.Now)
	}
	return s.changeProtection(t, p)
}

// withHold holds those who have joined since a time, and those who are held already.
func withHold(p persistence.RaidProtection, since, until, now protocol.Instant) persistence.RaidProtection {
	if p.HoldUntil > now {
		since = min(since, p.HoldSince)
	}
	p.HoldSince, p.HoldUntil = since, until
	return p
}

func (s *State) changeProtection(t turn.Turn, p persistence.RaidProtection) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.StoreRaidProtection(ctx, t.Lease, s.id, p)
	}, func(t turn.Turn) (turn.Outcome, error) { return s.protectionChanged(t, p) })
}

// protectionChanged applies a stored row. Channels keep the permissions of the members whom it doesn't affect.
func (s *State) protectionChanged(t turn.Turn, p persistence.RaidProtection) (turn.Outcome, error) {
	var affected []protocol.UserID
	for user, n := range s.newcomers {
		if holdUnder(p, n, t.Now) != holdUnder(s.protection, n, t.Now) || watchedUntil(p, n, t.Now) != watchedUntil(s.protection, n, t.Now) {
			affected = append(affected, user)
		}
	}
	old := s.protection
	s.protection = p
	out, err := s.publishHolds(t, affected, turn.Outcome{Reply: describeProtection(p, t.Now)})
	if p.InvitesPausedUntil != old.InvitesPausedUntil || p.HoldUntil != old.HoldUntil {
		out.Events = append(out.Events, s.toMembers(protocol.EventLockdownChanged.With(s.lockdown(t.Now))))
	}
	return out, err
}

func (s *State) lockdown(now protocol.Instant) protocol.Lockdown {
	p := describeProtection(s.protection, now)
	return protocol.Lockdown{CommunityID: s.id, InvitesPausedUntil: p.InvitesPausedUntil, HoldUntil: p.HoldUntil}
}

// areInvitesPaused includes a raid whose lockdown is still queued behind its joins.
func (s *State) areInvitesPaused(now protocol.Instant) bool {
	return s.protection.InvitesPausedUntil > now ||
		s.detector.unstored != nil && !s.detector.unstored.OnlyAlerts && s.protection.Settings.PauseInvites
}
