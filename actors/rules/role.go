package rules

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// The actions of default roles, in the order in which clients show them.
const (
	adminAndCreatorActions = `CREATE_CHANNEL UPDATE_CHANNEL DELETE_CHANNEL READ_CHANNEL JOIN_CHANNEL
		CREATE_MEMBER UPDATE_MEMBER DELETE_MEMBER READ_MEMBER CREATE_MESSAGE DELETE_MESSAGE READ_MESSAGE
		CREATE_ROLE UPDATE_ROLE DELETE_ROLE READ_ROLE CREATE_INVITE DELETE_INVITE
		CREATE_ALIAS_GROUP UPDATE_ALIAS_GROUP DELETE_ALIAS_GROUP READ_ALIAS_GROUP
		CREATE_ALIAS_GROUP_MEMBER DELETE_ALIAS_GROUP_MEMBER READ_ALIAS_GROUP_MEMBER UPDATE_ALIAS_GROUP_MEMBER
		CREATE_REACTION DELETE_REACTION CAPTURE_REPLAY KICK_USER TIMEOUT_USER UNBAN_USER PIN_MESSAGE UNPIN_MESSAGE
		DELETE_ANY_MESSAGE VIEW_BAN_LIST VIEW_MODERATION_LOGS MUTE_PARTICIPANT`

	moderatorActions = `READ_COMMUNITY READ_CHANNEL READ_MEMBER READ_MESSAGE READ_ROLE CREATE_MESSAGE DELETE_MESSAGE
		CREATE_CHANNEL UPDATE_CHANNEL JOIN_CHANNEL CREATE_MEMBER UPDATE_MEMBER CREATE_REACTION DELETE_REACTION
		READ_ALIAS_GROUP READ_ALIAS_GROUP_MEMBER CAPTURE_REPLAY KICK_USER TIMEOUT_USER PIN_MESSAGE UNPIN_MESSAGE
		DELETE_ANY_MESSAGE VIEW_BAN_LIST MUTE_PARTICIPANT`

	memberActions = `READ_COMMUNITY READ_CHANNEL READ_MEMBER READ_MESSAGE CREATE_MESSAGE JOIN_CHANNEL
		CREATE_REACTION DELETE_REACTION READ_ALIAS_GROUP READ_ALIAS_GROUP_MEMBER CAPTURE_REPLAY`

	instanceAdminActions = `READ_INSTANCE_SETTINGS UPDATE_INSTANCE_SETTINGS READ_INSTANCE_STATS MANAGE_USER_STORAGE
		READ_USER UPDATE_USER BAN_USER DELETE_USER
		READ_INSTANCE_INVITE CREATE_INSTANCE_INVITE DELETE_INSTANCE_INVITE UPDATE_INSTANCE_INVITE`
)

// newDefaultRole returns a new default role. actions are separated by white space. Semaphore clients and nodes of
// earlier releases recognize default roles by their names, so the names cannot change.
func newDefaultRole(at protocol.Instant, kind protocol.RoleKind, name, actions string) protocol.Role {
	id := protocol.NewID[protocol.RoleID]()
	return protocol.Role{ID: id, Name: name, Actions: strings.Fields(actions), CreatedAt: at, IsDefault: true, Kind: kind}
}

// DefaultCommunityRoles returns the roles of a new community. The first one is Community Admin, which the founder gets.
func DefaultCommunityRoles(at protocol.Instant) []protocol.Role {
	return []protocol.Role{
		inCommunity(protocol.PositionAdmin, newDefaultRole(at, protocol.RoleCommunityAdmin, "Community Admin",
			"UPDATE_COMMUNITY DELETE_COMMUNITY READ_COMMUNITY "+adminAndCreatorActions+" BAN_USER")),
		inCommunity(protocol.PositionModerator, newDefaultRole(at, protocol.RoleModerator, "Moderator", moderatorActions)),
		MemberRole(at),
	}
}

// MemberRole returns the role that every new member of a community gets.
func MemberRole(at protocol.Instant) protocol.Role {
	return inCommunity(protocol.PositionMember, newDefaultRole(at, protocol.RoleMember, "Member", memberActions))
}

// inCommunity completes a default role of a community.
func inCommunity(position int, r protocol.Role) protocol.Role {
	r.Position, r.Hoist, r.Actions = position, true, NewRoleActions(r.Actions, protocol.EveryAction())
	return r
}

// DefaultInstanceRoles returns the roles of a new instance; the first one is Instance Admin. In Community Creator only
// CREATE_COMMUNITY has an effect. Its other actions remain because existing instances have stored them.
func DefaultInstanceRoles(at protocol.Instant) []protocol.Role {
	return []protocol.Role{
		newDefaultRole(at, protocol.RoleInstanceAdmin, "Instance Admin", instanceAdminActions),
		newDefaultRole(at, protocol.RoleCommunityCreator, "Community Creator",
			"CREATE_COMMUNITY READ_COMMUNITY "+adminAndCreatorActions),
		newDefaultRole(at, protocol.RoleUserManager, "User Manager",
			"READ_USER UPDATE_USER BAN_USER UNBAN_USER MANAGE_USER_STORAGE READ_INSTANCE_STATS"),
		newDefaultRole(at, protocol.RoleInviteManager, "Invite Manager",
			"READ_INSTANCE_INVITE CREATE_INSTANCE_INVITE DELETE_INSTANCE_INVITE UPDATE_INSTANCE_INVITE"),
	}
}

