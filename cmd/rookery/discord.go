package main

import (
	"context"

	"github.com/rookery-chat/rookery/httpapi/discordapi"
	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

// newTranslator makes what Discord's REST routes and the gateway share. linkKey signs file links.
func (s *server) newTranslator(linkKey protocol.FileSigner) *translate.Translator {
	// Discord's routes have rate limits of their own, like sockets. So only the strict limits of operations count.
	do := func(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error) {
		if ratelimit.AppliesToSockets(op.Rate) {
			if _, err := s.operations.Count(ctx, &operation.Call{Name: op.Name, Caller: caller}, op.Rate); err != nil {
				return nil, err
			}
		}
		return s.dispatcher.Do(ctx, op, caller, in)
	}
	return translate.New(translate.Config{Do: do, Store: s.db, Files: linkKey, JoinCall: s.botVoice.Admit, LeaveCall: s.media.RemoveBot})
}

func (s *server) newDiscordAPI() *discordapi.API {
	return discordapi.New(discordapi.Config{
		Webhooks: s.db, AuthenticateInteraction: s.db.AuthenticateInteraction, Translator: s.translator, Limiter: s.operations.Limiter(),
		FetchAvatar: s.fetchAvatar, RecordRefusal: s.db.RecordBotRefusal,
	})
}
