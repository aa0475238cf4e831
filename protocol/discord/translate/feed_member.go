package translate

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// membershipEnded handles a kick, a ban or a departure. The bot's own is the last event that it gets of a community.
func (s *step) membershipEnded(e protocol.UserKicked) error {
	if e.UserID != s.Caller.UserID {
		return nil // memberChanged follows
	}
	return s.syncGuild(e.CommunityID)
}

func (s *step) userBanned(e protocol.UserBanned) error {
	if e.UserID == s.Caller.UserID {
		return s.syncGuild(e.CommunityID)
	}
	return s.sendUserEvent(discord.EventBanAdd, e.CommunityID, e.UserID)
}

func (s *step) userUnbanned(e protocol.UserUnbanned) error {
	return s.sendUserEvent(discord.EventBanRemove, e.CommunityID, e.UserID)
}

func (s *step) sendUserEvent(event string, community protocol.CommunityID, id protocol.UserID) error {
	guild, err := s.guild(community)
	if guild == nil {
		return err
	}
	return s.sendShared(event, nil, func() (any, error) {
		user, err := s.User(id)
		return discord.GuildUser{GuildID: guild.ID, User: user}, err
	})
}

// wantsUpdatesOf reports whether the bot gets GUILD_MEMBER_UPDATE about a user. About itself it needs no intent.
func (s *step) wantsUpdatesOf(user protocol.UserID) bool {
	return user == s.Caller.UserID || s.wants(discord.EventMemberUpdate)
}

func (s *step) memberChanged(e protocol.MemberChanged) error {
	if err := s.invalidateOnce(func() { s.t.ForgetMember(e.CommunityID, e.UserID) }); err != nil {
		return err
	}
	guild, err := s.guild(e.CommunityID)
	if guild == nil {
		return err
	}
	member := func() (any, error) { return s.changedMember(e, guild) }
	switch {
	case e.Change == protocol.MemberChangeLeft:
		err = s.sendUserEvent(discord.EventMemberRemove, e.CommunityID, e.UserID)
	case e.Change == protocol.MemberChangeJoined && e.UserID != s.Caller.UserID: // the bot itself is in GUILD_CREATE
		if err = s.sendShared(discord.EventMemberAdd, nil, member); err == nil && guild.Invites.CanRunOut {
			err = s.invitesChanged(protocol.ListChanged{CommunityID: e.CommunityID, At: protocol.InstantOf(time.Now())})
		}
	case e.Change == protocol.MemberChangeUpdated && s.wantsUpdatesOf(e.UserID):
		err = s.addShared(discord.EventMemberUpdate, nil, member)
	}
	if err != nil || e.Change == protocol.MemberChangeJoined || !s.wants(discord.EventGuildUpdate) {
		return err
	}
	user, err := s.ID(discord.KindUser, e.UserID)
	if mayChangeOwner := user == guild.OwnerID || slices.Contains(e.RoleIDs, guild.AdminRole); err != nil || !mayChangeOwner {
		return err
	}
	return s.updateGuild(e.CommunityID, true /* onlyForNewOwner */)
}

// changedMember returns a member as of the event. Postgres may be ahead, and bots compare each state with the one before.
func (s *step) changedMember(e protocol.MemberChanged, guild *knownGuild) (discord.GuildMember, error) {
	data := discord.GuildMember{GuildID: guild.ID}
	stored, err := s.Members(e.CommunityID, e.UserID)
	if err != nil {
		return data, err
	}
	user, err := s.User(e.UserID)
	if err != nil {
		return data, err
	}
	data.Member = discord.Member{
		User: &user, Nick: e.Nickname, Pending: e.Pending, TimedOutUntil: discord.TimeOf(e.TimeoutUntil),
		JoinedAt: cmp.Or(stored[e.UserID].JoinedAt, discord.Time(protocol.InstantOf(time.Now()))), // zero: has left since
	}
	roles := slices.DeleteFunc(slices.Clone(e.RoleIDs), func(id protocol.RoleID) bool { return id == guild.Everyone })
	ids, err := s.IDs(Refs(discord.KindRole, roles...)...)
	for _, role := range roles {
		data.Roles = append(data.Roles, ids.Of(discord.KindRole, role))
	}
	return data, err
}

