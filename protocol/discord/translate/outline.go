package translate

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Outline is the structure of a community as the caller sees it, with the IDs of all its parts.
type Outline struct {
	Native  protocol.Outline // must not be changed
	GuildID discord.Snowflake
	IDs     IDs // the role Member has GuildID

	v *View
}

// Outline asks a community for its structure.
func (v *View) Outline(community protocol.CommunityID) (*Outline, error) {
	native, err := Do[protocol.Outline](v, protocol.CommunityOutline, Fields{"communityId": community})
	if err != nil {
		return nil, err
	}
	ids, err := v.IDs(refsIn(&native)...)
	if err != nil {
		return nil, err
	}
	o := &Outline{Native: native, GuildID: ids.Of(discord.KindCommunity, community), IDs: ids, v: v}
	for _, r := range native.Roles {
		if r.Kind == protocol.RoleMember {
			ids[discord.RefTo(discord.KindRole, r.ID)] = o.GuildID
		}
	}
	return o, nil
}

func refsIn(o *protocol.Outline) []discord.Ref {
	refs := Refs(discord.KindCommunity, o.Community.ID)
	add := func(kind discord.Kind, id [16]byte) { refs = append(refs, discord.RefTo(kind, id)) }
	addOverrides := func(list []protocol.Override) {
		for _, override := range list {
			add(discord.KindUser, orZero(override.UserID))
		}
	}
	for _, r := range o.Roles {
		add(discord.KindRole, r.ID)
		add(discord.KindUser, orZero(r.BotID))
	}
	for _, e := range o.Emoji {
		add(discord.KindEmoji, e.ID)
	}
	for _, s := range o.Stickers {
		add(discord.KindSticker, s.ID)
	}
	for _, k := range o.Categories {
		add(discord.KindCategory, k.ID)
		addOverrides(k.Overrides)
	}
	for _, c := range o.Channels {
		add(discord.KindChannel, c.ID)
		addOverrides(c.Overrides)
		refs = append(refs, Refs(discord.KindUser, c.MemberIDs...)...)
		for _, tag := range orZero(c.Forum).Tags {
			add(discord.KindOther, tag.ID)
		}
	}
	return refs
}

func orZero[T any](value *T) (zero T) { return protocol.ValueOr(value, zero) }

// Guild returns the guild. Its owner is the community's, or else the longest-serving person with the role Community Admin.
func (o *Outline) Guild() (discord.Guild, error) {
	c, g := o.Native.Community, discord.NewGuild(o.GuildID)
	g.PreferredLocale = discord.LocaleOf(c.Language)
	if c.DefaultNotificationLevel == protocol.LevelAll {
		g.DefaultMessageNotifications = discord.NotifyAllMessages
	}
	g.Name, g.Description, g.Icon, g.Banner = c.Name, c.Description, o.v.PictureHash(c.Avatar), o.v.PictureHash(c.Banner)
	g.Roles, g.OwnerID = o.Roles(), discord.DeletedUserID
	admins, err := Do[[]protocol.MemberDetails](o.v, protocol.MemberDescribe, Fields{"communityId": c.ID, "userIds": []string{}, "firstAdmin": true})
	if err == nil && len(admins) > 0 {
		g.OwnerID, err = o.v.ID(discord.KindUser, admins[0].User.ID)
	}
	if err == nil {
		g.Emojis, err = o.Emojis()
	}
	if err == nil {
		g.Stickers, err = o.Stickers()
	}
	return g, err
}

// Permissions returns what the caller may do in the community itself.
func (o *Outline) Permissions() discord.Permissions {
	return discord.PermissionsOfBot(protocol.ParseActionSet(o.Native.Actions))
}