// instanceActions are the actions that have an effect in an instance role.
const instanceActions = instanceAdminActions +
	" CREATE_COMMUNITY READ_ALL_COMMUNITIES DELETE_COMMUNITY UNBAN_USER READ_MEMBER"

// CheckInstanceActions returns an error that names the actions that an instance role cannot get: unknown ones, and
// actions that only have an effect in a community. The role's previous actions (before) are always accepted.
func CheckInstanceActions(actions, before []string) error {
	allowed := slices.Concat(strings.Fields(instanceActions), before)
	refused := slices.DeleteFunc(Distinct(actions), func(a string) bool { return slices.Contains(allowed, a) })
	if len(refused) == 0 {
		return nil
	}
	return protocol.BadRequest(protocol.ReasonPermissionNotForServer, "Actions not valid for instance roles: "+strings.Join(refused, ", "))
}

// CheckRoleAssignment returns an error if the caller may not assign or remove an instance role. The caller needs
// every action of that role. callerRoles are the caller's own instance roles.
//
// There is one exception, so that Instance Admins can assign all default roles. For example, User Manager has UNBAN_USER,
// which Instance Admin lacks, but an Instance Admin may still assign User Manager. The exception covers only the differences
// between the roles as DefaultInstanceRoles defines them. Later edits of roles do not widen it.
func CheckRoleAssignment(isInstanceOwner bool, callerRoles []protocol.Role, role protocol.Role) error {
	grantable := actionsOf(callerRoles...)
	isInstanceAdmin := func(r protocol.Role) bool { return r.Kind == protocol.RoleInstanceAdmin }
	if slices.ContainsFunc(callerRoles, isInstanceAdmin) {
		defaults := DefaultInstanceRoles(0) // 0: the time of creation does not matter here
		originalAdmin := defaults[0]
		for _, original := range defaults {
			if original.Kind == role.Kind {
				grantable = grantable.Union(actionsOf(original).Without(actionsOf(originalAdmin))) // such as UNBAN_USER for User Manager
			}
		}
	}
	return CheckGrant(isInstanceOwner, grantable, role.Actions)
}

// CheckAccountChange returns an error if the caller may not change or delete an account. The caller must be allowed to
// remove every instance role of that account.
func CheckAccountChange(isInstanceOwner bool, callerRoles, accountRoles []protocol.Role) error {
	for _, r := range accountRoles {
		if CheckRoleAssignment(isInstanceOwner, callerRoles, r) != nil {
			missing := strings.Join(actionsOf(accountRoles...).Without(actionsOf(callerRoles...)).Names(), ", ")
			return protocol.Forbidden(protocol.ReasonOutranked, "Cannot change a user who has permissions that you do not have: "+missing)
		}
	}
	return nil
}

func actionsOf(roles ...protocol.Role) (all protocol.ActionSet) {
	for _, r := range roles {
		all = all.Union(protocol.ParseActionSet(r.Actions))
	}
	return all
}

// AdministratorActions returns what Discord's Administrator stands for: all but what only a guild's owner can do.
func AdministratorActions() protocol.ActionSet {
	return actionsOf(DefaultCommunityRoles(0)...).Without(protocol.NewActionSet(protocol.ActionDeleteCommunity))
}

// Grantable returns what a member with some actions may grant. DELETE_MESSAGE, which no setting shows, adds nothing to DELETE_ANY_MESSAGE.
func Grantable(held protocol.ActionSet) protocol.ActionSet {
	if held.Has(protocol.ActionDeleteAnyMessage) {
		return held.Union(protocol.NewActionSet(protocol.ActionDeleteMessage))
	}
	return held
}

// CheckGrant returns an error that names the actions which the caller lacks, and therefore may not grant or revoke.
func CheckGrant(isInstanceOwner bool, callerActions protocol.ActionSet, actions []string) error {
	if isInstanceOwner {
		return nil
	}
	missing := slices.DeleteFunc(Distinct(actions), func(name string) bool {
		a, isKnown := protocol.ParseAction(name)
		return isKnown && callerActions.Has(a)
	})
	if len(missing) == 0 {
		return nil
	}
	return protocol.Forbidden(protocol.ReasonPermissionNotHeld, "Cannot grant permissions you do not have: "+strings.Join(missing, ", "))
}

// Distinct returns a list without repeated values, in the same order. It never returns nil.
func Distinct[T comparable](list []T) []T {
	result := make([]T, 0, len(list))
	seen := make(map[T]bool, len(list))
	for _, v := range list {
		if !seen[v] {
			seen[v] = true
			result = append(result, v)
		}
	}
	return result
}
