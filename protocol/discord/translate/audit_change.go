package translate

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// auditCounterpart is Discord's action for some kinds of entries, and the kind of its target.
type auditCounterpart struct {
	action discord.AuditAction
	target discord.Kind
	kinds  []string
}

// auditCounterparts covers what the moderation log lacks.
var auditCounterparts = []auditCounterpart{
	{discord.AuditGuildUpdate, discord.KindCommunity, []string{"community.update"}},
	{discord.AuditChannelCreate, discord.KindChannel, []string{"channel.create", "forum.create"}},
	{discord.AuditChannelUpdate, discord.KindChannel, []string{"channel.update", "forum.update"}},
	{discord.AuditChannelDelete, discord.KindChannel, []string{"channel.delete"}},
	{discord.AuditChannelCreate, discord.KindCategory, []string{"category.create"}},
	{discord.AuditChannelUpdate, discord.KindCategory, []string{"category.rename"}},
	{discord.AuditChannelDelete, discord.KindCategory, []string{"category.delete"}},
	{discord.AuditOverwriteUpdate, discord.KindChannel, []string{"override.set", "override.change", "override.sync"}},
	{discord.AuditOverwriteUpdate, discord.KindCategory, []string{"override.setOfCategory", "override.changeOfCategory"}},
	{discord.AuditMemberRoles, discord.KindUser, []string{"role.assign", "role.unassign", "role.setOfMember"}},
	{discord.AuditBotAdd, discord.KindUser, []string{"bot.add"}},
	{discord.AuditRoleCreate, discord.KindRole, []string{"role.create"}},
	{discord.AuditRoleUpdate, discord.KindRole, []string{"role.update"}},
	{discord.AuditRoleDelete, discord.KindRole, []string{"role.delete", "role.forceDelete"}},
	{discord.AuditWebhookCreate, discord.KindWebhook, []string{"webhook.create"}},
	{discord.AuditWebhookUpdate, discord.KindWebhook, []string{"webhook.update"}},
	{discord.AuditWebhookDelete, discord.KindWebhook, []string{"webhook.delete"}},
	{discord.AuditEmojiCreate, discord.KindEmoji, []string{"emoji.create"}},
	{discord.AuditEmojiUpdate, discord.KindEmoji, []string{"emoji.rename"}},
	{discord.AuditEmojiDelete, discord.KindEmoji, []string{"emoji.delete"}},
	{discord.AuditStickerCreate, discord.KindSticker, []string{"sticker.create"}},
	{discord.AuditStickerUpdate, discord.KindSticker, []string{"sticker.update"}},
	{discord.AuditStickerDelete, discord.KindSticker, []string{"sticker.delete"}},
	{discord.AuditEventCreate, discord.KindEvent, []string{"scheduledEvent.create"}},
	{discord.AuditEventUpdate, discord.KindEvent, []string{"scheduledEvent.update", "scheduledEvent.setOccurrence"}},
	{discord.AuditEventDelete, discord.KindEvent, []string{"scheduledEvent.delete"}},
}

// auditKeys has Discord's names of the fields whose values need no translation.
var auditKeys = map[string]string{
	"name": "name", "description": "description", "topic": "topic", "slowModeSeconds": "rate_limit_per_user",
	"hoist": "hoist", "mentionable": "mentionable", "userLimit": "user_limit", "location": "location", "keywords": "tags",
}

// settingEntries returns the entries of auditCounterparts that a query selects, and adds their users to a map.
func (o *Outline) settingEntries(q AuditQuery, users map[discord.Snowflake]discord.User) (entries []discord.AuditEntry, err error) {
	var kinds []string
	byKind := map[string]auditCounterpart{}
	for _, c := range auditCounterparts {
		for _, kind := range c.kinds {
			if q.Action == 0 || q.Action == c.action || isOverwriteAction(q.Action) && isOverwriteAction(c.action) {
				kinds, byKind[kind] = append(kinds, kind), c
			}
		}
	}
	fields := Fields{"communityId": o.Native.Community.ID, "kinds": strings.Join(kinds, ","), "limit": protocol.MaxPage}
	for read := 0; len(kinds) > 0 && read < maxAuditEntries && (len(entries) < q.Limit || q.IsOldestFirst); read += protocol.MaxPage {
		log, err := Do[protocol.AuditLog](o.v, protocol.AuditList, fields)
		if err != nil {
			return nil, err
		}
		log.Entries = slices.DeleteFunc(log.Entries, func(e protocol.AuditEntry) bool { return e.CreatedAt < q.After.Time() })
		page, err := o.newAuditPage(log, byKind, users)
		if err != nil {
			return nil, err
		}
		for _, e := range log.Entries {
			for _, entry := range page.entries(e, byKind[e.Kind]) {
				if !e.Hidden && q.selects(entry) {
					entries = append(entries, entry)
				}
			}
		}
		if fields["continuationToken"] = log.ContinuationToken; log.ContinuationToken == nil || len(log.Entries) < protocol.MaxPage {
			break
		}
	}
	return entries, nil
}

