package translate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func presenceOf(guild, user discord.Snowflake, isOnline bool, availability protocol.Availability) discord.Presence {
	p := discord.Presence{User: discord.PresenceUser{ID: user}, GuildID: guild, Status: "offline"}
	if isOnline {
		p.Status = string(cmp.Or(availability, protocol.AvailabilityOnline)) // Discord has the same names
		p.ClientStatus.Web = p.Status
	}
	return p
}

// presences returns the presence of those of up to protocol.MaxPresences users who are online.
func (v *View) presences(guild discord.Snowflake, users []protocol.UserID) (list discord.List[discord.Presence], err error) {
	if len(users) == 0 {
		return nil, nil
	}
	texts := make([]string, len(users))
	for i, user := range users {
		texts[i] = user.String()
	}
	found, err := Do[protocol.Presences](v, protocol.PresenceMulti, Fields{"userIds": strings.Join(texts, ",")})
	if err != nil {
		return nil, err
	}
	ids, err := v.IDs(Refs(discord.KindUser, users...)...)
	for i, user := range users {
		if found.Presence[texts[i]] {
			list = append(list, presenceOf(guild, ids.Of(discord.KindUser, user), true, found.Availability[texts[i]]))
		}
	}
	return list, err
}

func (s *step) presenceChanged(e protocol.UserPresence) error {
	user, err := s.ID(discord.KindUser, e.UserID)
	isOnline := s.event.Name == protocol.EventUserOnline.Name
	for _, community := range s.guildsOfEvent() {
		s.send(discord.EventPresenceUpdate, presenceOf(s.feed.state.Guilds[community].ID, user, isOnline, e.Availability))
	}
	return err
}

func voiceStateOf(at discord.Location, id discord.Snowflake, u protocol.VoiceUser) discord.VoiceState {
	return discord.VoiceState{
		SelfMute: u.Tracks.IsMuted, SelfVideo: u.Tracks.HasCamera,
		GuildID: at.GuildID, ChannelID: at.ChannelID, UserID: id, SessionID: discord.NewSnowflake(u.JoinedAt, u.ID).String(),
		Mute: u.IsServerMuted, Deaf: u.IsServerDeafened, Suppress: u.IsAudience, SelfDeaf: u.IsDeafened,
	}
}

// runningCalls returns up to protocol.MaxStartCalls calls in all communities of the bot.
func (s *step) runningCalls() ([]protocol.StartCall, error) {
	if s.calls == nil {
		start, err := Do[protocol.Start](s.View, protocol.StartGet, Fields{})
		if err != nil {
			return nil, err
		}
		s.calls = &start.Calls
	}
	return *s.calls, nil
}

// voiceStates returns who is in the calls of a guild.
func (s *step) voiceStates(p guildParts) (states []discord.VoiceState, users []protocol.UserID, err error) {
	hasVoice := slices.ContainsFunc(p.channels, func(c discord.Channel) bool { return c.Type == discord.ChannelVoice })
	if !hasVoice || !s.wants(discord.EventVoiceStateUpdate) {
		return nil, nil, nil
	}
	calls, err := s.runningCalls()
	for _, call := range calls {
		at := discord.Location{GuildID: p.GuildID, ChannelID: p.IDs.Of(discord.KindChannel, orZero(call.ChannelID))}
		if at.ChannelID == 0 { // of another guild, or hidden
			continue
		}
		first := len(users)
		for _, u := range call.Users {
			users = append(users, u.ID)
		}
		ids, err := s.IDs(Refs(discord.KindUser, users[first:]...)...)
		if err != nil {
			return nil, nil, err
		}
		for _, u := range call.Users {
			states = append(states, voiceStateOf(at, ids.Of(discord.KindUser, u.ID), u))
		}
	}
	return states, users, err
}

func (s *step) tracksChanged(e protocol.VoiceTracksChanged) error {
	for _, user := range e.Users {
		if err := s.voiceChanged(protocol.VoiceJoined{ChannelID: e.ChannelID, User: user}); err != nil {
			return err
		}
	}
	return nil
}

func (s *step) voiceChanged(e protocol.VoiceJoined) error {
	user, hasLeft := e.User.ID, s.event.Name == protocol.EventVoiceChannelUserLeft.Name
	c, err := s.enter(protocol.InChannel(e.ChannelID), nil)
	if err != nil {
		return err
	}
	at, current := locationOf(c), s.feed.state.Calls[user]
	switch {
	case !hasLeft:
		put(s, s.feed.state.Calls, user, e.ChannelID)
	case current != e.ChannelID && s.feed.communityOf[protocol.AnyID(current)] == c.Community:
		return nil // the user has moved, and the event of the next call came first
	case current == e.ChannelID:
		put(s, s.feed.state.Calls, user, protocol.ChannelID{})
	}
	if hasLeft {
		at.ChannelID, e.ChannelID = 0, protocol.ChannelID{}
	}
	if user == s.Caller.UserID {
		return s.ownVoiceChanged(c.Community, e.ChannelID, e.User)
	}
	return s.sendShared(discord.EventVoiceStateUpdate, user, func() (any, error) {
		id, err := s.ID(discord.KindUser, user)
		state := voiceStateOf(at, id, e.User)
		if err == nil {
			state.Member, err = s.memberIn(c, user)
		}
		return state, err
	})
}
