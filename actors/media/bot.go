package media

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

var errVoiceOff = protocol.Conflict(protocol.ReasonCallsNotConfigured, "Calls are turned off on this server")

// AdmitBot returns a ticket for the call of a channel, if the voice room lets the bot join.
func (s *Servers) AdmitBot(ctx context.Context, bot protocol.Caller, channel protocol.ChannelID) (ticket string, err error) {
	if !s.Configured() {
		return "", errVoiceOff
	}
	prepare := &protocol.PrepareVoiceRoom{User: bot.UserID, Session: bot.Session}
	grant, err := cluster.ReplyAs[protocol.VoiceGrant](s.node.Ask(ctx, string(protocol.KindVoiceRoom), channel.String(), prepare))
	if err != nil {
		return "", err
	}
	return grant.Ticket.String(), nil
}

// ConnectBot returns the URL and the token with which this node joins a call in a bot's name, or ErrForbidden. The bot
// itself must never get the token.
func (s *Servers) ConnectBot(
	ctx context.Context, bot protocol.UserID, channel protocol.ChannelID, ticket string,
) (url, token string, err error) {
	t := sfu.Token{
		Identity: bot.String(), Room: channel.String(), Ticket: ticket, Expires: time.Now().Add(protocol.DefaultVoiceTTL * time.Second),
	}
	if url, err = s.locateRoom(ctx, &t); err != nil {
		return "", "", err
	}
	if t.Name, err = s.cfg.DB.DisplayNameOf(ctx, bot); err != nil {
		return "", "", err
	}
	s.OwnServer().ConnectDirectly(url)
	token, err = s.OwnServer().Sign(t)
	return url, token, err
}

// RemoveBot takes a bot out of the call of a channel, whichever node has joined in its name.
func (s *Servers) RemoveBot(ctx context.Context, bot protocol.UserID, channel protocol.ChannelID) error {
	if err := s.cfg.DB.RevokeVoiceTickets(ctx, channel, bot); err != nil {
		return err
	}
	_, err := s.node.Ask(ctx, string(protocol.KindVoiceRoom), channel.String(), &protocol.VoiceHint{User: bot, HasLeft: true})
	return err
}

// Reconcile has a voice room check its participants now. An external media server may send no reports.
func (s *Servers) Reconcile(channel protocol.ChannelID) {
	s.node.Send(string(protocol.KindVoiceRoom), channel.String(), &protocol.VoiceHint{AskAtOnce: true})
}
