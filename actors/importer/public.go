package importer

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// openChannels returns the Step.Run for Options.OpenChannels. public lists the public channels of the export.
func openChannels(source Source, public []Key) func(context.Context, *Store) error {
	return func(ctx context.Context, s *Store) error {
		if s.Import == nil {
			return nil
		}
		w := &recordWriter{source: source}
		private, err := s.Import.PrivateChannels(ctx, w.channelIDs(public))
		if err != nil {
			return err
		}
		var toOpen []protocol.ChannelID
		for _, c := range private {
			mirrored, _, err := s.Import.State(ctx, "overrides", protocol.AnyID(c.ID))
			if err != nil {
				return err
			}
			if c.AsImported && mirrored == "" {
				toOpen = append(toOpen, c.ID)
				s.Repaired("#"+c.Name, KindChannel, "an earlier import made it private: every member can read it now")
			} else {
				s.Repaired("#"+c.Name, KindChannel, "someone made it private on this server: it stays private")
			}
		}
		return s.Do(ctx, func(tx pgx.Tx) error { return s.Import.OpenChannels(ctx, tx, toOpen) })
	}
}
