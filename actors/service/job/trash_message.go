package job

import (
	"context"
	"log/slog"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	restoreHeadStart  = 3 * time.Second // how long Begin may delay the reply to the moderator
	maxRestoringItems = 50              // that one call of Continue works on
)

// RestoredMessages has channels restore items of the trash. Continue finishes whatever Begin leaves.
type RestoredMessages struct {
	DB      *persistence.DB
	Cluster dispatch.Asker
	Log     *slog.Logger
}

// Begin restores the first batches of an item.
func (r RestoredMessages) Begin(ctx context.Context, id protocol.AnyID) (isFinished bool) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), restoreHeadStart)
	defer cancel()
	items, err := r.DB.RestoringItems(ctx, id, 1)
	return r.restoreAll(ctx, items, err)
}

// BeginAfterUnban is Begin for all that the cleanups of a server ban have removed.
func (r RestoredMessages) BeginAfterUnban(ctx context.Context, user protocol.UserID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), serverCleanupHeadStart)
	defer cancel()
	items, err := r.DB.RestoringItemsOfBan(ctx, user, maxRestoringItems)
	r.restoreAll(ctx, items, err)
}

// restoreAll takes the results of a query.
func (r RestoredMessages) restoreAll(ctx context.Context, items []persistence.RestoringItem, err error) (isFinished bool) {
	for _, item := range items {
		for more := true; more && err == nil; {
			more, err = r.restoreBatch(ctx, item)
		}
	}
	if err != nil {
		r.Log.Debug("a background job will restore the remaining messages", "error", err)
	}
	return err == nil
}

// Continue restores one batch of each item. Call it again while more is true.
func (r RestoredMessages) Continue(ctx context.Context, _ protocol.Instant) (more bool, err error) {
	items, err := r.DB.RestoringItems(ctx, protocol.AnyID{}, maxRestoringItems)
	for _, item := range items {
		if _, err := r.restoreBatch(ctx, item); err != nil {
			r.Log.Debug("messages stay in the trash until the next run, because their channel did not answer",
				"in", item.Channel, "error", err)
			continue
		}
		more = true
	}
	return more, err
}

// restoreBatch then waits for as long as the batch took, because the channel's other requests for old messages had to wait.
func (r RestoredMessages) restoreBatch(ctx context.Context, item persistence.RestoringItem) (more bool, err error) {
	if item.Channel.IsZero() {
		return r.restoreServerBan(ctx, item)
	}
	start := time.Now()
	reply, err := dispatch.AskPlace(ctx, r.Cluster, protocol.InChannel(item.Channel), &protocol.RestoreMessages{Item: item.ID})
	if restored, ok := reply.(*protocol.RestoredTrashItem); !ok || !restored.Restoring {
		return false, err
	}
	select {
	case <-time.After(time.Since(start)):
	case <-ctx.Done():
	}
	return true, ctx.Err()
}

// restoreServerBan restores a batch of groups, and after the last one the profile.
func (r RestoredMessages) restoreServerBan(ctx context.Context, item persistence.RestoringItem) (more bool, err error) {
	request := &protocol.CleanUp{Act: item.ID, Restores: true}
	groups, err := r.DB.GroupsInItem(ctx, item.ID, protocol.MaxErased /* limit */)
	switch {
	case err != nil:
		return false, err
	case askGroups(ctx, r.Cluster, r.Log, groups, request) < len(groups):
		return false, protocol.ErrNotConfirmed
	case len(groups) == protocol.MaxErased:
		return true, nil
	}
	if !item.User.IsZero() { // otherwise the account was deleted
		if _, err := r.Cluster.Ask(ctx, string(protocol.KindUser), item.User.String(), request); err != nil {
			return false, err
		}
	}
	return false, r.DB.FinishRestoringBan(ctx, item.ID)
}
