package community

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// applyTemplate replaces the channels of a new community by those of a template, in its language.
func applyTemplate(rows *persistence.NewCommunity, templateIn func(locales.Template) template) {
	words := locales.Match(rows.Community.Language).Template()
	template := templateIn(words)
	member := &rows.Roles[slices.IndexFunc(rows.Roles, func(r protocol.Role) bool { return r.Kind == protocol.RoleMember })]
	member.Actions = template.memberActions(member.Actions)
	rows.Joining.Rules = nilIfEmpty(new(template.Rules))
	if template.NotifiesAll {
		rows.Community.DefaultNotificationLevel = protocol.LevelAll
	}
	g := guardsFor(template.Audience, words, rows.Roles, nil /* own rules */, persistence.RaidProtection{})
	rows.Community.Audience, rows.Protection, rows.AutoMod = template.Audience, &g.protection, g.rules
	rows.Channels = nil
	for _, k := range template.Categories {
		addTemplateCategory(rows, k)
	}
	rows.Channels = numberChannels(rows.Categories, rows.Channels)
}

// memberActions returns the actions of the role Member, given its default ones.
func (t template) memberActions(defaults []string) []string {
	actions := protocol.ParseActionSet(defaults).Without(protocol.NewActionSet(protocol.ActionMentionEveryone))
	return actions.Union(t.MemberActions).Names()
}

func addTemplateCategory(rows *persistence.NewCommunity, from templateCategory) {
	k := protocol.Category{
		ID: protocol.NewID[protocol.CategoryID](), Name: from.Name, CommunityID: rows.Community.ID,
		CreatedAt: rows.Community.CreatedAt, Position: len(rows.Categories), Preset: from.Preset,
	}
	overrides := persistence.OverrideChange{
		Category: &k.ID, Preset: k.Preset, Overrides: rules.PresetOverrides(k.Preset, rows.Roles), Synced: true,
	}
	for _, channel := range from.Channels {
		c := protocol.Channel{
			ID: protocol.NewID[protocol.ChannelID](), Name: channel.Name, CommunityID: k.CommunityID, CreatedAt: k.CreatedAt,
			Type: protocol.ChannelText, CategoryID: &k.ID, Topic: nilIfEmpty(new(channel.Topic)),
			Preset: k.Preset, PermissionsSynced: true, Forum: channel.Forum,
		}
		if channel.Voice {
			c.Type = protocol.ChannelVoice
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
	rows.Community.DefaultNotificationLevel = cmp.Or(b.DefaultNotificationLevel, protocol.LevelMentions)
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
