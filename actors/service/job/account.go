package job

import (
	"context"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// eraseAccounts deletes the accounts that are marked for erasure, with their messages. Each call asks the actors of places
// to delete one batch of one account's messages. Once the account has no messages, the instance actor deletes the account.
func (w *Worker) eraseAccounts(ctx context.Context, now protocol.Instant) (more bool, err error) {
	for skippedAccounts := 0; ; skippedAccounts++ {
		account, err := w.DB.NextErasing(ctx, skippedAccounts)
		if account == nil || err != nil {
			return false, err
		}
		// Without progress, for example because the actors do not answer, skip this account and try the next.
		if progressed, err := w.eraseSome(ctx, *account, now); progressed || err != nil {
			return progressed, err
		}
	}
}

// eraseSome deletes a batch of an account's messages, or else of its thread names. If none remain,
// it asks the instance actor to delete the account.
func (w *Worker) eraseSome(ctx context.Context, account persistence.ErasingAccount, now protocol.Instant) (progressed bool, err error) {
	messages, err := w.DB.MessagesToErase(ctx, account.User, protocol.MaxErased /* limit */)
	if err != nil {
		return false, err
	}
	if len(messages) == 0 {
		names, err := w.DB.ThreadNamesToErase(ctx, account.User, protocol.MaxErased /* limit */)
		if err != nil || len(names) > 0 {
			return eraseAdditions(ctx, w.Node, w.Log, names, nil /* permanently */) > 0, err
		}
		// finished is false during the first seconds of an erasure, because the last messages may still be unstored.
		finished, err := w.DB.FinishErasure(ctx, account, now)
		if finished && err == nil {
			w.Node.Send(string(protocol.KindInstance), protocol.InstanceKey, &protocol.MessagesErased{User: account.User})
		}
		return finished, err
	}
	for place, ids := range groupByPlace(messages) {
		if _, err := dispatch.AskPlace(ctx, w.Node, place, &protocol.EraseMessages{Messages: ids}); err != nil {
			w.Log.Debug("messages of an erased account stay until the next run, because their conversation did not answer",
				"in", place.String(), "error", err)
			continue
		}
		progressed = true
	}
	return progressed, nil
}
