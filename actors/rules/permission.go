package rules

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// This file decides what a user may do in a community and its channels. Queries use the part about reading in the form of the SQL
// functions community_permission and channel_permission. TestPermissionsAgreeWithRules in package persistence compares them.

// Member is a user's standing in a community.
type Member struct {
	User          protocol.UserID
	Joined        bool // false for outsiders, and so for banned users
	InstanceOwner bool
	Roles         []protocol.RoleID
	RoleActions   protocol.ActionSet // of all the user's roles in the community
	FromDiscord   bool               // the community's roles come from there; see IsConfined and ReadingNeedsJoining

	// These never take away reading.
	Pending   bool // the member has not accepted the community's rules
	TimedOut  bool
	Held      bool // see protocol.Hold
	Suspended bool // a timeout also takes away moderating and managing
}

// Channel is what decides about a channel for one user. The zero value is any public channel without overrides.
type Channel struct {
	Private bool
	Listing Listing // of the user; matters only if the channel is private
	// OpenRoles are the roles whose override can open a private channel. Only a request that says so adds one. So what a category or
	// an earlier release has allowed opens nothing.
	OpenRoles []protocol.RoleID
	Archived  bool
	Voice     bool
	Overrides *Overrides
}

// Listing says whether a member is on the list of a private channel.
type Listing uint8

// The listings. Requests only make Listed.
const (
	NotListed Listing = iota
	Listed
	ListedByRoles // was listed, but couldn't read, when a listing gave nothing by itself: roles and overrides still decide
)

// excludes reports whether a channel is private, and open neither to a member nor to one of their roles.
func (c Channel) excludes(m Member) bool {
	return c.Private && c.Listing == NotListed && !slices.ContainsFunc(m.Roles, c.isOpenTo)
}

func (c Channel) isOpenTo(role protocol.RoleID) bool {
	return slices.Contains(c.OpenRoles, role) && c.Overrides.AllowedTo(role).Has(protocol.ActionReadChannel)
}

// ReadingNeedsJoining reports whether a channel's messages are only for those who can join its call, as on Discord.
func ReadingNeedsJoining(fromDiscord, voice bool) bool { return fromDiscord && voice }

var (
	seeing  = protocol.NewActionSet(protocol.ActionReadChannel)
	viewing = protocol.NewActionSet(protocol.ActionReadChannel, protocol.ActionReadMessage)
	reading = viewing.Union(protocol.NewActionSet(protocol.ActionReadCommunity, protocol.ActionReadMember, protocol.ActionReadRole,
		protocol.ActionReadAliasGroup, protocol.ActionReadAliasGroupMember))

	replying        = protocol.NewActionSet(protocol.ActionReplyInThreads)
	partsOfMessages = protocol.NewActionSet(protocol.ActionAttachFiles, protocol.ActionMentionEveryone, protocol.ActionEmbedLinks,
		protocol.ActionCreatePoll)
	speaking     = protocol.NewActionSet(protocol.ActionSpeak, protocol.ActionVideo, protocol.ActionScreenShare)
	partsOfCalls = speaking.Union(protocol.NewActionSet(protocol.ActionCaptureReplay, protocol.ActionMuteParticipant,
		protocol.ActionMoveParticipant, protocol.ActionReadSoundboardSound))

	timeoutMask = protocol.NewActionSet(protocol.ActionCreateMessage, protocol.ActionCreateReaction).Union(replying).Union(partsOfMessages).Union(speaking)
	archiveMask = timeoutMask.Union(partsOfCalls).Union(protocol.NewActionSet(protocol.ActionJoinChannel,
		protocol.ActionPinMessage, protocol.ActionUnpinMessage))
	chatMask = timeoutMask.Without(speaking).Union(protocol.NewActionSet(protocol.ActionReadMessage, protocol.ActionPinMessage,
		protocol.ActionUnpinMessage, protocol.ActionDeleteMessage, protocol.ActionDeleteAnyMessage, protocol.ActionDeleteReaction,
		protocol.ActionManageThreads))
	pendingMask = protocol.EveryAction().Without(reading).Without(protocol.NewActionSet(protocol.ActionJoinChannel))

	suspensionMask = protocol.ActionsNeedingFactor.Union(protocol.NewActionSet(protocol.ActionPinMessage, protocol.ActionUnpinMessage,
		protocol.ActionCreateInvite, protocol.ActionCreateEvents))
)

