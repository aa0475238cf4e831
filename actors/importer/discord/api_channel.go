package discord

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/access"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func settingsOf(c *discord.Channel) discord.GuildChannel {
	return protocol.ValueOr(c.GuildChannel, discord.GuildChannel{})
}

func accessOf(c *discord.Channel) access.Channel {
	return access.Channel{Type: c.Type, Overwrites: settingsOf(c).Overwrites}
}

func privateThreadIn(parent *discord.Channel) access.Channel {
	return access.Channel{Type: discord.ChannelPrivateThread, Overwrites: settingsOf(parent).Overwrites}
}

func locationOf(c *discord.Channel) string { return "#" + string(c.Name) }

func hasThreads(t discord.ChannelType) bool {
	return t == discord.ChannelText || t == discord.ChannelAnnouncement || access.IsForum(t)
}

// sortChannels puts each category before its channels, and drops unknown types.
func (g *Guild) sortChannels() {
	g.channels = slices.DeleteFunc(g.channels, func(c discord.Channel) bool {
		isKnown := hasThreads(c.Type) || access.IsVoice(c.Type) || c.Type == discord.ChannelCategory || c.Type == discord.ChannelPrivateThread
		if !isKnown {
			g.leaveOut(locationOf(&c), importer.KindChannel, "its type has no equivalent here")
		}
		return !isKnown
	})
	slices.SortStableFunc(g.channels, func(a, b discord.Channel) int {
		return cmp.Or(compareBools(a.Type != discord.ChannelCategory, b.Type != discord.ChannelCategory), compareBools(a.Thread != nil, b.Thread != nil),
			compareBools(access.IsVoice(a.Type), access.IsVoice(b.Type)), cmp.Compare(settingsOf(&a).Position, settingsOf(&b).Position), cmp.Compare(a.ID, b.ID))
	})
	ranks := map[discord.Snowflake]int{} // of categories, from 1
	for i, c := range g.channels {
		if c.Type == discord.ChannelCategory {
			ranks[c.ID] = i + 1
		}
	}
	slices.SortStableFunc(g.channels, func(a, b discord.Channel) int {
		return cmp.Compare(cmp.Or(ranks[a.ID], ranks[a.ParentID]), cmp.Or(ranks[b.ID], ranks[b.ParentID]))
	})
}

func (w *structureWriter) addChannels() {
	categories, converter := map[discord.Snowflake]*importer.ChannelDetails{}, w.newConverter()
	for i := range w.channels {
		if w.err != nil {
			return
		}
		c := &w.channels[i]
		overrides, lost := w.access.Overrides(accessOf(c))
		details := &importer.ChannelDetails{Overrides: overrides, SlowmodeSeconds: c.RateLimitPerUser}
		if c.Type == discord.ChannelCategory {
			details.Position = len(categories)
			categories[c.ID] = details
			w.add(string(c.Name), importer.Category{Key: keyOf(c.ID), Community: w.community, Name: string(c.Name), Details: details})
			continue
		}
		topic := converter.newText(nil /* mentioned users */)
		topic.addMarkdown(protocol.ValueOr(settingsOf(c).Topic, ""))
		record := importer.Channel{
			Key: keyOf(c.ID), Community: w.community, Name: string(c.Name), Topic: withTags(topic.Spans()),
			Position: i, Voice: access.IsVoice(c.Type),
			Private: settingsOf(c).NSFW || c.Type == discord.ChannelPrivateThread, CreatedAt: w.createdAt(c.ID), Details: details,
		}
		if category := categories[c.ParentID]; category != nil {
			record.Category, details.IsSynced = keyOf(c.ParentID), c.Thread == nil && reflect.DeepEqual(category.Overrides, overrides)
		}
		switch {
		case access.IsForum(c.Type):
			details.Forum, record.Topic = w.forumOf(c, record.Topic), ""
		case record.Voice && c.VoiceChannel != nil:
			details.UserLimit = c.UserLimit
		case c.Thread != nil:
			record.Archived = c.Metadata.Archived || c.Metadata.Locked
		}
		if record.Voice {
			details.Chat = w.chatOf(c)
		}
		w.add(locationOf(c), record)
		w.reportChannel(c, lost)
		w.reportLockedOut(c, accessOf(c), overrides)
		if threads := w.skippedThreads[c.ID]; len(threads) > 0 {
			inherited, _ := w.access.Overrides(privateThreadIn(c))
			w.add(locationOf(c), importer.KnownChannels{Channels: threads, Overrides: inherited})
		}
	}
}

