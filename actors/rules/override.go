package rules

import (
	"bytes"
	"iter"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// effect is what one or more overrides do. The zero value inherits everything.
type effect struct{ allow, deny protocol.ActionSet }

func (e effect) named() protocol.ActionSet { return e.allow.Union(e.deny) }

func (e effect) with(other effect) effect {
	return effect{e.allow.Union(other.allow), e.deny.Union(other.deny)}
}

func (e effect) changedBy(next effect) protocol.ActionSet {
	return e.allow.SymmetricDifference(next.allow).Union(e.deny.SymmetricDifference(next.deny))
}

func (e effect) without(actions protocol.ActionSet) effect {
	return effect{e.allow.Without(actions), e.deny.Without(actions)}
}

func (e effect) says(a protocol.Action, allowed bool) bool {
	return allowed && e.allow.Has(a) || !allowed && e.deny.Has(a)
}

// about returns the part of the effect that names some actions.
func (e effect) about(actions ...protocol.Action) effect {
	return e.without(protocol.EveryAction().Without(protocol.NewActionSet(actions...)))
}

// Overrides are those of a channel or category. A value never changes, so channels can share it. nil means no overrides.
type Overrides struct {
	everyone effect
	roles    map[protocol.RoleID]effect
	members  map[protocol.UserID]effect
	all      effect // the union of the above
}

// NewOverrides returns the overrides of a valid list; see CheckOverrides. Entries that name no action are left out, and
// entries with the same target are combined.
func NewOverrides(list []protocol.Override) *Overrides {
	o := &Overrides{roles: map[protocol.RoleID]effect{}, members: map[protocol.UserID]effect{}}
	for _, entry := range list {
		e := effect{protocol.ParseActionSet(entry.Allow), protocol.ParseActionSet(entry.Deny)}
		o.all = o.all.with(e)
		switch {
		case e.named().IsEmpty():
		case entry.RoleID != nil:
			o.roles[*entry.RoleID] = o.roles[*entry.RoleID].with(e)
		case entry.UserID != nil:
			o.members[*entry.UserID] = o.members[*entry.UserID].with(e)
		default:
			o.everyone = o.everyone.with(e)
		}
	}
	if o.all.named().IsEmpty() {
		return nil
	}
	return o
}

var noOverrides = &Overrides{}

func (o *Overrides) orEmpty() *Overrides {
	if o == nil {
		return noOverrides
	}
	return o
}

func (o *Overrides) ofRoles(roles []protocol.RoleID) (all effect) {
	for _, id := range roles {
		all = all.with(o.roles[id].withReplies())
	}
	return all
}

// List returns the override for everyone, those of roles, and those of members, each ordered by id. It is never nil.
func (o *Overrides) List() []protocol.Override { return o.listOf(func(e effect) effect { return e }) }

// ListAbout is like List, but has only some actions.
func (o *Overrides) ListAbout(actions ...protocol.Action) []protocol.Override {
	return o.listOf(func(e effect) effect { return e.about(actions...) })
}

func (o *Overrides) listOf(part func(effect) effect) []protocol.Override {
	o, list := o.orEmpty(), []protocol.Override{}
	add := func(entry protocol.Override, e effect) {
		if e = part(e); !e.named().IsEmpty() {
			entry.Allow, entry.Deny = e.allow.Names(), e.deny.Names()
			list = append(list, entry)
		}
	}
	add(protocol.Override{TargetType: protocol.TargetEveryone}, o.everyone)
	for _, id := range slices.SortedFunc(maps.Keys(o.roles), func(a, b protocol.RoleID) int { return bytes.Compare(a[:], b[:]) }) {
		add(protocol.Override{TargetType: protocol.TargetRole, RoleID: &id}, o.roles[id])
	}
	for _, id := range slices.SortedFunc(maps.Keys(o.members), func(a, b protocol.UserID) int { return bytes.Compare(a[:], b[:]) }) {
		add(protocol.Override{TargetType: protocol.TargetMember, UserID: &id}, o.members[id])
	}
	return list
}

// Equal reports whether both have the same entries.
func (o *Overrides) Equal(other *Overrides) bool {
	o, other = o.orEmpty(), other.orEmpty()
	return o == other || o.everyone == other.everyone && maps.Equal(o.roles, other.roles) && maps.Equal(o.members, other.members)
}

// EqualView reports whether both show and hide the channel and its messages alike. For needsJoining, see ReadingNeedsJoining.
func (o *Overrides) EqualView(other *Overrides, needsJoining bool) bool {
	actions := []protocol.Action{protocol.ActionReadChannel}
	if needsJoining {
		actions = append(actions, protocol.ActionJoinChannel)
	}
	return NewOverrides(o.ListAbout(actions...)).Equal(NewOverrides(other.ListAbout(actions...)))
}

// NameView reports whether an override allows or denies seeing the channel.
func (o *Overrides) NameView() bool { return o.orEmpty().all.named().Has(protocol.ActionReadChannel) }

// Hide reports whether an override denies seeing the channel.
func (o *Overrides) Hide() bool { return o.orEmpty().all.deny.Has(protocol.ActionReadChannel) }

// HideOnlyFromMembers reports whether overrides deny seeing the channel, and all of those are of single members.
func (o *Overrides) HideOnlyFromMembers() bool {
	if !o.Hide() {
		return false
	}
	ofGroups := o.everyone.deny
	for _, e := range o.roles {
		ofGroups = ofGroups.Union(e.deny)
	}
	return !ofGroups.Has(protocol.ActionReadChannel)
}

// NameRole reports whether a role has an override.
func (o *Overrides) NameRole(id protocol.RoleID) bool { return o.orEmpty().roles[id] != effect{} }

// NameMember reports whether a member has an override.
func (o *Overrides) NameMember(id protocol.UserID) bool { return o.orEmpty().members[id] != effect{} }

// Members returns the users who have an override.
func (o *Overrides) Members() iter.Seq[protocol.UserID] { return maps.Keys(o.orEmpty().members) }

// AllowedTo returns what the override of a role allows.
func (o *Overrides) AllowedTo(role protocol.RoleID) protocol.ActionSet {
	return o.orEmpty().roles[role].allow
}

// DeniedTo returns what the override of a role denies.
func (o *Overrides) DeniedTo(role protocol.RoleID) protocol.ActionSet {
	return o.orEmpty().roles[role].deny
}

// With returns the overrides with valid entries in place of those that have their targets.
func (o *Overrides) With(entries ...protocol.Override) *Overrides {
	isReplaced := func(old protocol.Override) bool { return slices.ContainsFunc(entries, old.HasTargetOf) }
	return NewOverrides(append(slices.DeleteFunc(o.List(), isReplaced), entries...))
}

// CheckOverrides returns an error if a list from a client is malformed. It does not check that roles and members exist.
// more are the actions that it may name besides the usual ones.
func CheckOverrides(list []protocol.Override, more ...protocol.Action) error {
	seen := map[[16]byte]bool{}
	for _, entry := range list {
		var target [16]byte // zero: everyone
		switch hasRole, hasUser := entry.RoleID != nil && !entry.RoleID.IsZero(), entry.UserID != nil && !entry.UserID.IsZero(); {
		case entry.TargetType == protocol.TargetEveryone && entry.RoleID == nil && entry.UserID == nil:
		case entry.TargetType == protocol.TargetRole && hasRole && entry.UserID == nil:
			target = *entry.RoleID
		case entry.TargetType == protocol.TargetMember && hasUser && entry.RoleID == nil:
			target = *entry.UserID
		default:
			return invalid("overwrites", "target", "each overwrite must be for EVERYONE, a ROLE with a roleId, or a MEMBER with a userId")
		}
		if seen[target] {
			return invalid("overwrites", "arrayUnique", "overwrites must have at most one entry for everyone, each role and each member")
		}
		seen[target] = true
		var named protocol.ActionSet
		for _, name := range slices.Concat(entry.Allow, entry.Deny) {
			a, _ := protocol.ParseAction(name)
			switch {
			case !slices.Contains(protocol.OverridableActions, a) && !slices.Contains(more, a):
				return invalid("overwrites", "action", "overwrites can only name actions that concern a channel")
			case named.Has(a):
				return invalid("overwrites", "arrayUnique", "an overwrite must not name "+name+" twice")
			}
			named = named.Union(protocol.NewActionSet(a))
		}
	}
	return nil
}

// OverrideEditor is a member who changes overrides.
type OverrideEditor struct {
	FromDiscord bool               // see Member
	InPrivate   bool               // the overrides alone don't say who sees the channel
	Actions     protocol.ActionSet // in the community
	RolesAbove  []protocol.Role
	PeerRoles   []protocol.Role // the other roles that the editor may not manage
	// Peer returns a member whom the editor may not manage. ok is false for all others.
	Peer func(protocol.UserID) (m Member, ok bool)
}

// HolderOf returns a member who has exactly these roles.
func HolderOf(roles ...protocol.Role) Member {
	m := Member{Joined: true, RoleActions: actionsOf(roles...)}
	for _, r := range roles {
		m.Roles = append(m.Roles, r.ID)
	}
	return m
}

// CheckChange returns an error if the editor may not replace the overrides before with after. The editor needs every
// action whose entry changes, and can only add to the roles and members that they may not manage.
func (e OverrideEditor) CheckChange(before, after *Overrides) error {
	old, next := before.orEmpty(), after.orEmpty()
	loses := func(m Member) bool {
		m.FromDiscord = e.FromDiscord
		counts := func(a protocol.Action) bool { return a != protocol.ActionReadChannel || !e.InPrivate }
		return slices.ContainsFunc(lostActions(before, after, m), counts)
	}
	restricts := func(old, next effect, m Member) bool { return old != next && (old.deny != next.deny || loses(m)) }
	named := namedInChanged(old.roles, next.roles).Union(namedInChanged(old.members, next.members)).
		Union(old.everyone.changedBy(next.everyone))
	if named.Has(protocol.ActionReadChannel) {
		named = named.Union(viewing)
	}
	if err := CheckGrant(false /* instance owners are not checked at all */, e.Actions, repliesFollowing(named).Names()); err != nil {
		return err
	}
	for i, r := range slices.Concat(e.RolesAbove, e.PeerRoles) {
		holder, isAbove := HolderOf(r), i < len(e.RolesAbove)
		if restricts(old.roles[r.ID], next.roles[r.ID], holder) || isAbove && old.everyone != next.everyone && loses(holder) {
			return protocol.Forbidden(protocol.ReasonOutranked, `Cannot restrict the role "`+r.Name+`", which is not below your own`)
		}
	}
	for _, u := range slices.AppendSeq(slices.Collect(maps.Keys(old.members)), maps.Keys(next.members)) {
		if m, isPeer := e.Peer(u); isPeer && restricts(old.members[u], next.members[u], m) {
			return protocol.Forbidden(protocol.ReasonOutranked, "Cannot restrict a user with equal or higher role")
		}
	}
	return nil
}

func namedInChanged[ID comparable](old, next map[ID]effect) (named protocol.ActionSet) {
	for _, entries := range []map[ID]effect{old, next} {
		for id := range entries {
			named = named.Union(old[id].changedBy(next[id]))
		}
	}
	return named
}

var deniedByPreset = map[string]protocol.ActionSet{
	protocol.PresetReadOnly:     protocol.NewActionSet(protocol.ActionCreateMessage, protocol.ActionAttachFiles, protocol.ActionCreateReaction),
	protocol.PresetAnnouncement: protocol.NewActionSet(protocol.ActionCreateMessage, protocol.ActionAttachFiles),
	protocol.PresetModsOnly:     protocol.NewActionSet(protocol.ActionReadChannel),
	protocol.PresetStage:        speaking,
}

// Moderates reports whether members with these actions are staff.
func Moderates(actions protocol.ActionSet) bool {
	return actions.Has(protocol.ActionDeleteAnyMessage) || actions.Has(protocol.ActionManageChannelPermissions)
}

// PresetOverrides returns the overrides of a preset. They deny some actions to everyone, and leave them to those of the
// community's roles that moderate, and to the roles in exempt.
func PresetOverrides(preset string, roles []protocol.Role, exempt ...protocol.Role) []protocol.Override {
	denied := deniedByPreset[preset]
	list := []protocol.Override{{TargetType: protocol.TargetEveryone, Deny: denied.Names()}}
	ofMembers := actionsOf(slices.DeleteFunc(slices.Clone(roles), func(r protocol.Role) bool { return r.Kind != protocol.RoleMember })...)
	for _, r := range roles {
		actions := actionsOf(r)
		isExempt := slices.ContainsFunc(exempt, func(o protocol.Role) bool { return o.ID == r.ID })
		if r.Kind != protocol.RoleMember && (Moderates(actions) || isExempt) {
			kept := denied.Without(denied.Without(actions.Union(ofMembers))) // a custom role rarely repeats what Member has
			list = append(list, protocol.Override{TargetType: protocol.TargetRole, RoleID: &r.ID, Allow: kept.Names()})
		}
	}
	return NewOverrides(list).List()
}
