package main

import (
	"github.com/rookery-chat/rookery/actors/gateway"
	"github.com/rookery-chat/rookery/actors/media/botvoice"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// newGateway makes the websocket server for bots that use Discord's API.
func (s *server) newGateway() *gateway.Server {
	return gateway.NewServer(gateway.Config{
		Connections: s.sockets, Do: s.dispatcher.Do, Log: s.log, NoRateLimits: s.cfg.rateLimits == "off",
		IsOutage: persistence.IsUnreachable,
		NewFeed: func(bot protocol.Caller, intents discord.Intents, saved []byte) (gateway.Feed, error) {
			return s.translator.NewFeed(bot, intents, saved)
		},
	})
}

// newBotVoice makes the voice gateway, through which these bots play in calls.
func (s *server) newBotVoice() *botvoice.Server {
	return botvoice.New(botvoice.Config{
		Calls: s.media, Key: s.keys.botVoiceKey, Address: s.media.OwnServer().MediaAddress, Port: s.cfg.botVoicePort, Log: s.log,
	})
}