// CommunityActions returns what a member may do in the community itself. An instance owner needs no role.
func CommunityActions(m Member) protocol.ActionSet {
	switch {
	case m.InstanceOwner:
	case m.Pending || m.Held:
		return m.granted().Without(pendingMask)
	case m.Suspended:
		return m.granted().Without(suspensionMask)
	}
	return m.granted()
}

func (m Member) granted() protocol.ActionSet {
	switch {
	case !m.Joined:
		return protocol.ActionSet{}
	case m.InstanceOwner:
		return protocol.EveryAction()
	}
	return m.RoleActions
}

// ChannelActions returns what a member may do in a channel. It also decides what reaches a user unasked, such as events,
// notifications and unread counts. So it gives nothing to an instance owner who has not joined; see CallerActions.
func ChannelActions(m Member, c Channel) protocol.ActionSet {
	var d decision
	d.decide(m, c)
	return d.actions
}

// DeniedByOverrides returns the actions that a channel's overrides take from a member, or would if the member had them.
func DeniedByOverrides(m Member, c Channel) protocol.ActionSet {
	var d decision
	d.decide(m, c)
	return d.denied
}

// decision is the state of the rule between its steps.
type decision struct {
	actions         protocol.ActionSet
	allowed, denied protocol.ActionSet                          // by the overrides so far
	decidedBy       map[protocol.Action]protocol.PermissionRule // nil unless the caller wants an explanation
}

// decide is the rule.
func (d *decision) decide(m Member, c Channel) {
	if !m.Joined {
		return
	}
	d.actions = m.granted()
	if m.InstanceOwner {
		d.note(protocol.RuleOwner, d.actions)
	} else {
		d.applyOverrides(m, c)
		isChatClosed := ReadingNeedsJoining(m.FromDiscord, c.Voice) && !d.actions.Has(protocol.ActionJoinChannel)
		d.removeIf(isChatClosed, protocol.RuleImplied, chatMask)
		d.removeIf(m.TimedOut, protocol.RuleTimeout, timeoutMask)
		d.removeIf(m.Suspended, protocol.RuleTimeout, suspensionMask)
		d.removeIf(m.Pending, protocol.RulePending, pendingMask)
		d.removeIf(m.Held, protocol.RuleHold, pendingMask)
	}
	d.removeIf(c.Archived, protocol.RuleArchived, archiveMask)
	d.removeIf(d.denied.Has(protocol.ActionReadChannel), protocol.RuleHidden, protocol.EveryAction())
	d.removeIf(m.IsConfined() && !d.actions.Has(protocol.ActionReadChannel), protocol.RuleHidden, managing)
	d.removeIf(c.excludes(m), protocol.RulePrivate, protocol.EveryAction())
}

func (d *decision) applyOverrides(m Member, c Channel) {
	o, isListed := c.Overrides.orEmpty(), c.Private && c.Listing == Listed
	if c.Overrides == nil && !isListed {
		return
	}
	d.override(protocol.RuleEveryone, o.everyone)
	d.override(protocol.RuleRole, o.ofRoles(m.Roles))
	if isListed {
		d.override(protocol.RuleListed, effect{allow: seeing})
	}
	d.override(protocol.RuleMember, o.members[m.User])
	d.limitManaging(m)
	if d.allowed.Has(protocol.ActionReadChannel) {
		d.actions = d.actions.Union(viewing)
	}
	// Only overrides imply denials. A role that mutes others without being able to join calls keeps that permission.
	if DeniesWriting(d.denied) {
		d.override(protocol.RuleImplied, effect{deny: partsOfMessages.Without(d.denied)})
	}
	if d.denied.Has(protocol.ActionJoinChannel) {
		d.override(protocol.RuleImplied, effect{deny: partsOfCalls.Without(d.denied)})
	}
}

