package importer

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const kindForum Kind = "forums"

// settleForums returns the Step.Run that makes channels forums, once their messages show that all of them are posts. An
// export with only the threads of a text channel looks like a forum, so the step also corrects an earlier import.
func settleForums(source Source, forums, otherChannels []Key) func(context.Context, *Store) error {
	return func(ctx context.Context, s *Store) error {
		if s.IsDryRun() {
			return nil
		}
		w := &recordWriter{source: source}
		return s.Do(ctx, func(tx pgx.Tx) error {
			results, err := s.Import.MakeForums(ctx, tx, w.channelIDs(forums))
			if err != nil {
				return err
			}
			for _, r := range results {
				outcome := importdb.Refused
				if r.IsForum {
					outcome = importdb.Added
				}
				s.count("#"+r.Name, kindForum, outcome, "it has messages that are no posts: it stays a text channel", nil /* changes */)
			}
			reverted, err := s.Import.RevertForums(ctx, tx, w.channelIDs(otherChannels))
			for _, name := range reverted {
				s.Repaired("#"+name, KindChannel, "an earlier import had only its threads and made it a forum: it is a text channel now")
			}
			return err
		})
	}
}

func (w *recordWriter) channelIDs(keys []Key) []protocol.ChannelID {
	ids := make([]protocol.ChannelID, len(keys))
	for i, key := range keys {
		ids[i] = protocol.ChannelID(w.idOf("channel", key))
	}
	return ids
}
