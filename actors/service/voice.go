package service

import (
	"cmp"
	"context"
	"math"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.VoiceInfoGet, (*Service).voiceInfo)
	atEdge(protocol.VoiceHealthGet, (*Service).voiceHealth)
	atEdge(protocol.VoiceMine, (*Service).ownCalls)
	afterActor(protocol.VoiceTokenGet, (*Service).channelVoiceToken)
	afterActor(protocol.VoiceTokenGroup, (*Service).groupVoiceToken)
}

// Voice issues tokens for the media server, which carries the calls.
type Voice interface {
	Configured() bool // reports whether calls are enabled
	// SignalURL returns the URL at which clients reach the media server, or "" if they reach it through this server.
	SignalURL() string
	// Token returns a token with which a user can join a room. identity is the user's id, and name the display name.
	Token(room, identity, name string, grant *protocol.VoiceGrant, expires time.Time) (string, error)
	// StartConnectionTest lets a user connect to the media server of a node. Nodes are numbered from 1.
	StartConnectionTest(ctx context.Context, user protocol.UserID, node int) (protocol.ConnectionTest, error)
	CheckAddress(ctx context.Context, usesCDN bool) protocol.MediaAddressCheck
}

func (s *Service) voiceInfo(c command[protocol.None]) (protocol.VoiceInfo, error) {
	return protocol.VoiceInfo{URL: s.voiceURL(c)}, nil
}

func (s *Service) channelVoiceToken(c command[protocol.GetVoiceToken], g *protocol.VoiceGrant) (protocol.VoiceToken, error) {
	return s.voiceToken(c, c.Caller.UserID, protocol.AnyID(c.Req.RoomID), c.Req.TTL, g)
}

func (s *Service) groupVoiceToken(c command[protocol.GetGroupVoiceToken], g *protocol.VoiceGrant) (protocol.VoiceToken, error) {
	return s.voiceToken(c, c.Caller.UserID, protocol.AnyID(c.Req.RoomID), c.Req.TTL, g)
}

// voiceToken issues a token with which a user can join a call. room is the id of the channel or group, and the grant
// from its actor says what the user may do in the call. ttl is the token's lifetime in seconds; nil means the default.
func (s *Service) voiceToken(
	ctx context.Context, user protocol.UserID, room protocol.AnyID, ttl *float64, grant *protocol.VoiceGrant,
) (protocol.VoiceToken, error) {
	if !s.cfg.Voice.Configured() {
		return protocol.VoiceToken{}, &protocol.Error{Code: protocol.CodeInternal, Reason: protocol.ReasonCallsNotConfigured, Message: "LiveKit credentials not configured"}
	}
	name, err := s.cfg.DB.DisplayNameOf(ctx, user)
	if err != nil {
		return protocol.VoiceToken{}, err
	}
	requestedSeconds := math.Floor(protocol.ValueOr(ttl, protocol.DefaultVoiceTTL))
	expires := time.Now().Add(time.Duration(min(requestedSeconds, protocol.MaxVoiceTTL)) * time.Second)
	token, err := s.cfg.Voice.Token(room.String(), user.String(), name, grant, expires)
	return protocol.VoiceToken{
		Token: token, Identity: user, RoomID: room, URL: s.voiceURL(ctx), ExpiresAt: protocol.InstantOf(expires),
		MaxVideoBitrate: s.cfg.MaxVideoBitrate,
	}, err
}

// voiceURL returns the URL at which the client reaches the media server, or "" if calls are disabled. If no URL is
// configured, protocol.SignalURL builds one from the origin that the client has used, such as "https://chat.example".
func (s *Service) voiceURL(ctx context.Context) string {
	if !s.cfg.Voice.Configured() {
		return ""
	}
	return cmp.Or(s.cfg.Voice.SignalURL(), protocol.SignalURL(protocol.PeerOf(ctx).Origin))
}

func (s *Service) voiceHealth(command[protocol.None]) (protocol.VoiceHealth, error) {
	if !s.cfg.Voice.Configured() {
		return protocol.VoiceHealth{Status: "unhealthy"}, nil
	}
	return protocol.VoiceHealth{Status: "healthy", Configured: true}, nil
}

// ownCalls lists the channels in which the caller is currently in a call. An empty list is [] in JSON, not null.
func (s *Service) ownCalls(c command[protocol.ListMyVoice]) (protocol.MyVoice, error) {
	list, err := s.cfg.DB.VoiceChannelsOf(c, c.Caller.UserID)
	return protocol.MyVoice{UserID: c.Caller.UserID, Channels: append([]protocol.ChannelID{}, list...)}, err
}
