package discordapi

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "PUT", path: "/channels/{channel}/permissions/{overwrite}", handle: putOverwrite},
		route{method: "DELETE", path: "/channels/{channel}/permissions/{overwrite}", handle: deleteOverwrite},
	)
}

var errPrivateView = discord.ErrMissingPermissions.Because("Missing Permissions: only people can change who is in a private channel")

func putOverwrite(r *request) (any, error) {
	var wanted discord.Overwrite
	c, err := r.managedChannel()
	if err := cmp.Or(err, r.read(&wanted)); err != nil {
		return nil, err
	}
	if wanted.ID, err = r.snowflake("overwrite"); err != nil {
		return nil, err
	}
	return nil, r.changeOverwrites(c, []discord.Overwrite{wanted})
}

func deleteOverwrite(r *request) (any, error) {
	id, errID := r.snowflake("overwrite")
	c, err := r.managedChannel()
	if err := cmp.Or(errID, err); err != nil {
		return nil, err
	}
	return nil, r.changeOverwrites(c, []discord.Overwrite{{ID: id, Type: c.overwrite(id).Type}})
}

// overwrite returns what the bot sees for a role or member, or the zero value.
func (c *managedChannel) overwrite(id discord.Snowflake) discord.Overwrite {
	if i := slices.IndexFunc(c.overwrites, func(w discord.Overwrite) bool { return w.ID == id }); i >= 0 {
		return c.overwrites[i]
	}
	return discord.Overwrite{}
}

// replaceOverwrites is changeOverwrites that also removes those which are not listed.
func (r *request) replaceOverwrites(c *managedChannel, wanted []discord.Overwrite) error {
	for _, old := range c.overwrites {
		if !slices.ContainsFunc(wanted, func(w discord.Overwrite) bool { return w.ID == old.ID }) {
			wanted = append(wanted, discord.Overwrite{ID: old.ID, Type: old.Type})
		}
	}
	return r.changeOverwrites(c, wanted)
}

// changeOverwrites sends only the overrides that differ, so that concurrent requests for others don't undo each other.
func (r *request) changeOverwrites(c *managedChannel, wanted []discord.Overwrite) error {
	overrides, err := r.overridesFor(c, wanted)
	if err != nil {
		return err
	}
	fields := translate.Fields{"communityId": c.outline.Native.Community.ID, "id": c.id, "overwrites": overrides}
	if c.channel == nil {
		return do(r, protocol.OverrideChangeOfCategory, fields)
	}
	return do(r, protocol.OverrideChange, fields)
}

// overridesFor returns the overrides that must change so that the bot sees the wanted overwrites. Only the bits that differ
// from what it sees count, because some actions have no bit, and the overwrites of a private channel are not stored.
func (r *request) overridesFor(c *managedChannel, wanted []discord.Overwrite) ([]protocol.Override, error) {
	var members []discord.Snowflake
	for _, w := range wanted {
		if w.Type == discord.OverwriteMember {
			members = append(members, w.ID)
		}
	}
	if _, err := r.RefsOf([]discord.Kind{discord.KindUser}, members...); err != nil { // one query fills the cache for targetOf
		return nil, err
	}
	overrides := []protocol.Override{}
	for _, w := range wanted {
		shown := c.overwrite(w.ID)
		w.Deny &^= w.Allow
		if err := checkHistory(shown.Deny, w.Deny); err != nil {
			return nil, err
		}
		changed := ((w.Allow ^ shown.Allow) | (w.Deny ^ shown.Deny)) &^ discord.Administrator
		if changed == 0 {
			continue
		}
		if c.channel != nil && c.channel.IsPrivate && changed.Has(discord.ViewChannel) {
			return nil, errPrivateView
		}
		target, err := r.targetOf(c.outline, w)
		if err != nil {
			return nil, err
		}
		if target.TargetType == protocol.TargetRole && w.ID == c.outline.GuildID { // stands for everyone and the role Member
			overrides = append(overrides, withBits(c.overrides, target, discord.Overwrite{}, changed))
			target = protocol.Override{TargetType: protocol.TargetEveryone}
		}
		overrides = append(overrides, withBits(c.overrides, target, w, changed))
	}
	return overrides, nil
}

// targetOf returns an override without actions for the role or member of an overwrite.
func (r *request) targetOf(o *translate.Outline, w discord.Overwrite) (protocol.Override, error) {
	if w.Type == discord.OverwriteMember {
		user, err := r.Resolve(discord.KindUser, w.ID)
		return protocol.Override{TargetType: protocol.TargetMember, UserID: new(protocol.UserID(user))}, err
	}
	role, err := o.RoleOf(w.ID)
	return protocol.Override{TargetType: protocol.TargetRole, RoleID: &role.ID}, err
}

var notOverridable = protocol.EveryAction().Without(protocol.NewActionSet(protocol.OverridableActions...))

// withBits returns the stored override of a target, with the changed bits as w has them.
func withBits(stored []protocol.Override, target protocol.Override, w discord.Overwrite, changed discord.Permissions) protocol.Override {
	if i := slices.IndexFunc(stored, target.HasTargetOf); i >= 0 {
		target = stored[i]
	}
	apply := func(names []string, bits discord.Permissions) protocol.ActionSet {
		before := protocol.ParseActionSet(names)
		return (discord.PermissionsOf(before)&^changed | bits&changed).Apply(before).Without(notOverridable.Without(before))
	}
	allow, deny := apply(target.Allow, w.Allow), apply(target.Deny, w.Deny)
	if deny.Without(protocol.ParseActionSet(target.Deny)).Has(protocol.ActionCreateMessage) { // a bot's lock covers threads
		allow = allow.Without(protocol.NewActionSet(protocol.ActionReplyInThreads))
	}
	target.Allow, target.Deny = allow.Names(), deny.Without(allow).Names()
	return target
}
