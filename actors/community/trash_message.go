package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// removedMessages returns a kind that is for those who may delete any message, or can remove it with another permission.
func removedMessages(others ...protocol.Action) trashKind {
	return trashKind{needs: protocol.ActionDeleteAnyMessage, alternatives: others, restore: (*State).restoreMessages}
}

// restoreMessages only marks the item. job.RestoredMessages has its channel restore it.
func (s *State) restoreMessages(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
	isServerStaff := t.Caller.Owner || t.Caller.Actions.Has(protocol.ReportDeleteMessage.Permission)
	restorer := persistence.Restorer{
		User: t.Caller.UserID, IsServerStaff: isServerStaff,
		MayRestoreOwn: item.By == t.Caller.UserID || s.actsAsOwner(t.Caller), OutranksRemover: s.outranks(t.Caller, item.By),
	}
	return turn.AwaitReply(func(ctx context.Context) (protocol.RestoredTrashItem, error) {
		return protocol.RestoredTrashItem{Restoring: true}, s.db.BeginRestoringMessages(ctx, t.Lease, item, restorer)
	})
}
