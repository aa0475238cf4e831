package rules

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

// RoleActions returns the list of a community's role that has exactly these actions. Splits come last, as when Postgres
// returns the role.
func RoleActions(names []string) []string {
	return withSplitsOf(names, protocol.ParseActionSet(names))
}

func withSplitsOf(names []string, all protocol.ActionSet) []string {
	older := protocol.WithoutSplits(Distinct(names))
	return append(older, all.Without(protocol.ParseActionSet(older)).Names()...)
}

// NewRoleActions returns the actions of a role that is created by a program which may not know all splits. Each action
// brings its splits, if they are grantable and the program names none of their generation.
func NewRoleActions(names []string, grantable protocol.ActionSet) []string {
	named := protocol.ParseActionSet(names)
	all := named
	for _, s := range protocol.Splits() {
		if named.Has(s.Parent) && grantable.Has(s.Action) && !overlap(named, s.Generation) {
			all = all.Union(protocol.NewActionSet(s.Action))
		}
	}
	return withSplitsOf(names, all)
}

// ChangedRoleActions is NewRoleActions for a role that had the actions before. An action that is added brings its
// grantable splits. A split that is not named stays, unless its parent goes or another split of its generation is named.
func ChangedRoleActions(names []string, before, grantable protocol.ActionSet) []string {
	named := protocol.ParseActionSet(names)
	added, dropped, all := named.Without(before), before.Without(named), named
	for _, s := range protocol.Splits() {
		stays := before.Has(s.Action) && !dropped.Has(s.Parent) && !overlap(named, s.Generation)
		if stays || added.Has(s.Parent) && grantable.Has(s.Action) {
			all = all.Union(protocol.NewActionSet(s.Action))
		}
	}
	return withSplitsOf(names, all)
}

// WithoutDeclinedSplits returns a role's new actions without the splits that the caller knows and hasn't named. A client of
// Semaphore Chat 0.9 or later knows its generation, so if it names none of these, its user has turned them all off.
func WithoutDeclinedSplits(caller protocol.Caller, actions, named []string) []string {
	all := protocol.ParseActionSet(actions)
	for _, s := range protocol.Splits() {
		if caller.UsesFlags && s.Generation.Has(protocol.ActionSpeak) && !slices.Contains(named, s.Action.String()) {
			all = all.Without(protocol.NewActionSet(s.Action))
		}
	}
	return withSplitsOf(actions, all)
}

// DecideReplies returns a role's new actions with or without REPLY_IN_THREADS. Unlike other splits, it works without its
// parent and is newer than exact lists. So it comes and goes with CREATE_MESSAGE, unless the request says what is wanted.
func DecideReplies(names []string, before, grantable protocol.ActionSet, wanted *bool) []string {
	all := protocol.ParseActionSet(names)
	gained, lost := repliesFollowing(all.Without(before)), before.Without(all).Has(protocol.ActionCreateMessage)
	byDefault := !lost && overlap(all.Union(before), replying) || overlap(gained, replying) && overlap(grantable, replying)
	if protocol.ValueOr(wanted, byDefault) {
		return withSplitsOf(names, all.Union(replying))
	}
	return withSplitsOf(names, all.Without(replying))
}

func overlap(a, b protocol.ActionSet) bool { return a.Without(b) != a }

var selfAssignableActions = protocol.ParseActionSet(strings.Fields(memberActions)).WithSplits().
	Without(protocol.NewActionSet(protocol.ActionMentionEveryone))

// SelfAssignableActions returns the actions that members may give themselves: those with which they take part. It lists
// what is allowed, so that a new action is refused until somebody decides.
func SelfAssignableActions() protocol.ActionSet { return selfAssignableActions }

// CheckSelfAssignable returns an error if a role is self-assignable and would give a moderating permission, either
// itself or through allowed, the actions that overrides allow it.
func CheckSelfAssignable(r protocol.Role, allowed protocol.ActionSet) error {
	refused := actionsOf(r).Union(allowed).Without(selfAssignableActions)
	switch {
	case !r.SelfAssignable:
		return nil
	case r.IsDefault:
		return protocol.BadRequest(protocol.ReasonDefaultRole, "Default roles cannot be self-assignable")
	case !refused.IsEmpty():
		return protocol.BadRequest(protocol.ReasonSelfAssignableRoleModerates,
			`Members can choose the role "`+r.Name+`" themselves, so it cannot have: `+strings.Join(refused.Names(), ", "))
	}
	return nil
}
