package importer

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// An import stops at a community in the trash, and imports a purged one anew. It leaves a deleted channel alone, and
// records no progress for it, so that the import after a restore adds all that is missing.

// TrashedError means that a community of the import must be restored or purged first.
type TrashedError struct{ Name string }

func (e *TrashedError) Error() string { return fmt.Sprintf("the community %q is in the trash", e.Name) }

// DeletedCommunities returns those of Job.Communities that were deleted here. db may be nil.
func (j Job) DeletedCommunities(ctx context.Context, db *persistence.DB) ([]protocol.DeletedCommunity, error) {
	if db == nil {
		return nil, nil
	}
	list, err := importdb.DeletedCommunities(ctx, db, slices.Collect(maps.Keys(j.Communities)))
	for i, c := range list {
		list[i].Name = Printable(cmp.Or(c.Name, j.Communities[c.ID]))
	}
	return list, err
}

// renewPurged fails if a community is in the trash.
func (j Job) renewPurged(ctx context.Context, db *persistence.DB, run *importdb.Import) error {
	deleted, err := j.DeletedCommunities(ctx, db)
	if err != nil || len(deleted) == 0 {
		return err
	}
	var purged []protocol.CommunityID
	for _, c := range deleted {
		if c.IsTrashed {
			if !run.Continued { // or the next import would seem to continue this one
				err = run.Finish(ctx)
			}
			return cmp.Or[error](err, &TrashedError{c.Name})
		}
		purged = append(purged, c.ID)
	}
	return run.Renew(ctx, j.Origin, purged)
}

func (j Job) checkNoneDeleted(ctx context.Context, db *persistence.DB) error {
	deleted, err := j.DeletedCommunities(ctx, db)
	if len(deleted) > 0 {
		return fmt.Errorf("the community %q was deleted during the import", deleted[0].Name)
	}
	return err
}

// forget is for a record whose earlier import matters before its row is stored. See importdb.Import.Forget.
func (w *recordWriter) forget(table string, key, community Key) error {
	return w.Import.Forget(w.ctx, table, importdb.Offer{ID: w.idOf(table, key), Parent: w.idOf("community", community)})
}

// withholdDeleted keeps a Remote from reading the history of deleted channels.
func (w *recordWriter) withholdDeleted(channels []Channel) error {
	for _, c := range channels {
		stored := w.review.channelsFor(c) // the last one gets the messages
		isDeleted, err := w.Import.IsChannelDeleted(w.ctx, w.idOf("channel", stored[len(stored)-1].Key))
		if err != nil {
			return err
		}
		if isDeleted {
			w.review.withheld[c.Key] = true
			w.LeaveOut("#"+c.Name, "warnings", "the channel was deleted here: if you restore it, import again to get its new messages")
		}
	}
	return nil
}

// postpone leaves a message that a Remote has fetched to a later import, because its channel was deleted since. The rest of
// the channel must follow it, to stay in order even if the channel is restored meanwhile.
func (w *recordWriter) postpone(m *Message) {
	w.postponed[m.Channel] = true
	var cursors importdb.Rewind
	for _, place := range []Key{Key(strings.TrimSuffix(string(m.Channel), chatSuffix)), cmp.Or(m.Thread, m.Key)} {
		cursors = append(cursors, w.idOf("channel", place), w.idOf("listing", place))
	}
	w.queueUpdate(cursors)
}
