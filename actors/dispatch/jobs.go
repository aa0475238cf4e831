package dispatch

import (
	"context"
	"log/slog"
	"slices"
	"sync"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Jobs has the background jobs that work on many places or accounts. Each method with the result "more" is a job that
// package persistence/jobs runs periodically, on one node of the cluster. A run calls the method until more is false.
type Jobs struct {
	DB   *persistence.DB
	Node *cluster.Node
	Log  *slog.Logger

	// The progress of ExpireMessages.
	mu         sync.Mutex
	finished   protocol.Place // this run is done with all places up to this one, in the order of ExpiringPlaces
	current    protocol.Place // the place whose messages are being deleted
	checkedSeq int64          // the messages of the current place are checked up to this seq
}

const (
	maxPlacesPerCall  = 100  // places that one call of ExpireMessages reads
	maxExpiredUploads = 500  // messages in one run of ExpireUploads
	maxLoadedActors   = 1000 // actors in one call of LoadUnacknowledged
)

// ExpireMessages deletes one batch of expired messages from the next place that has any. The place's actor does the
// deleting, so that clients receive events. After a crash the job starts over, and finds only the remaining messages.
func (j *Jobs) ExpireMessages(ctx context.Context, now protocol.Instant) (more bool, err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	list, err := j.DB.ExpiringPlaces(ctx, now, j.finished, maxPlacesPerCall)
	if err != nil {
		return false, err
	}
	if len(list) == 0 {
		j.finished, j.current = protocol.Place{}, protocol.Place{} // the next run starts with the first place again
		return false, nil
	}
	// The messages from before the time p.Before have expired. It is nil if the place has no such messages.
	next := slices.IndexFunc(list, func(p persistence.ExpiringPlace) bool { return p.Before != nil })
	if next < 0 {
		j.finished = list[len(list)-1].Place
		return true, nil
	}
	p := list[next]
	if p.Place != j.current {
		j.current, j.checkedSeq = p.Place, 0
	}
	batch, err := j.DB.ExpiredMessages(ctx, p.Place, j.checkedSeq, *p.Before, protocol.MaxErased /* limit */)
	if err != nil {
		return false, err
	}
	if len(batch.Messages) > 0 {
		erase := &protocol.EraseMessages{Messages: batch.Messages, Expired: true}
		if _, err := askPlace(ctx, j.Node, p.Place, erase); err != nil {
			j.Log.Debug("old messages stay until the next run, because their conversation did not answer", "in", p.String(), "error", err)
			batch.More = false // so that the next call continues with another place
		}
	}
	j.checkedSeq = batch.Through // the last seq that the batch covers
	if !batch.More {
		j.finished = p.Place
	}
	return true, nil
}

// EraseAccounts deletes the accounts that are marked for erasure, with their messages. Each call asks the actors of places
// to delete one batch of one account's messages. Once the account has no messages, the instance actor deletes the account.
func (j *Jobs) EraseAccounts(ctx context.Context, now protocol.Instant) (more bool, err error) {
	for skippedAccounts := 0; ; skippedAccounts++ {
		account, err := j.DB.NextErasing(ctx, skippedAccounts)
		if account == nil || err != nil {
			return false, err
		}
		// Without progress, for example because the actors do not answer, skip this account and try the next.
		if progressed, err := j.eraseSome(ctx, *account, now); progressed || err != nil {
			return progressed, err
		}
	}
}

// eraseSome deletes a batch of an account's messages. If none remain, it asks the instance actor to delete the account.
func (j *Jobs) eraseSome(ctx context.Context, account persistence.ErasingAccount, now protocol.Instant) (progressed bool, err error) {
	messages, err := j.DB.MessagesToErase(ctx, account.User, protocol.MaxErased /* limit */)
	if err != nil {
		return false, err
	}
	if len(messages) == 0 {
		// finished is false during the first seconds of an erasure, because the last messages may still be unstored.
		finished, err := j.DB.FinishErasure(ctx, account, now)
		if finished && err == nil {
			j.Node.Send(string(protocol.KindInstance), protocol.InstanceKey, &protocol.MessagesErased{User: account.User})
		}
		return finished, err
	}
	messagesIn := map[protocol.Place][]protocol.MessageID{}
	for _, m := range messages {
		messagesIn[m.Place] = append(messagesIn[m.Place], m.ID)
	}
	for place, ids := range messagesIn {
		if _, err := askPlace(ctx, j.Node, place, &protocol.EraseMessages{Messages: ids}); err != nil {
			j.Log.Debug("messages of an erased account stay until the next run, because their conversation did not answer",
				"in", place.String(), "error", err)
			continue
		}
		progressed = true
	}
	return progressed, nil
}

// ExpireUploads finds messages that have waited for an attachment longer than protocol.UploadTimeout, and asks the
// actors of their places to stop waiting. If an actor does not reply, the next run asks it again.
func (j *Jobs) ExpireUploads(ctx context.Context, now protocol.Instant) (more bool, err error) {
	list, err := j.DB.StaleUploads(ctx, now-protocol.UploadTimeout, maxExpiredUploads)
	for _, u := range list {
		place := protocol.Place{Channel: u.Channel, Group: u.Group}
		if _, err := askPlace(ctx, j.Node, place, &protocol.ExpireUploads{Message: u.ID}); err != nil {
			j.Log.Debug("a message waits longer for an upload that does not come", "in", place.String(), "error", err)
		}
	}
	return false, err // any messages beyond maxExpiredUploads wait for the next run
}

// LoadUnacknowledged loads those actors of this node that have an unacknowledged change. Nodes must acknowledge a change
// such as revoked access, but a node failure can prevent that. An actor publishes the change again when it is loaded.
// Every node calls this method periodically. Otherwise revoked access could last until somebody happens to use the actor.
func (j *Jobs) LoadUnacknowledged(ctx context.Context) {
	list, err := j.DB.ActorsWithUnacknowledged(ctx, maxLoadedActors)
	if err != nil {
		j.Log.Debug("unacknowledged changes are published later: the list of their actors can't be read", "error", err)
		return
	}
	for _, a := range list {
		if _, runsOnThisNode := j.Node.Owner(string(a.Kind), a.ID); runsOnThisNode {
			j.Node.Send(string(a.Kind), a.ID, &protocol.Prune{}) // this message has no effect except to load the actor
		}
	}
}
