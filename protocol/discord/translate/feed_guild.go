package translate

import (
	"cmp"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// One change of ours can be many of Discord's: a new role moves all roles above it, and an override can show or hide
// channels and their categories. So after any such event a Feed asks the community for the outline that its bot may see,
// and sends how that differs from what the bot knows. A hidden channel is in no outline, and therefore in no event.

// largeGuild is the number of members above which GUILD_CREATE never has all of them.
const largeGuild = 250

// knownGuild is what a bot has received about a guild. It is replaced, and never changed.
type knownGuild struct {
	ID          discord.Snowflake               `json:"id"`
	OwnerID     discord.Snowflake               `json:"owner"`
	AdminRole   protocol.RoleID                 `json:"admin,omitzero"`
	Everyone    protocol.RoleID                 `json:"everyone,omitzero"`
	Roles       map[discord.Snowflake]uint64    `json:"roles"`    // their hashes
	Channels    map[protocol.AnyID]knownChannel `json:"channels"` // and categories
	EmojiHash   uint64                          `json:"emoji"`
	StickerHash uint64                          `json:"stickers,omitzero"` // 0: it has none
	Log         knownLog                        `json:"log,omitzero"`
	Invites     knownInvites                    `json:"invites,omitzero"`

	askedAt time.Time // for the outline; the events that had arrived by then are in it
}

// knownChannel has what libraries need in CHANNEL_DELETE.
type knownChannel struct {
	ID   discord.Snowflake   `json:"id"`
	Type discord.ChannelType `json:"type"`
	Name string              `json:"name"`
	Hash uint64              `json:"hash"`
}

// guildParts are the objects of an outline.
type guildParts struct {
	*Outline
	roles      []discord.Role
	channels   []discord.Channel // the categories first
	channelIDs []protocol.AnyID  // in the same order
	emojis     []discord.Emoji
	stickers   []discord.Sticker
}

func (s *step) readGuild(community protocol.CommunityID) (p guildParts, known *knownGuild, err error) {
	askedAt := time.Now()
	if p.Outline, err = s.Outline(community); err != nil {
		return p, nil, err
	}
	if p.emojis, err = p.Emojis(); err != nil {
		return p, nil, err
	}
	if p.stickers, err = p.Stickers(); err != nil {
		return p, nil, err
	}
	p.roles = p.Roles()
	p.channels, p.channelIDs = p.channelSettings()
	known = &knownGuild{
		ID: p.GuildID, EmojiHash: hashOf(p.emojis), askedAt: askedAt,
		Roles: map[discord.Snowflake]uint64{}, Channels: map[protocol.AnyID]knownChannel{},
	}
	if len(p.stickers) > 0 {
		known.StickerHash = hashOf(p.stickers)
	}
	for i, r := range p.Native.Roles {
		known.Roles[p.roles[i].ID] = hashOf(p.roles[i])
		if r.Kind == protocol.RoleMember {
			known.Everyone = r.ID
		}
		if r.Kind == protocol.RoleCommunityAdmin {
			known.AdminRole = r.ID
		}
	}
	for i, c := range p.channels {
		// The members of a private channel come in any order.
		slices.SortFunc(c.Overwrites, func(a, b discord.Overwrite) int { return cmp.Compare(a.ID, b.ID) })
		known.Channels[p.channelIDs[i]] = knownChannel{ID: c.ID, Type: c.Type, Name: string(c.Name), Hash: hashOf(c)}
	}
	changed := slices.Clone(p.channelIDs)
	for i, id := range changed {
		if orZero(s.feed.state.Guilds[community]).Channels[id] == known.Channels[id] {
			changed[i] = protocol.AnyID{} // it is not sent
		}
	}
	return p, known, s.addLastMessages(p.channels, changed...)
}

func hashOf(object any) uint64 {
	hash := fnv.New64a()
	hash.Write(encode(object))
	return hash.Sum64()
}

// syncGuild tells the bot what has changed in a community, including that it has become a member or is none anymore.
func (s *step) syncGuild(community protocol.CommunityID) error {
	old := s.feed.state.Guilds[community]
	if old != nil && s.isCoveredBy(old.askedAt) {
		return nil
	}
	parts, current, err := s.readGuild(community)
	if err == nil {
		current.Invites, err = s.invitesToCompare(old, parts.Outline)
	}
	if err == nil && old == nil {
		current.Log.Since = protocol.InstantOf(current.askedAt)
		current.OwnerID, err = s.sendGuild(parts)
	}
	switch {
	case IsRefusal(err):
		if current = nil; old != nil {
			s.send(discord.EventGuildDelete, discord.UnavailableGuild{ID: old.ID})
		}
	case err != nil:
		return err
	case old != nil:
		current.OwnerID, current.Log = old.OwnerID, old.Log
		s.sendChanges(old, current, parts)
	}
	s.putGuild(community, current)
	return nil
}

// guild returns a guild, which it first introduces if necessary. The result is nil if the bot is no member.
func (s *step) guild(community protocol.CommunityID) (guild *knownGuild, err error) {
	if s.feed.state.Guilds[community] == nil {
		err = s.syncGuild(community)
	}
	return s.feed.state.Guilds[community], err
}

// putGuild replaces a guild, or removes it if current is nil.
func (s *step) putGuild(community protocol.CommunityID, current *knownGuild) {
	f, old := s.feed, s.feed.state.Guilds[community]
	put(s, f.state.Guilds, community, current)
	for id := range orZero(current).Channels {
		if _, existed := orZero(old).Channels[id]; !existed {
			put(s, f.communityOf, id, community)
		}
	}
	lost := map[protocol.AnyID]bool{}
	for id := range orZero(old).Channels {
		if _, stays := orZero(current).Channels[id]; !stays {
			put(s, f.communityOf, id, protocol.CommunityID{})
			lost[id] = true
		}
	}
	if len(lost) == 0 {
		return
	}
	for first, thread := range f.state.Threads { // libraries drop the threads of a deleted channel
		if lost[protocol.AnyID(thread.Channel)] {
			put(s, f.state.Threads, first, knownThread{})
		}
	}
	for user, channel := range f.state.Calls {
		if lost[protocol.AnyID(channel)] {
			put(s, f.state.Calls, user, protocol.ChannelID{})
		}
	}
}

func (f *Feed) indexChannels(community protocol.CommunityID, guild *knownGuild) {
	for id := range guild.Channels {
		f.communityOf[id] = community
	}
}

// sendChanges introduces each thing before another refers to it, and deletes it after the last one has stopped.
func (s *step) sendChanges(old, current *knownGuild, p guildParts) {
	for i, role := range p.roles {
		if hash, existed := old.Roles[role.ID]; !existed {
			s.send(discord.EventRoleCreate, discord.GuildRole{GuildID: old.ID, Role: &p.roles[i]})
		} else if hash != current.Roles[role.ID] {
			s.send(discord.EventRoleUpdate, discord.GuildRole{GuildID: old.ID, Role: &p.roles[i]})
		}
	}
	for i, id := range p.channelIDs {
		if known, existed := old.Channels[id]; !existed {
			s.send(discord.EventChannelCreate, p.channels[i])
		} else if known.Hash != current.Channels[id].Hash {
			s.send(discord.EventChannelUpdate, p.channels[i])
		}
	}
	for _, categories := range []bool{false, true} {
		for id, c := range old.Channels {
			if _, stays := current.Channels[id]; !stays && (c.Type == discord.ChannelCategory) == categories {
				s.send(discord.EventChannelDelete, c.deleted(old.ID))
			}
		}
	}
	for _, id := range slices.Sorted(maps.Keys(old.Roles)) {
		if _, stays := current.Roles[id]; !stays {
			s.send(discord.EventRoleDelete, discord.GuildRole{GuildID: old.ID, RoleID: id})
		}
	}
	if old.EmojiHash != current.EmojiHash {
		s.send(discord.EventGuildEmojisUpdate, discord.GuildEmojis{GuildID: old.ID, Emojis: p.emojis})
	}
	if old.StickerHash != current.StickerHash {
		s.send(discord.EventGuildStickersUpdate, discord.GuildStickers{GuildID: old.ID, Stickers: p.stickers})
	}
}

// deleted returns the channel with the fields that its type requires.
func (c knownChannel) deleted(guild discord.Snowflake) discord.Channel {
	channel := discord.Channel{ID: c.ID, Type: c.Type, Name: discord.Name(c.Name), GuildID: guild, GuildChannel: &discord.GuildChannel{}}
	switch c.Type {
	case discord.ChannelVoice:
		channel.VoiceChannel = &discord.VoiceChannel{}
	case discord.ChannelForum:
		channel.ForumChannel = &discord.ForumChannel{}
	default:
	}
	return channel
}

// sendGuild sends GUILD_CREATE, and returns the owner.
func (s *step) sendGuild(p guildParts) (owner discord.Snowflake, err error) {
	if !s.wants(discord.EventGuildCreate) {
		return 0, nil
	}
	data := discord.GuildCreate{MemberCount: p.Native.MemberCount, Large: p.Native.MemberCount > largeGuild, Channels: p.channels}
	if s.isStart {
		data.Unavailable = new(false)
	}
	if data.Guild, err = p.Guild(); err != nil {
		return 0, err
	}
	if data.Threads, err = s.activeThreads(p); err != nil {
		return 0, err
	}
	if data.ScheduledEvents, err = s.OpenEvents(p.Native.Community.ID); err != nil && !IsRefusal(err) {
		return 0, err
	}
	if err := s.addMembers(&data, p); err != nil {
		return 0, err
	}
	s.send(discord.EventGuildCreate, data)
	return data.OwnerID, nil
}

// addMembers adds the bot itself and the members in calls. With the intent for presences, libraries expect all members of a
// guild that is not large, and don't ask for them.
func (s *step) addMembers(data *discord.GuildCreate, p guildParts) (err error) {
	community := p.Native.Community.ID
	var inCalls []protocol.UserID
	if data.VoiceStates, inCalls, err = s.voiceStates(p); err != nil {
		return err
	}
	users := append([]protocol.UserID{s.Caller.UserID}, inCalls...)
	if s.wants(discord.EventPresenceUpdate) && !data.Large {
		if users, err = Do[[]protocol.UserID](s.View, protocol.MemberIDs, Fields{"communityId": community}); err != nil {
			return err
		}
		if data.Presences, err = s.presences(p.GuildID, users); err != nil {
			return err
		}
	}
	// Not from the cache, which may still say that the bot is no member.
	members, err := s.t.View(s.Ctx, s.Caller, s.Address).Members(community, users...)
	data.JoinedAt = members[s.Caller.UserID].JoinedAt
	data.Members = slices.SortedFunc(maps.Values(members), func(a, b discord.Member) int { return cmp.Compare(a.User.ID, b.User.ID) })
	return err
}

// structureChanged handles the events after which the outline of a community may differ.
func (s *step) structureChanged(e struct{ CommunityID protocol.CommunityID }) error {
	if err := s.invalidateOnce(func() { s.t.ForgetCommunity(e.CommunityID) }); err != nil {
		return err
	}
	return s.syncGuild(e.CommunityID)
}

func (s *step) communityUpdated(e protocol.CommunityUpdated) error {
	return s.updateGuild(e.CommunityID, false /* onlyForNewOwner */)
}

// updateGuild sends GUILD_UPDATE.
func (s *step) updateGuild(community protocol.CommunityID, onlyForNewOwner bool) error {
	known, err := s.guild(community)
	if known == nil || !s.wants(discord.EventGuildUpdate) {
		return err
	}
	guild, err := shared(s, "guild", nil, func() (discord.Guild, error) {
		o, err := s.Outline(community)
		if err != nil {
			return discord.Guild{}, err
		}
		return o.Guild()
	})
	if err != nil || onlyForNewOwner && guild.OwnerID == known.OwnerID {
		return err
	}
	updated := *known
	updated.OwnerID = guild.OwnerID
	put(s, s.feed.state.Guilds, community, &updated)
	s.send(discord.EventGuildUpdate, guild)
	return nil
}

// seesChannel reports whether the bot has a channel. The events of a channel can overtake the one that introduces it.
func (s *step) seesChannel(id protocol.ChannelID) (bool, error) {
	if _, isKnown := s.feed.communityOf[protocol.AnyID(id)]; !isKnown {
		channel, err := s.ConversationOf(protocol.InChannel(id), protocol.MessageID{})
		if err == nil {
			err = s.syncGuild(channel.Community)
		}
		if err != nil {
			return false, err
		}
	}
	_, isKnown := s.feed.communityOf[protocol.AnyID(id)]
	return isKnown, nil
}
