package community

import (
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// maxMemberEventsForBots limits the events about members whom one request changes, such as by removing the rules or restoring a role.
const maxMemberEventsForBots = 500

func (s *State) hasBots() bool { return s.botCount() > 0 }

// memberChangedEvents returns the event that tells bots of a member's present state, or nil if there are no bots.
func (s *State) memberChangedEvents(now protocol.Instant, user protocol.UserID, change string) []protocol.Event {
	if !s.hasBots() {
		return nil
	}
	payload := protocol.MemberChanged{
		CommunityID: s.id, UserID: user, Change: change, RoleIDs: append([]protocol.RoleID{} /* not null */, s.roster.rolesOf(user)...),
		Nickname: s.nicknameOf(user).Nickname, Pending: s.pending[user],
	}
	if until := s.timeouts[user]; until > now {
		payload.TimeoutUntil = &until
	}
	return []protocol.Event{protocol.EventMemberChanged.With(payload).ToBots(protocol.CommunityTopic(s.id))}
}

// withMemberUpdate adds the event for bots to the event about a changed member.
func (s *State) withMemberUpdate(now protocol.Instant, user protocol.UserID, events ...protocol.Event) []protocol.Event {
	if !s.roster.has(user) { // the timeout of a former member can be removed too
		return events
	}
	return slices.Concat(events, s.memberChangedEvents(now, user, protocol.MemberChangeUpdated))
}

// approveAll ends the pending state of all members, and returns the events for bots.
func (s *State) approveAll(now protocol.Instant) (events []protocol.Event) {
	approved := slices.Collect(maps.Keys(s.pending))
	clear(s.pending)
	for _, user := range approved[:min(len(approved), maxMemberEventsForBots)] {
		events = append(events, s.memberChangedEvents(now, user, protocol.MemberChangeUpdated)...)
	}
	return events
}

// channelMembersChangedEvents tells the bots that see a private channel of a change of its members, which they compute
// permissions from.
func (s *State) channelMembersChangedEvents(c protocol.Channel) []protocol.Event {
	if !s.hasBots() {
		return nil
	}
	e := s.channelEvent(protocol.EventChannelUpdated, c)
	return []protocol.Event{e.ToBots(e.Topics...)}
}

// isFirstBot reports whether a member is the only bot. Channels learn from their settings that there is one.
func (s *State) isFirstBot(user protocol.UserID) bool {
	_, isBot := s.roleOfBot(user)
	return isBot && s.botCount() == 1
}

// notifyBots tells the bots that may read the audit log, or all invites, of a change there.
func (s *State) notifyBots(t turn.Turn, m *protocol.NotifyBots) (out turn.Outcome, _ error) {
	event, permission := protocol.EventAuditLogChanged, protocol.AuditList.Permission
	if m.OfInvites {
		event, permission = protocol.EventInvitesChanged, protocol.CommunityInviteListAll.Permission
	}
	var bots []protocol.Topic
	for i := range s.roles {
		if bot := s.roles[i].BotID; bot != nil && s.member(*bot).RoleActions.Has(permission) {
			bots = append(bots, protocol.UserTopic(*bot))
		}
	}
	if len(bots) > 0 {
		out.Events = []protocol.Event{event.With(protocol.ListChanged{CommunityID: s.id, At: t.Now}).ToBots(bots...)}
	}
	return out, nil
}
