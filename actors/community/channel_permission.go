package community

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// viewer is the member whose permissions a reply reports.
type viewer struct {
	rules.Member
	timedOutUntil *protocol.Instant
	hold          *protocol.Hold
	lockdown      *protocol.Lockdown
	newcomer      rules.Member                         // someone with only the role Member
	everywhere    protocol.ActionSet                   // what the member may do even with channels that they can't read
	postingRoles  map[*rules.Overrides][]protocol.Role // those found so far
}

func (s *State) viewerOf(m rules.Member, now protocol.Instant) viewer {
	v := viewer{Member: m, postingRoles: map[*rules.Overrides][]protocol.Role{}, newcomer: s.holderOf(protocol.Role{})}
	if lockdown := s.lockdown(now); lockdown.InvitesPausedUntil != nil || lockdown.HoldUntil != nil {
		v.lockdown = &lockdown
	}
	if until := s.timeouts[m.User]; until > now && !m.InstanceOwner {
		v.TimedOut, v.timedOutUntil = true, &until
	}
	v.Suspended = v.TimedOut && s.isSuspended(m.User)
	if hold := s.holdOf(m, now); hold.Until != 0 {
		v.Held, v.hold = true, &hold
	}
	actions, managing := rules.CommunityActions(v.Member), protocol.NewActionSet(protocol.ActionManageChannelPermissions)
	if s.managesAllChannels(m, actions) {
		managing = managing.Union(channelManagement)
	}
	if !m.IsConfined() {
		v.everywhere = managing.Without(managing.Without(actions))
	}
	return v
}

// channelForViewer is channelFor, except that the requests of an instance owner enter every channel.
func (s *State) channelForViewer(c protocol.Channel, v viewer) rules.Channel {
	facts := s.channelFor(c, v.User)
	if v.InstanceOwner {
		facts.Listing = rules.Listed
	}
	return facts
}

func (s *State) listMyPermissions(t turn.Turn, _ protocol.ListMyPermissions) (turn.Outcome, error) {
	return turn.Outcome{Reply: s.communityPermissions(s.viewerOf(s.callerAsMember(t.Caller), t.Now))}, nil
}

