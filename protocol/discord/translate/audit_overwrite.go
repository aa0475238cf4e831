package translate

import (
	"encoding/json"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func isOverwriteAction(a discord.AuditAction) bool {
	return a >= discord.AuditOverwriteCreate && a <= discord.AuditOverwriteDelete
}

type overrideState struct{ Allowed, Denied protocol.ActionSet }

type overrideChange struct {
	of            protocol.AnyID // a role or user; zero: everyone
	before, after overrideState
}

// changedOverrides puts the changes of each override together. An entry lists them next to each other.
func changedOverrides(e protocol.AuditEntry) (list []overrideChange) {
	for _, change := range e.Changes {
		if change.Of == nil || change.Field != "allowed" && change.Field != "denied" {
			continue
		}
		if len(list) == 0 || list[len(list)-1].of != *change.Of {
			var previous overrideState
			_ = json.Unmarshal(change.Previous, &previous) // stays empty if it is absent, like the lists below
			list = append(list, overrideChange{*change.Of, previous, previous})
		}
		var removed, added protocol.ActionSet
		_, _ = json.Unmarshal(change.Before, &removed), json.Unmarshal(change.After, &added)
		last := &list[len(list)-1]
		before, after := &last.before.Allowed, &last.after.Allowed
		if change.Field == "denied" {
			before, after = &last.before.Denied, &last.after.Denied
		}
		*before, *after = before.Union(removed), after.Without(removed).Union(added)
	}
	return list
}

func (p auditPage) overwriteTarget(of protocol.AnyID) discord.Ref {
	if _, isRole := p.names[of.String()]; isRole || of.IsZero() {
		return discord.RefTo(discord.KindRole, of)
	}
	return discord.RefTo(discord.KindUser, of)
}

// overwriteEntries returns a copy of an entry for each overwrite, as Discord logs them.
func (p auditPage) overwriteEntries(common discord.AuditEntry, changes []overrideChange) (entries []discord.AuditEntry) {
	for i, change := range changes {
		entry, target := common, p.overwriteTarget(change.of)
		id, kind, name := p.ids[target], discord.OverwriteMember, p.names[change.of.String()]
		if change.of.IsZero() || id == p.guild {
			id, name = p.guild, "@everyone"
		}
		entry.ID, entry.Options = common.ID^discord.Snowflake(i), map[string]string{"id": id.String()} // the ID keeps its time
		if target.Kind == discord.KindRole {
			kind, entry.Options["role_name"] = discord.OverwriteRole, name
		}
		entry.Options["type"] = strconv.Itoa(kind)
		switch (overrideState{}) {
		case change.before:
			entry.Action = discord.AuditOverwriteCreate
		case change.after:
			entry.Action = discord.AuditOverwriteDelete
		}
		addOverwriteField(&entry, "id", id, id)
		addOverwriteField(&entry, "type", kind, kind)
		addOverwriteField(&entry, "allow", discord.PermissionsOf(change.before.Allowed), discord.PermissionsOf(change.after.Allowed))
		addOverwriteField(&entry, "deny", discord.PermissionsOf(change.before.Denied), discord.PermissionsOf(change.after.Denied))
		if len(entry.Changes) > 0 {
			entries = append(entries, entry)
		}
	}
	return entries
}

func addOverwriteField(entry *discord.AuditEntry, key string, before, after any) {
	change := discord.AuditChange{Key: key}
	if entry.Action != discord.AuditOverwriteCreate {
		change.OldValue, _ = json.Marshal(before) // numbers can't fail
	}
	if entry.Action != discord.AuditOverwriteDelete {
		change.NewValue = after
	}
	if entry.Action != discord.AuditOverwriteUpdate || before != after {
		entry.Changes = append(entry.Changes, change)
	}
}