// guildsOfEvent returns the bot's communities among those that the event goes to.
func (s *step) guildsOfEvent() (list []protocol.CommunityID) {
	for _, topic := range s.event.Topics {
		if id := protocol.CommunityID(topic.ID); topic.Kind == protocol.TopicKindCommunity && s.feed.state.Guilds[id] != nil {
			list = append(list, id)
		}
	}
	return list
}

func (s *step) profileUpdated(e protocol.ProfileUpdated) error {
	if err := s.invalidateOnce(func() { s.t.ForgetUser(e.UserID) }); err != nil || !s.wantsUpdatesOf(e.UserID) {
		return err
	}
	if e.UserID == s.Caller.UserID {
		if err := s.addShared(discord.EventUserUpdate, nil, func() (any, error) { return s.CurrentUser() }); err != nil {
			return err
		}
	}
	for _, community := range s.guildsOfEvent() {
		member, err := s.memberIn(Conversation{Community: community}, e.UserID)
		if err != nil && !IsRefusal(err) {
			return err
		}
		if member != nil {
			s.add(discord.EventMemberUpdate, encode(discord.GuildMember{GuildID: s.feed.state.Guilds[community].ID, Member: *member}))
		}
	}
	return nil
}

func (s *step) userDeleted(e protocol.UserDeleted) error {
	return s.invalidateOnce(func() { s.t.ForgetUser(e.UserID) })
}

// Members passes the chunks that answer a request to emit, at least one, and stops at the first error. It reads one chunk
// at a time, so a slow bot holds only the IDs of the members in memory.
func (f *Feed) Members(ctx context.Context, r discord.MemberRequest, emit func(discord.Dispatch) error) error {
	v := f.translator.View(ctx, f.bot, f.state.Address) // a large community would push everything else out of the caches
	var community protocol.CommunityID
	for id, guild := range f.state.Guilds {
		if guild.ID == r.Guild {
			community = id
		}
	}
	users, err := v.requestedMembers(community, r)
	if err != nil && !IsRefusal(err) {
		return err
	}
	count := max(1, (len(users)+protocol.MaxDescribedMembers-1)/protocol.MaxDescribedMembers)
	for i := range count {
		chunk := discord.MembersChunk{GuildID: r.Guild, Index: i, Count: count, Nonce: r.Nonce}
		part := users[i*protocol.MaxDescribedMembers : min(len(users), (i+1)*protocol.MaxDescribedMembers)]
		if chunk.Members, err = v.MemberList(community, part); err != nil && !IsRefusal(err) {
			return err
		}
		chunk.NotFound = slices.DeleteFunc(slices.Clone(r.Users), func(id discord.Snowflake) bool {
			return slices.ContainsFunc(chunk.Members, func(m discord.Member) bool { return m.User.ID == id })
		})
		if r.Presences && f.intents.Has(discord.IntentGuildPresences) {
			presences, err := v.presences(r.Guild, part)
			if err != nil {
				return err
			}
			chunk.Presences = new(slices.DeleteFunc(presences, func(p discord.Presence) bool { return slices.Contains(chunk.NotFound, p.User.ID) }))
		}
		if err := emit(discord.Dispatch{Name: discord.EventMembersChunk, Data: encode(chunk)}); err != nil {
			return err
		}
	}
	return nil
}

// requestedMembers returns the users that a request means, in an order that is the same on each node.
func (v *View) requestedMembers(community protocol.CommunityID, r discord.MemberRequest) (users []protocol.UserID, err error) {
	wanted := r.Users
	switch {
	case community.IsZero():
		return nil, nil
	case len(wanted) > 0:
	case r.Query != "":
		found, err := v.SearchMembers(community, r.Query, min(cmp.Or(r.Limit, discord.MaxRequestedUsers), discord.MaxRequestedUsers))
		if err != nil {
			return nil, err
		}
		for _, m := range found {
			wanted = append(wanted, m.User.ID)
		}
	default:
		users, err = Do[[]protocol.UserID](v, protocol.MemberIDs, Fields{"communityId": community})
		users = slices.SortedFunc(slices.Values(users), func(a, b protocol.UserID) int { return bytes.Compare(a[:], b[:]) })
		return users[:min(cmp.Or(r.Limit, len(users)), len(users))], err
	}
	refs, err := v.RefsOf([]discord.Kind{discord.KindUser}, wanted...)
	for _, id := range wanted {
		if ref, isKnown := refs[id]; isKnown && !slices.Contains(users, protocol.UserID(ref.ID)) {
			users = append(users, protocol.UserID(ref.ID))
		}
	}
	return users, err
}
