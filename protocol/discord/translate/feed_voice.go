package translate

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// switchWindow is how long after a bot's request there may still be events about its previous connection.
const switchWindow = 10 * time.Second

var errNoVoiceEndpoint = protocol.BadRequest(protocol.ReasonBadRequest, `Voice needs HTTPS, or the launcher "rookery bot run"`)

// ownCall is what a bot has been told about its own voice state in a guild. That is ahead of the voice room, because
// libraries connect only after they have seen themselves in the call.
type ownCall struct {
	Channel     protocol.ChannelID     `json:"channel,omitzero"`
	RequestedAt protocol.Instant       `json:"at,omitzero"` // 0: another session has joined
	SelfMute    bool                   `json:"selfMute,omitzero"`
	SelfDeaf    bool                   `json:"selfDeaf,omitzero"`
	IsMuted     bool                   `json:"muted,omitzero"`
	Standing    protocol.VoiceStanding `json:"standing,omitzero"`
}

// Voice answers a bot's request to join or leave a call.
func (f *Feed) Voice(ctx context.Context, r discord.VoiceRequest) ([]discord.Dispatch, error) {
	s := &step{View: f.translator.CachedView(ctx, f.bot, f.state.Address), feed: f}
	return s.run(func() error {
		for community, guild := range f.state.Guilds {
			if guild.ID == r.Guild {
				return s.reportRefusal(s.requestVoice(community, r))
			}
		}
		return s.reportRefusal(discord.ErrUnknownChannel)
	})
}

// reportRefusal tells the bot why it can't join. It returns only errors after which another attempt may succeed.
func (s *step) reportRefusal(err error) error {
	var reason string
	switch e, isOurs := errors.AsType[*protocol.Error](err); {
	case errors.Is(err, discord.ErrUnknownChannel), IsRefusal(err):
		reason = "The bot needs the permission Connect in a voice channel of this guild"
	case isOurs && !e.Retryable() && e.Code != protocol.CodeInternal:
		reason = e.Message
	default:
		return err
	}
	s.dispatches = append(s.dispatches, discord.ErrorDispatch(discord.OpVoiceStateUpdate, reason))
	return nil
}

func (s *step) requestVoice(community protocol.CommunityID, r discord.VoiceRequest) error {
	if r.Channel == 0 {
		return s.leaveCall(community)
	}
	channel, err := s.Resolve(discord.KindChannel, r.Channel)
	if err != nil {
		return err
	}
	before := s.feed.state.OwnCalls[community]
	call := before
	call.Channel, call.SelfMute, call.SelfDeaf = protocol.ChannelID(channel), r.SelfMute, r.SelfDeaf
	if onlyMutes := before.RequestedAt != 0 && call.Channel == before.Channel && call != before; onlyMutes {
		return s.setOwnCall(community, call)
	}
	err = s.joinCall(community, call) // libraries repeat their request to get a new connection
	if err != nil || before.Channel.IsZero() || before.Channel == call.Channel {
		return err
	}
	return s.t.cfg.LeaveCall(s.Ctx, s.Caller.UserID, before.Channel) // discord.py connects only after it has lost the old call
}

func (s *step) joinCall(community protocol.CommunityID, call ownCall) error {
	c, err := s.enter(protocol.InChannel(call.Channel), nil)
	switch {
	case err != nil:
		return err
	case c.Community != community:
		return discord.ErrUnknownChannel
	case s.VoiceEndpoint() == "":
		return errNoVoiceEndpoint
	}
	token, err := s.t.cfg.JoinCall(s.Ctx, s.Caller, call.Channel)
	if err != nil {
		return err
	}
	call.RequestedAt = protocol.InstantOf(time.Now())
	if err := s.setOwnCall(community, call); err != nil {
		return err
	}
	s.send(discord.EventVoiceServerUpdate, discord.VoiceServer{GuildID: c.GuildID, Token: token, Endpoint: s.VoiceEndpoint()})
	return nil
}

// leaveCall also leaves a call that an earlier session has joined, or to which the bot is still connecting.
func (s *step) leaveCall(community protocol.CommunityID) error {
	joined, err := Do[protocol.MyVoice](s.View, protocol.VoiceMine, Fields{})
	if err != nil {
		return err
	}
	channels := slices.DeleteFunc(append(joined.Channels, s.feed.state.OwnCalls[community].Channel), func(id protocol.ChannelID) bool {
		return s.feed.communityOf[protocol.AnyID(id)] != community
	})
	for _, channel := range slices.Compact(channels) {
		if err := s.t.cfg.LeaveCall(s.Ctx, s.Caller.UserID, channel); err != nil {
			return err
		}
	}
	return s.setLeft(community)
}

func (s *step) setLeft(community protocol.CommunityID) error {
	return s.setOwnCall(community, ownCall{RequestedAt: protocol.InstantOf(time.Now())})
}

func (s *step) voiceMoved(e protocol.VoiceMoved) error {
	if e.ToChannelID == nil {
		return s.setLeft(e.CommunityID)
	}
	call := s.feed.state.OwnCalls[e.CommunityID]
	call.Channel = *e.ToChannelID
	return s.reportRefusal(s.joinCall(e.CommunityID, call))
}

// ownVoiceChanged passes on what a voice room says about the bot. channel is zero if the bot has left.
func (s *step) ownVoiceChanged(community protocol.CommunityID, channel protocol.ChannelID, bot protocol.VoiceUser) error {
	before := s.feed.state.OwnCalls[community]
	isPrevious := bot.JoinedAt <= before.RequestedAt && time.Since(before.RequestedAt.Time()) < switchWindow
	if isPrevious && (channel.IsZero() || channel != before.Channel) {
		return nil // the bot would take it for the end of its new connection
	}
	call := before
	call.Channel, call.IsMuted, call.Standing = channel, bot.IsServerMuted, bot.VoiceStanding
	if call == before && call.RequestedAt != 0 {
		return nil
	}
	return s.setOwnCall(community, call)
}

// setOwnCall stores the bot's voice state, and sends it.
func (s *step) setOwnCall(community protocol.CommunityID, call ownCall) error {
	guild := s.feed.state.Guilds[community]
	if guild == nil {
		return nil
	}
	id, err := s.ID(discord.KindUser, s.Caller.UserID)
	if err != nil {
		return err
	}
	at := discord.Location{GuildID: guild.ID, ChannelID: guild.Channels[protocol.AnyID(call.Channel)].ID}
	state := voiceStateOf(at, id, protocol.VoiceUser{ID: s.Caller.UserID, IsServerMuted: call.IsMuted, VoiceStanding: call.Standing})
	state.SelfMute, state.SelfDeaf = call.SelfMute, call.SelfDeaf
	if state.Member, err = s.memberIn(Conversation{Community: community}, s.Caller.UserID); err != nil {
		return err
	}
	put(s, s.feed.state.OwnCalls, community, call)
	s.send(discord.EventVoiceStateUpdate, state)
	return nil
}