// Roles returns the roles in the order of Native.Roles, the highest first. No two of them have the same position.
func (o *Outline) Roles() discord.List[discord.Role] {
	roles := make([]discord.Role, len(o.Native.Roles))
	for i, r := range o.Native.Roles {
		color := discord.ParseColor(orZero(r.Color))
		role := discord.Role{
			ID: o.IDs.Of(discord.KindRole, r.ID), Name: r.Name, Position: len(roles) - 1 - i,
			Permissions: discord.PermissionsOf(protocol.ParseActionSet(r.Actions)),
			Color:       color, Colors: discord.RoleColors{Primary: color}, Hoist: r.Hoist, Mentionable: r.Mentionable,
		}
		switch {
		case r.Kind == protocol.RoleMember:
			role.Name, role.Hoist = "@everyone", false
		case r.Kind == protocol.RoleCommunityAdmin:
			role.Permissions |= discord.Administrator
		case r.BotID != nil:
			role.Permissions = discord.PermissionsOfBot(protocol.ParseActionSet(r.Actions))
			role.Managed, role.Tags = true, &discord.RoleTags{BotID: o.IDs.Of(discord.KindUser, *r.BotID)}
		}
		roles[i] = role
	}
	return roles
}

// Role returns one role, or discord.ErrUnknownRole.
func (o *Outline) Role(id protocol.RoleID) (discord.Role, error) {
	if i := slices.IndexFunc(o.Native.Roles, func(r protocol.Role) bool { return r.ID == id }); i >= 0 {
		return o.Roles()[i], nil
	}
	return discord.Role{}, discord.ErrUnknownRole
}

// RoleOf returns the role with a snowflake, or discord.ErrUnknownRole.
func (o *Outline) RoleOf(id discord.Snowflake) (protocol.Role, error) {
	for _, r := range o.Native.Roles {
		if o.IDs.Of(discord.KindRole, r.ID) == id {
			return r, nil
		}
	}
	return protocol.Role{}, discord.ErrUnknownRole
}

// Emojis returns the custom emoji in the order of Native.Emoji.
func (o *Outline) Emojis() (discord.List[discord.Emoji], error) {
	ids := make([]protocol.AnyID, len(o.Native.Emoji))
	for i, e := range o.Native.Emoji {
		ids[i] = protocol.AnyID(e.ID)
	}
	labels, err := o.v.Labels(ids...)
	list := make([]discord.Emoji, len(ids))
	for i, e := range o.Native.Emoji {
		list[i] = discord.Emoji{
			ID: o.IDs.Of(discord.KindEmoji, e.ID), Name: discord.EmojiName(e.Name), Animated: labels[ids[i]].IsAnimated,
			RequireColons: true, Available: true,
		}
	}
	return list, err
}

// Channels returns the categories, followed by the channels.
func (o *Outline) Channels() (discord.List[discord.Channel], error) {
	list, ids := o.channelSettings()
	return list, o.v.addLastMessages(list, ids...)
}

// channelSettings is Channels without their last messages, and with their UUIDs.
func (o *Outline) channelSettings() (list []discord.Channel, ids []protocol.AnyID) {
	for _, k := range o.Native.Categories {
		list, ids = append(list, o.category(k)), append(ids, protocol.AnyID(k.ID))
	}
	for _, c := range o.Native.Channels {
		list, ids = append(list, o.channel(c)), append(ids, protocol.AnyID(c.ID))
	}
	return list, ids
}

// Channel returns a channel or a category, or discord.ErrMissingAccess if the caller doesn't see it.
func (o *Outline) Channel(id [16]byte) (discord.Channel, error) {
	if i := slices.IndexFunc(o.Native.Channels, func(c protocol.OutlineChannel) bool { return c.ID == id }); i >= 0 {
		return o.v.withLastMessage(o.channel(o.Native.Channels[i]), id)
	}
	if i := slices.IndexFunc(o.Native.Categories, func(k protocol.OutlineCategory) bool { return k.ID == id }); i >= 0 {
		return o.category(o.Native.Categories[i]), nil
	}
	return discord.Channel{}, discord.ErrMissingAccess
}

func (o *Outline) category(k protocol.OutlineCategory) discord.Channel {
	return discord.Channel{
		ID: o.IDs.Of(discord.KindCategory, k.ID), Type: discord.ChannelCategory, GuildID: o.GuildID, Name: discord.Name(k.Name),
		GuildChannel: &discord.GuildChannel{Position: k.Position, Overwrites: o.overwrites(k.Overrides)},
	}
}