// auditPage has what the translation of a page of entries needs.
type auditPage struct {
	community protocol.CommunityID
	ids       IDs
	names     map[string]string
	guild     discord.Snowflake
}

func (o *Outline) newAuditPage(
	log protocol.AuditLog, byKind map[string]auditCounterpart, users map[discord.Snowflake]discord.User,
) (auditPage, error) {
	page := auditPage{community: o.Native.Community.ID, names: log.Names, guild: o.GuildID}
	var named []protocol.UserID
	for _, u := range log.Users {
		named = append(named, u.ID)
	}
	refs := Refs(discord.KindUser, named...)
	for _, e := range log.Entries {
		refs = append(refs, page.target(e, byKind[e.Kind].target))
		removed, added := changedRoles(e)
		refs = append(refs, Refs(discord.KindRole, append(removed, added...)...)...)
		for _, change := range changedOverrides(e) {
			refs = append(refs, page.overwriteTarget(change.of))
		}
	}
	profiles, errUsers := o.v.Users(named...)
	ids, err := o.v.IDs(refs...)
	for _, user := range profiles {
		users[user.ID] = user
	}
	for ref, id := range ids {
		ids[ref] = cmp.Or(o.IDs[ref], id) // only the outline knows @everyone
	}
	page.ids = ids
	return page, cmp.Or(errUsers, err)
}

func (p auditPage) target(e protocol.AuditEntry, kind discord.Kind) discord.Ref {
	switch kind {
	case discord.KindCommunity:
		return discord.RefTo(kind, p.community)
	case discord.KindUser:
		return discord.RefTo(kind, protocol.ValueOr(e.UserID, protocol.UserID{}))
	default:
		return discord.RefTo(kind, protocol.ValueOr(e.TargetID, protocol.AnyID{}))
	}
}

func (p auditPage) entries(e protocol.AuditEntry, c auditCounterpart) []discord.AuditEntry {
	entry := discord.AuditEntry{
		ID: discord.NewSnowflake(e.CreatedAt, e.ID), Action: c.action, Reason: e.Reason,
		UserID: p.ids.Of(discord.KindUser, protocol.ValueOr(e.ActorID, protocol.UserID{})), TargetID: p.ids[p.target(e, c.target)],
	}
	if isOverwriteAction(c.action) {
		return p.overwriteEntries(entry, changedOverrides(e))
	}
	for _, change := range e.Changes {
		if key := auditKeys[change.Field]; key != "" {
			var after any
			_ = json.Unmarshal(change.After, &after) // stays nil if it is absent
			entry.Changes = append(entry.Changes, discord.AuditChange{Key: key, OldValue: change.Before, NewValue: after})
		}
	}
	if c.action == discord.AuditMemberRoles {
		removed, added := changedRoles(e)
		entry.Changes = append(p.roleChange("$add", added), p.roleChange("$remove", removed)...)
	}
	return []discord.AuditEntry{entry}
}

func (p auditPage) roleChange(key string, ids []protocol.RoleID) []discord.AuditChange {
	if len(ids) == 0 {
		return nil
	}
	roles := make([]discord.AuditRole, len(ids))
	for i, id := range ids {
		roles[i] = discord.AuditRole{ID: p.ids.Of(discord.KindRole, id), Name: p.names[id.String()]}
	}
	return []discord.AuditChange{{Key: key, NewValue: roles}}
}

func changedRoles(e protocol.AuditEntry) (removed, added []protocol.RoleID) {
	for _, change := range e.Changes {
		if change.Field == "roles" {
			_, _ = json.Unmarshal(change.Before, &removed), json.Unmarshal(change.After, &added) // an absent list stays empty
		}
	}
	return removed, added
}
