package importer

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

var errLargeBlueprint = protocol.BadRequest(protocol.ReasonDiscordTemplateUnusable, fmt.Sprintf(
	"A template can have at most %d roles including the 3 default ones, %d categories, %d channels and %d overrides",
	protocol.MaxRoles, protocol.MaxCategories, protocol.MaxChannels, protocol.MaxBlueprintOverrides))

// limitedOutline stops a source that has too many overrides.
type limitedOutline struct {
	*outline
	overrides int
}

func (o *limitedOutline) Add(location string, r Record) error {
	switch r := r.(type) {
	case Category:
		o.overrides += len(r.Details.Overrides)
	case Channel:
		o.overrides += len(r.Details.Overrides)
	}
	if o.overrides > protocol.MaxBlueprintOverrides {
		return errLargeBlueprint
	}
	return o.outline.Add(location, r)
}

// NewBlueprint returns the roles and channels of a Remote's part, for a community that a user creates without an import.
func NewBlueprint(ctx context.Context, ids IDs, read func(context.Context, Output) error) (*protocol.Blueprint, error) {
	o := newOutline(ids)
	if err := read(ctx, &limitedOutline{outline: o}); err != nil {
		return nil, err
	}
	b := &protocol.Blueprint{
		Roles: o.blueprintRoles(), Overrides: map[string][]protocol.Override{}, DefaultNotificationLevel: o.community.notificationLevel(),
	}
	if len(b.Roles) > protocol.MaxRoles || len(o.categories) > protocol.MaxCategories || len(o.channels) > protocol.MaxChannels {
		return nil, errLargeBlueprint
	}
	putOverrides := func(id string, d *ChannelDetails) (preset string) {
		b.Overrides[id] = slices.DeleteFunc(d.Overrides, func(o protocol.Override) bool { return o.UserID != nil })
		if len(b.Overrides[id]) == 0 {
			return protocol.PresetNormal
		}
		return protocol.PresetCustom
	}
	categories, unreported := map[Key]*protocol.CategoryID{}, new([]string)
	for i, from := range o.categories {
		k := protocol.Category{ID: protocol.NewID[protocol.CategoryID](), Position: i}
		k.Name, k.Preset = *cleanName(from.Name, maxName, "Category", unreported), putOverrides(k.ID.String(), from.Details)
		b.Categories, categories[from.Key] = append(b.Categories, k), &k.ID
	}
	for _, from := range o.channels {
		c := protocol.Channel{
			ID: protocol.NewID[protocol.ChannelID](), Name: *cleanName(from.Name, maxName, "channel", unreported),
			Type: protocol.ChannelText, IsPrivate: from.Private, CategoryID: categories[from.Category], Forum: from.Details.Forum,
			Topic: optionalText("topic", strings.TrimSpace(from.Topic), maxTopic, unreported), PermissionsSynced: from.Details.IsSynced,
		}
		if from.Voice {
			c.Type = protocol.ChannelVoice
		}
		c.SlowmodeSeconds, c.UserLimit = from.Details.validLimits()
		c.Preset = putOverrides(c.ID.String(), from.Details)
		b.Channels = append(b.Channels, c)
	}
	return b, nil
}

// blueprintRoles returns the roles, the highest first, as an import would store them.
func (o *outline) blueprintRoles() []protocol.Role {
	roles := rules.DefaultCommunityRoles(0 /* the community sets the time */)
	for i, r := range roles {
		roles[i].ID = o.ids.DefaultRole(o.list.Community, r.Kind)
	}
	indexOf := func(name string) int {
		return slices.IndexFunc(roles, func(r protocol.Role) bool { return r.Name == name })
	}
	for i, r := range o.list.Roles {
		member := &roles[len(roles)-1]
		if r.Actions = rules.RoleActions(r.Actions); r.ID == member.ID {
			member.Actions = r.Actions
			continue
		}
		r.Name, r.Position = *cleanName(o.roles[r.ID].Name, importdb.MaxRoleName, "Role", new([]string)), protocol.PositionModerator+1+i
		if taken := indexOf(r.Name); spareNames[r.Name] != "" && roles[taken].IsDefault && indexOf(spareNames[r.Name]) < 0 {
			roles[taken].Name = spareNames[r.Name]
		}
		for n, name := 2, r.Name; indexOf(r.Name) >= 0; n++ {
			r.Name = fmt.Sprintf("%.*s %d", importdb.MaxRoleName-len(" 250"), name, n)
		}
		if color := o.roles[r.ID].Color; validColor.MatchString(color) {
			r.Color = &color
		}
		member.Position = max(member.Position, r.Position+1)
		roles = slices.Insert(roles, len(roles)-1, r)
	}
	return roles
}