func (o *Outline) channel(c protocol.OutlineChannel) discord.Channel {
	channel := discord.Channel{
		ID: o.IDs.Of(discord.KindChannel, c.ID), Type: discord.ChannelText, GuildID: o.GuildID, Name: discord.Name(c.Name),
		ParentID: o.IDs.Of(discord.KindCategory, orZero(c.CategoryID)), RateLimitPerUser: c.SlowmodeSeconds,
		GuildChannel: &discord.GuildChannel{Position: c.Position, Topic: c.Topic, Overwrites: o.overwrites(c.Overrides)},
	}
	if c.IsPrivate {
		channel.Overwrites = o.withPrivacy(channel.Overwrites, c.MemberIDs)
	}
	if c.Type == protocol.ChannelVoice {
		channel.Type, channel.VoiceChannel = discord.ChannelVoice, &discord.VoiceChannel{Bitrate: 64_000, UserLimit: c.UserLimit}
	}
	if c.Forum != nil {
		o.addForum(&channel, c.Forum)
	}
	return channel
}

func (o *Outline) addForum(channel *discord.Channel, forum *protocol.Forum) {
	channel.Type, channel.ForumChannel = discord.ChannelForum, &discord.ForumChannel{}
	if forum.Guidelines != "" { // Discord has the guidelines of a forum in its topic
		channel.Topic = &forum.Guidelines
	}
	if forum.TagRequired {
		channel.Flags |= discord.ChannelRequiresTag
	}
	if forum.DefaultSort == protocol.SortByCreation {
		channel.DefaultSortOrder = 1
	}
	for _, tag := range forum.Tags {
		id := o.IDs.Of(discord.KindOther, tag.ID)
		channel.AvailableTags = append(channel.AvailableTags, discord.ForumTag{ID: id, Name: tag.Name, Moderated: tag.Moderated})
	}
}

// overwrites translates overrides. Those for everyone and for the role Member become one, in which the role's wins.
func (o *Outline) overwrites(overrides []protocol.Override) (list []discord.Overwrite) {
	for _, override := range overrides {
		w := discord.Overwrite{
			ID:    o.GuildID,
			Allow: discord.PermissionsOf(protocol.ParseActionSet(override.Allow)),
			Deny:  discord.PermissionsOf(protocol.ParseActionSet(override.Deny)),
		}
		switch {
		case override.UserID != nil:
			w.ID, w.Type = o.IDs.Of(discord.KindUser, *override.UserID), discord.OverwriteMember
		case override.RoleID != nil:
			w.ID = o.IDs.Of(discord.KindRole, *override.RoleID)
		}
		if len(list) > 0 && list[0].ID == w.ID {
			list[0].Allow, list[0].Deny = list[0].Allow&^w.Deny|w.Allow, list[0].Deny&^w.Allow|w.Deny
		} else {
			list = append(list, w)
		}
	}
	return list
}

// withPrivacy changes the overwrites of a private channel so that they hide it from all but its members and the roles that it allows.
func (o *Outline) withPrivacy(list []discord.Overwrite, members []protocol.UserID) []discord.Overwrite {
	const view = discord.ViewChannel | discord.ReadMessageHistory
	index := map[discord.Snowflake]int{}
	for i := range list {
		index[list[i].ID] = i
	}
	entry := func(id discord.Snowflake, overwriteType int) *discord.Overwrite {
		if _, exists := index[id]; !exists {
			index[id], list = len(list), append(list, discord.Overwrite{ID: id, Type: overwriteType})
		}
		return &list[index[id]]
	}
	everyone := entry(o.GuildID, discord.OverwriteRole)
	everyone.Deny |= view &^ everyone.Allow // which is that of the role Member
	for _, member := range members {
		w := entry(o.IDs.Of(discord.KindUser, member), discord.OverwriteMember)
		w.Allow |= view &^ w.Deny
	}
	return list
}
