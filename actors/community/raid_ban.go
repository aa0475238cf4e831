package community

import (
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const defaultReviewPeriod = time.Hour

func (s *State) grantNewcomers(t turn.Turn, req protocol.ReviewNewcomers) (turn.Outcome, error) {
	since := t.Now - milliseconds(defaultReviewPeriod)
	if req.Minutes > 0 {
		since = t.Now - 60*seconds(req.Minutes)
	} else if raid := s.protection.LastRaid; raid != nil {
		since = raid.Since
	}
	grant := &protocol.NewcomersGrant{Now: t.Now, Since: max(since, protocol.NewcomersSince(t.Now))}
	for _, c := range s.channels {
		if s.channelActions(t.Caller, c).Has(protocol.ActionReadMessage) {
			grant.Channels = append(grant.Channels, c.ID)
		}
	}
	return turn.Outcome{Reply: grant}, nil
}

// banRaiders is banMember for many newcomers. The lockdown goes on, because more raiders may be coming.
func (s *State) banRaiders(t turn.Turn, req protocol.BanRaiders) (turn.Outcome, error) {
	ban := persistence.RaidBan{
		Act:   s.newAct(t, protocol.UserID{}, protocol.LogBan, req.Reason),
		Users: slices.DeleteFunc(slices.Clone(req.UserIDs), func(user protocol.UserID) bool { return !s.outranks(t.Caller, user) }),
	}
	ban.Act.Cleanup.Since = req.CleanupSince(t.Now)
	ban.Act.LowerBots = s.botsBelow(t.Caller)
	if since := ban.Act.Cleanup.Since; since != 0 {
		ban.DeleteMessageSeconds = int((t.Now-since)/seconds(60)+1) * 60 // the log shows whole minutes
	}
	if last := s.protection.LastRaid; last != nil {
		ban.Raid = new(*last)
		ban.Raid.UndoneAt = new(protocol.ValueOr(last.UndoneAt, t.Now))
	}
	return s.removeRaiders(t, ban)
}

// kickRaiders leaves the raid and its report open, for someone who can ban the accounts.
func (s *State) kickRaiders(t turn.Turn, req protocol.KickRaiders) (turn.Outcome, error) {
	isSpared := func(user protocol.UserID) bool { return !s.roster.has(user) || !s.outranks(t.Caller, user) }
	act := s.newAct(t, protocol.UserID{}, protocol.LogKick, req.Reason)
	var err error
	if act.Cleanup, err = s.cleanupTerms(t, req.DeleteMessageSeconds); err != nil {
		return turn.Outcome{}, err
	}
	return s.removeRaiders(t, persistence.RaidBan{
		Act: act, Users: slices.DeleteFunc(slices.Clone(req.UserIDs), isSpared),
		DeleteMessageSeconds: protocol.ValueOr(req.DeleteMessageSeconds, 0),
	})
}

func (s *State) removeRaiders(t turn.Turn, ban persistence.RaidBan) (turn.Outcome, error) {
	var banned persistence.BannedRaiders
	return s.awaitSanction(func(ctx context.Context) (err error) {
		banned, err = s.db.BanRaiders(ctx, t.Lease, ban)
		return err
	}, func(t turn.Turn, logReaders []protocol.UserID) (turn.Outcome, error) {
		if len(banned.Users) == 0 {
			return turn.Outcome{Reply: &protocol.BannedRaiders{UserIDs: banned.Users}}, nil
		}
		removals := append(s.raidRemovals(ban.Act, banned.Users), s.botKicks(ban.Act, banned.Lost.Bots)...)
		out, err := s.raidersBanned(t, ban, banned)
		return s.withSanctionEvents(out, t.Now, logReaders, removals...), err
	})
}

// raidersBanned updates the state after a RaidBan, and closes the raid's report.
func (s *State) raidersBanned(t turn.Turn, ban persistence.RaidBan, banned persistence.BannedRaiders) (turn.Outcome, error) {
	if ban.Act.Action != protocol.LogKick {
		s.protection.LastRaid, s.detector.joins, s.detector.texts = ban.Raid, nil, nil
	}
	out, err := s.membersRemoved(t, banned.Users, banned.Lost, &protocol.BannedRaiders{UserIDs: banned.Users})
	if ban.Raid != nil {
		out.Messages = append(out.Messages, s.closeRaidAlert(ban.Raid.ID, ban.Act.Moderator, protocol.ReportResolved))
	}
	return out, err
}

// membersRemoved is memberRemoved for many users and the bots that went with them, with one request to each channel.
func (s *State) membersRemoved(t turn.Turn, users []protocol.UserID, lost persistence.LostAccess, reply any) (turn.Outcome, error) {
	users = slices.Concat(users, lost.Bots)
	var events []protocol.Event
	members := slices.DeleteFunc(slices.Clone(users), func(user protocol.UserID) bool { return !s.roster.has(user) })
	for _, user := range members {
		events = append(events, s.forgetMember(t.Now, user)...)
	}
	left := s.leaveMessage(rules.Distinct(lost.Aliases))
	out, err := s.invalidateAccess(t, users, replyIfAcknowledged(turn.Outcome{Reply: reply}), events...)
	out.MoveSockets = []protocol.MoveSockets{{SocketsOf: protocol.CommunityTopic(s.id), Only: users, Leave: left.Topics()}}
	for _, user := range members {
		out.Messages = append(out.Messages, toUser(user, left))
	}
	return out, err
}

// raidRemovals reports each ban to its member and to bots. Everyone else gets only the first, because clients reload
// their lists after each.
func (s *State) raidRemovals(act persistence.ModerationAct, users []protocol.UserID) []sanction {
	list := make([]sanction, len(users))
	for i, user := range users {
		act.Target = user
		list[i] = s.removal(act, nil /* until */)
		list[i].botsOnly = i > 0
	}
	return list
}
