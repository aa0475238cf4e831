package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// sanction is a ban, kick or timeout, or the end of one, that members get an event about.
type sanction struct {
	act   persistence.ModerationAct
	event func(moderator protocol.UserID, reason *string) protocol.Event

	// reachesTarget must be false unless the target is or has just been a member, or a moderator could show a text to any user.
	reachesTarget bool
	botsOnly      bool // apart from the target
}

// awaitSanction is turn.Await for a sanction. next also gets the members to pass to withSanctionEvents.
func (s *State) awaitSanction(
	store func(context.Context) error, next func(t turn.Turn, logReaders []protocol.UserID) (turn.Outcome, error),
) (turn.Outcome, error) {
	var candidates []protocol.UserID
	for _, topic := range s.topicsOfPossibleObservers(func(u protocol.UserID) bool { return readsLog(s.member(u)) }) {
		candidates = append(candidates, topic.ID)
	}
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.UserID, error) {
		if len(candidates) == 0 {
			return nil, store(ctx)
		}
		readers, err := s.db.MeetingFactorPolicy(ctx, candidates)
		if err != nil {
			return nil, err
		}
		return readers, store(ctx)
	}, next)
}

func readsLog(m rules.Member) bool {
	return rules.CommunityActions(m).Has(protocol.ActionViewModerationLogs)
}

// withSanctionEvents puts the events about sanctions before those of an outcome. Readers of the moderation log get the moderator
// and the reason, the target gets the reason, and other members get neither. The state must already show the sanctions.
//
// An event can leave out only one topic. So the sockets that get more join a topic of their own while the events pass the relays.
func (s *State) withSanctionEvents(out turn.Outcome, now protocol.Instant, logReaders []protocol.UserID, list ...sanction) turn.Outcome {
	if len(list) == 0 {
		return out
	}
	readers := slices.DeleteFunc(logReaders, func(u protocol.UserID) bool {
		m := s.member(u)
		m.Suspended = s.isSuspended(u) && s.timeouts[u] > now
		return !readsLog(m)
	})
	informed := slices.Clone(readers)
	informedTopic, members := protocol.AliasTopic(protocol.NewRandomID[protocol.AliasGroupID]()), protocol.CommunityTopic(s.id)
	hasBots := s.hasBots()
	var events []protocol.Event
	for _, c := range list {
		full := c.event(c.act.Moderator, c.act.Reason).To(informedTopic)
		if target := c.act.Target; c.reachesTarget && !slices.Contains(readers, target) {
			full.Without = protocol.UserTopic(target)
			events = append(events, c.event(protocol.UserID{}, c.act.Reason).To(full.Without))
			if s.roster.has(target) {
				informed = append(informed, target)
			}
		}
		bare := c.event(protocol.UserID{}, nil /* reason */).To(members)
		bare.Without = informedTopic
		full.BotsOnly, bare.BotsOnly = c.botsOnly, c.botsOnly
		if hasBots || !c.botsOnly {
			events = append(events, full, bare)
		}
	}
	out.Events = append(events, out.Events...)
	if len(informed) > 0 { // an empty MoveSockets.Only would select all members
		join := protocol.MoveSockets{SocketsOf: members, Only: informed, Join: []protocol.Topic{informedTopic}}
		out.MoveSockets = append(out.MoveSockets, join)
		out.RemoveSockets = append(out.RemoveSockets, protocol.RemoveSockets{Topics: []protocol.Topic{informedTopic}})
	}
	return out
}

func (s *State) endOfBan(act persistence.ModerationAct) sanction {
	return sanction{act: act, event: func(by protocol.UserID, _ *string) protocol.Event {
		return protocol.EventUserUnbanned.With(protocol.UserUnbanned{CommunityID: s.id, UserID: act.Target, ModeratorID: by})
	}}
}

// removal returns the sanction of a kick or a ban. until is the end of a ban; nil: never.
func (s *State) removal(act persistence.ModerationAct, until *protocol.Instant) sanction {
	return sanction{act: act, reachesTarget: s.roster.has(act.Target), event: func(by protocol.UserID, reason *string) protocol.Event {
		if act.Action == protocol.LogKick {
			return protocol.EventUserKicked.With(protocol.UserKicked{
				CommunityID: s.id, UserID: act.Target, ModeratorID: by, Reason: reason,
			})
		}
		return protocol.EventUserBanned.With(protocol.UserBanned{
			CommunityID: s.id, UserID: act.Target, ModeratorID: by, Reason: reason, ExpiresAt: until,
		})
	}}
}
