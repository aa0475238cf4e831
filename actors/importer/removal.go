package importer

import (
	"errors"
	"math"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// RereadChannel is a channel that an import has read from its beginning.
type RereadChannel struct {
	Key      Key
	Location string
	// IsComplete means that the pages provably had all its messages, and those of all its threads.
	IsComplete bool
}

// findDeleted counts the messages that were deleted at the origin since their import, or removes them if the options say so.
func (w *recordWriter) findDeleted() error {
	removes := w.remote.HistoryOptions().RemoveDeleted && !w.Import.KeepsMessages
	for _, c := range w.remote.RereadChannels() {
		if !c.IsComplete {
			if removes {
				w.LeaveOut(c.Location, "warnings", "the channel or one of its threads wasn't read completely, so nothing is removed there")
			}
			continue
		}
		key, err := w.chatOf(c.Key)
		if err != nil {
			return err
		}
		channel := protocol.ChannelID(w.idOf("channel", key))
		for before := int64(math.MaxInt64); ; {
			ids, next, err := w.Import.Unlisted(w.ctx, channel, before, batchMessages)
			if err == nil && removes && len(ids) > 0 {
				err = w.remove(channel, ids)
			} else {
				w.report.of(KindMessage).Removable += int64(len(ids))
			}
			if err != nil {
				return err
			}
			if before = next; len(ids) < batchMessages {
				break
			}
		}
	}
	return nil
}

func (w *recordWriter) remove(channel protocol.ChannelID, ids []protocol.MessageID) error {
	emptied := func(m *protocol.Message) protocol.Message { return rules.Emptied(m, false /* erased */) }
	for attempt := 1; ; attempt++ {
		err := w.Do(w.ctx, func(tx pgx.Tx) error {
			removed, err := w.Import.RemoveMessages(w.ctx, tx, channel, ids, emptied)
			w.report.of(KindMessage).Removed += int64(removed)
			return err
		})
		if !errors.Is(err, persistence.ErrFenced) || attempt == maxStoreAttempts {
			return err
		}
	}
}