func (w *structureWriter) chatOf(c *discord.Channel) *importer.VoiceChat {
	withHistory := accessOf(c)
	withHistory.HasHistory = true
	chat := &importer.VoiceChat{IsPrivate: w.access.HasPrivateChat(withHistory), HasMessages: c.LastMessageID != 0}
	chat.Overrides, _ = w.access.Overrides(withHistory)
	w.reportIf(chat.IsPrivate, locationOf(c), importer.KindChannelPermissions,
		"here, all who can join a voice channel read the history of its chat: any messages from Discord get a text channel of their own")
	if chat.IsPrivate && chat.HasMessages {
		w.reportLockedOut(c, withHistory, chat.Overrides)
	}
	return chat
}

func (w *structureWriter) reportChannel(c *discord.Channel, lost protocol.ActionSet) {
	location := locationOf(c)
	w.reportIf(lost.Has(protocol.ActionReadChannel), location, importer.KindChannelPermissions,
		"to see a channel here is to read its history: it is hidden from those who may lack Read Message History")
	others := lost.Without(protocol.NewActionSet(protocol.ActionReadChannel))
	w.reportIf(!others.IsEmpty(), location+" ("+strings.ToLower(strings.ReplaceAll(strings.Join(others.Names(), ", "), "_", " "))+")",
		importer.KindChannelPermissions, "some have no exact equivalent: some members can do less here")
	w.reportIf(settingsOf(c).NSFW, location, importer.KindChannel, "there are no age-restricted channels here: it is private until you open it")
	w.reportIf(c.Type == discord.ChannelAnnouncement, location, importer.KindChannel, "other servers can't follow it here: it is a text channel")
	w.reportIf(c.Type == discord.ChannelStage, location, importer.KindChannel, "it is a stage: here a voice channel in which only moderators speak")
	w.reportIf(c.Type == discord.ChannelPrivateThread, location, importer.KindChannel, "there are no private threads here: it is a private channel")
}

// reportLockedOut has the channel in its reason, so that the report lists each one instead of some examples.
func (w *structureWriter) reportLockedOut(c *discord.Channel, there access.Channel, overrides []protocol.Override) {
	lockedOut := w.access.LockedOut(there, overrides)
	place := importer.Printable(locationOf(c))
	if there.HasHistory {
		place = "the text channel " + place
	}
	for _, r := range w.guild.Roles {
		if slices.Contains(lockedOut, r.ID) && c.Thread == nil {
			w.out.Repaired("@"+r.Name, importer.KindChannelPermissions, place+
				" is hidden from these roles, because another role denies Connect or reading there: allow them to view it if that does no harm")
		}
	}
}

// forumOf applies each setting that is valid here.
func (w *structureWriter) forumOf(c *discord.Channel, guidelines string) *protocol.Forum {
	forum, settings := protocol.NewForum(), protocol.ValueOr(c.ForumChannel, discord.ForumChannel{})
	try := func(change protocol.UpdateForum) {
		if changed, err := rules.ChangeForum(*forum, change); err == nil && len(changed.Tags) <= protocol.MaxForumTags {
			*forum = changed
		} else {
			w.out.Repaired(locationOf(c), importer.KindChannel, "a tag or setting of the forum isn't valid here: left out")
		}
	}
	try(protocol.UpdateForum{Guidelines: new(fmt.Sprintf("%.*s", protocol.MaxGuidelines, guidelines))})
	for _, tag := range settings.AvailableTags {
		id, name := w.ids.Tag(keyOf(tag.ID)), fmt.Sprintf("%.*s", protocol.MaxTagName, cmp.Or(tag.Name, protocol.ValueOr(tag.EmojiName, "")))
		if tag.ID == 0 { // in a template
			id = w.ids.Tag(keyOf(c.ID) + importer.Key(tag.Name))
		}
		try(protocol.UpdateForum{Tags: new(append(slices.Clone(forum.Tags), protocol.ForumTag{ID: id, Name: name, Moderated: tag.Moderated}))})
		w.reportIf(tag.EmojiID != 0 || tag.EmojiName != nil || name != tag.Name, locationOf(c)+": "+tag.Name, importer.KindChannel,
			"tags have no emoji here, and short names")
	}
	try(protocol.UpdateForum{TagRequired: new(c.Flags&discord.ChannelRequiresTag != 0)})
	if settings.DefaultSortOrder == 1 {
		forum.DefaultSort = protocol.SortByCreation
	}
	return forum
}
