package job

import (
	"context"
	"log/slog"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// eraseAdditions has channels remove thread names and reactions. It skips channels that do not answer.
func eraseAdditions(ctx context.Context, cluster dispatch.Asker, log *slog.Logger, all []persistence.PlacedAddition,
	removal *protocol.Removal) (erased int) {
	byChannel := map[protocol.ChannelID][]protocol.Addition{}
	for _, a := range all {
		byChannel[a.Channel] = append(byChannel[a.Channel], a.Addition)
	}
	for channel, additions := range byChannel {
		erase := &protocol.EraseAdditions{Additions: additions, Removal: removal}
		if _, err := dispatch.AskPlace(ctx, cluster, protocol.InChannel(channel), erase); err != nil {
			log.Debug("thread names and reactions stay until the next run, because their channel did not answer", "in", channel, "error", err)
			continue
		}
		erased += len(additions)
	}
	return erased
}