// DeniesWriting reports whether denials cover both the channel itself and its threads.
func DeniesWriting(denied protocol.ActionSet) bool {
	return denied.Has(protocol.ActionCreateMessage) && denied.Has(protocol.ActionReplyInThreads)
}

// withReplies makes what an override says about sending apply to threads too, unless it names them.
func (e effect) withReplies() effect {
	if !e.named().Has(protocol.ActionReplyInThreads) {
		e.allow, e.deny = repliesFollowing(e.allow), repliesFollowing(e.deny)
	}
	return e
}

// repliesFollowing adds replying in threads to a set that has sending.
func repliesFollowing(s protocol.ActionSet) protocol.ActionSet {
	if s.Has(protocol.ActionCreateMessage) {
		return s.Union(replying)
	}
	return s
}

// override removes what is denied, and then adds what is allowed.
func (d *decision) override(rule protocol.PermissionRule, e effect) {
	e = e.withReplies()
	d.actions = d.actions.Without(e.deny).Union(e.allow)
	d.allowed = d.allowed.Without(e.deny).Union(e.allow)
	d.denied = d.denied.Union(e.deny).Without(e.allow)
	d.note(rule, e.named())
}

func (d *decision) removeIf(applies bool, rule protocol.PermissionRule, actions protocol.ActionSet) {
	if applies {
		remaining := d.actions.Without(actions)
		d.note(rule, d.actions.Without(remaining))
		d.actions = remaining
	}
}

func (d *decision) note(rule protocol.PermissionRule, actions protocol.ActionSet) {
	for a := range d.decidedBy {
		if actions.Has(a) {
			d.decidedBy[a] = rule
		}
	}
}

// Explain says for each action that overrides can name whether a member has it in a channel, and which step of the rule
// decides that. roles are those of the community.
func Explain(m Member, c Channel, roles []protocol.Role) []protocol.PermissionDecision {
	d := decision{decidedBy: map[protocol.Action]protocol.PermissionRule{}}
	for _, a := range protocol.OverridableActions {
		d.decidedBy[a] = protocol.RuleRoles
	}
	d.decide(m, c)
	roles = slices.DeleteFunc(slices.Clone(roles), func(r protocol.Role) bool { return !slices.Contains(m.Roles, r.ID) })
	list := make([]protocol.PermissionDecision, len(protocol.OverridableActions))
	for i, a := range protocol.OverridableActions {
		allowed, rule, deciding := d.actions.Has(a), d.decidedBy[a], []protocol.RoleID{}
		for _, r := range roles {
			if rule == protocol.RuleRoles && actionsOf(r).Has(a) || rule == protocol.RuleRole && c.Overrides.roles[r.ID].withReplies().says(a, allowed) {
				deciding = append(deciding, r.ID)
			}
		}
		list[i] = protocol.PermissionDecision{Action: a.String(), Allowed: allowed, DecidedBy: rule, RoleIDs: deciding}
	}
	return list
}

// CallerActions returns what a request may do in the community or channel that it names. asMember is the result of
// CommunityActions or ChannelActions. An instance owner may do everything there, even without having joined.
func CallerActions(caller protocol.Caller, asMember protocol.ActionSet) protocol.ActionSet {
	if caller.Owner {
		return protocol.EveryAction()
	}
	return caller.Usable(asMember)
}

// ListsChannel reports whether a channel is in a member's list of channels. Members who manage channels find all of them
// there, also private and hidden ones in which they may do nothing, unless they are confined.
func ListsChannel(m Member, c Channel) bool {
	return m.granted().Has(protocol.ActionUpdateChannel) && !m.IsConfined() || ChannelActions(m, c).Has(protocol.ActionReadChannel)
}
