package importer

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/importdb"
)

// hideChannels returns the Step.Run that makes channels private if the origin has since an earlier import. It must precede
// the messages. private lists the private channels of the export. One that was private here and was opened stays open.
func hideChannels(source Source, private []Key) func(context.Context, *Store) error {
	return func(ctx context.Context, s *Store) error {
		if s.Import == nil {
			return nil
		}
		w := &recordWriter{source: source}
		names, err := s.Import.NeverPrivate(ctx, importdb.Authority{IsDryRun: s.IsDryRun()}, w.channelIDs(private))
		if errors.Is(err, importdb.ErrOldSchema) {
			return nil
		}
		if err != nil || len(names) == 0 {
			return err
		}
		for _, name := range names {
			s.Repaired("#"+name, KindChannel, "it was made private since an earlier import: only its members can read it now")
		}
		err = s.Do(ctx, func(tx pgx.Tx) error {
			for id := range names {
				if err := s.Import.HideChannel(ctx, tx, id); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil || s.IsDryRun() {
			return err
		}
		return s.Reload(ctx) // no node may show the new messages to the former readers
	}
}