func (s *State) getMyPermissions(t turn.Turn, req protocol.GetMyPermissions) (turn.Outcome, error) {
	c, exists := s.channelByID(req.ID)
	switch {
	case !exists && t.Caller.Owner:
		return turn.Outcome{}, errNoChannel
	case !exists || !s.lists(t.Caller, c):
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return turn.Outcome{Reply: new(s.channelPermissions(s.viewerOf(s.callerAsMember(t.Caller), t.Now), c))}, nil
}

func (s *State) viewAsRole(t turn.Turn, req protocol.ViewAsRole) (turn.Outcome, error) {
	role, exists := s.roleByID(req.RoleID)
	if !exists {
		return turn.Outcome{}, errNoRole
	}
	reply := s.communityPermissions(s.viewerOf(s.holderOf(role), t.Now))
	reply.Channels = slices.DeleteFunc(reply.Channels, func(p protocol.ChannelPermissions) bool {
		_, err := s.channelToManage(t.Caller, p.ChannelID, protocol.ActionReadChannel)
		return err != nil
	})
	return turn.Outcome{Reply: reply}, nil
}

// holderOf returns a member who has a role besides Member, which everybody gets when they join.
func (s *State) holderOf(role protocol.Role) rules.Member {
	member, _ := s.defaultRole(protocol.RoleMember) // without one, the zero role adds nothing
	holder := rules.HolderOf(role, member)
	holder.FromDiscord = s.fromDiscord
	return holder
}

func (s *State) explainPermissions(t turn.Turn, req protocol.ExplainPermissions) (turn.Outcome, error) {
	c, err := s.channelToManage(t.Caller, req.ID, protocol.ActionReadChannel)
	switch {
	case err != nil:
		return turn.Outcome{}, err
	case !s.roster.has(req.UserID):
		return turn.Outcome{}, errNoMembership
	}
	v := s.viewerOf(s.member(req.UserID), t.Now)
	decisions := rules.Explain(v.Member, s.channelForViewer(c, v), rules.HighestFirst(s.roles))
	return turn.Outcome{Reply: &protocol.PermissionExplanation{ChannelID: c.ID, UserID: req.UserID, Decisions: decisions}}, nil
}

func (s *State) listOutsiders(t turn.Turn, req protocol.ListOutsiders) (turn.Outcome, error) {
	c, exists := s.channelByID(req.ID)
	if !exists || !t.Caller.Owner && !s.canRead(c, t.Caller.UserID) {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	reply := &protocol.Outsiders{UserIDs: []protocol.UserID{}}
	for _, user := range askedUsers(req.UserIDs) {
		if s.roster.has(user) && !s.canRead(c, user) {
			reply.UserIDs = append(reply.UserIDs, user)
		}
	}
	return turn.Outcome{Reply: reply}, nil
}

func (s *State) communityPermissions(v viewer) *protocol.CommunityPermissions {
	reply := &protocol.CommunityPermissions{
		CommunityID: s.id, Actions: rules.CommunityActions(v.Member).Names(), Channels: []protocol.ChannelPermissions{},
		OnlineCount: len(s.online), MemberCount: len(s.roster.members), Hold: v.hold, Lockdown: v.lockdown,
	}
	for _, c := range s.channels {
		if rules.ListsChannel(v.Member, s.channelForViewer(c, v)) {
			reply.Channels = append(reply.Channels, s.channelPermissions(v, c))
		}
	}
	return reply
}

func (s *State) channelPermissions(v viewer, c protocol.Channel) protocol.ChannelPermissions {
	actions := rules.ChannelActions(v.Member, s.channelForViewer(c, v)).Union(v.everywhere)
	has := actions.Has
	p := protocol.ChannelPermissions{
		ChannelID: c.ID, Actions: actions.Names(), TimedOutUntil: v.timedOutUntil,
		View: has(protocol.ActionReadChannel), Post: has(protocol.ActionCreateMessage), ThreadReply: has(protocol.ActionReplyInThreads),
		Attach: has(protocol.ActionAttachFiles), React: has(protocol.ActionCreateReaction), Connect: has(protocol.ActionJoinChannel),
		Speak: has(protocol.ActionSpeak), Video: has(protocol.ActionVideo), Share: has(protocol.ActionScreenShare),
		ManagePermissions: has(protocol.ActionManageChannelPermissions), Pin: has(protocol.ActionPinMessage),
		DeleteAny: has(protocol.ActionDeleteAnyMessage), SeeRemoved: has(protocol.ActionDeleteAnyMessage),
		PostingRoleNames: []string{}, PostingRoleIDs: []protocol.RoleID{},
	}
	o := s.overridesOf(c.ID)
	newcomersRead := rules.ChannelActions(v.newcomer, rules.Channel{Overrides: o}).Has(protocol.ActionReadChannel)
	p.Restricted, p.OpenToRoles = s.isRestricted(c) || !newcomersRead, !c.IsPrivate && newcomersRead && o.HideOnlyFromMembers()
	if p.Post || !p.View || c.ArchivedAt != nil {
		return p
	}
	for _, r := range s.postingRoles(v, o) {
		p.PostingRoleNames, p.PostingRoleIDs = append(p.PostingRoleNames, r.Name), append(p.PostingRoleIDs, r.ID)
	}
	return p
}

// postingRoles returns the roles that alone suffice to post under some overrides, the highest first.
func (s *State) postingRoles(v viewer, o *rules.Overrides) []protocol.Role {
	roles, isKnown := v.postingRoles[o]
	if isKnown {
		return roles
	}
	for _, r := range s.roles {
		holder := rules.Member{Joined: true, Roles: []protocol.RoleID{r.ID}, RoleActions: s.roster.rights[r.ID].actions}
		if rules.ChannelActions(holder, rules.Channel{Overrides: o}).Has(protocol.ActionCreateMessage) {
			roles = append(roles, r)
		}
	}
	v.postingRoles[o] = rules.HighestFirst(roles)
	return v.postingRoles[o]
}
