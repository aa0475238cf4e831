package community

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// applyTemplate replaces the channels of a new community by those of a template, with names in a language.
func applyTemplate(rows *persistence.NewCommunity, template rules.Template, language string) {
	member := &rows.Roles[slices.IndexFunc(rows.Roles, func(r protocol.Role) bool { return r.Kind == protocol.RoleMember })]
	member.Actions = template.MemberActions(member.Actions)
	rows.Joining.Rules = nilIfEmpty(new(template.Rules.In(language)))
	if template.IsGuarded {
		rows.Protection, rows.AutoMod = &persistence.RaidProtection{Settings: rules.GuardedRaidSettings()}, rules.MentionSpamRules(language, rows.Roles)
	}
	rows.Channels = nil
	for _, k := range template.Categories {
		addTemplateCategory(rows, k, language)
	}
	rows.Channels = numberChannels(rows.Categories, rows.Channels)
}

func addTemplateCategory(rows *persistence.NewCommunity, from rules.TemplateCategory, language string) {
	k := protocol.Category{
		ID: protocol.NewID[protocol.CategoryID](), Name: from.Name.In(language), CommunityID: rows.Community.ID,
		CreatedAt: rows.Community.CreatedAt, Position: len(rows.Categories), Preset: from.Preset,
	}
	overrides := persistence.OverrideChange{
		Category: &k.ID, Preset: k.Preset, Overrides: rules.PresetOverrides(k.Preset, rows.Roles), Synced: true,
	}
	for _, channel := range from.Channels {
		c := protocol.Channel{
			ID: protocol.NewID[protocol.ChannelID](), Name: channel.Name.In(language), CommunityID: k.CommunityID, CreatedAt: k.CreatedAt,
			Type: protocol.ChannelText, CategoryID: &k.ID, Topic: nilIfEmpty(new(channel.Topic.In(language))),
			Preset: k.Preset, PermissionsSynced: true,
		}
		if channel.Voice {
			c.Type = protocol.ChannelVoice
		}
		if channel.Forum != nil {
			c.Forum = channel.Forum.In(language)
		}
		if channel.AnnouncesJoins {
			rows.Joining.JoinChannelID = &c.ID
		}
		rows.Channels, overrides.Channels = append(rows.Channels, c), append(overrides.Channels, c.ID)
	}
	rows.Categories, rows.Overrides = append(rows.Categories, k), append(rows.Overrides, overrides)
}

// applyBlueprint replaces the roles and channels of a new community by those of a Discord template.
func applyBlueprint(rows *persistence.NewCommunity, b *protocol.Blueprint) {
	rows.FromDiscord, rows.Admin, rows.Roles, rows.Channels = true, b.Roles[0].ID, nil, nil
	for _, r := range b.Roles {
		r.CreatedAt = rows.Community.CreatedAt
		rows.Roles = append(rows.Roles, r)
	}
	for _, k := range b.Categories {
		k.CommunityID, k.CreatedAt = rows.Community.ID, rows.Community.CreatedAt
		overrides := persistence.OverrideChange{Category: &k.ID, Preset: k.Preset, Overrides: b.Overrides[k.ID.String()]}
		rows.Categories, rows.Overrides = append(rows.Categories, k), append(rows.Overrides, overrides)
	}
	for _, c := range b.Channels {
		c.CommunityID, c.CreatedAt = rows.Community.ID, rows.Community.CreatedAt
		numberIfTaken(&c, rows.Channels)
		rows.Channels, rows.Overrides = append(rows.Channels, c), append(rows.Overrides, persistence.OverrideChange{
			Channels: []protocol.ChannelID{c.ID}, Preset: c.Preset, Overrides: b.Overrides[c.ID.String()], Synced: c.PermissionsSynced,
		})
	}
	rows.Channels = numberChannels(rows.Categories, rows.Channels)
}
