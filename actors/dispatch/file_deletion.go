package dispatch

import (
	"context"
	"fmt"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Many messages may show a deleted file, so they are handled in pages of 100. For each page, the actors of the
// messages' places publish the deletion to clients, and Postgres stores the progress. An example with 250 messages:
//
//	publishFileDeletion    handles messages 1 to 100, then 101 to 200, and then fails, for example because the node dies
//	ContinueFileDeletions  runs once a minute on one node of the cluster, and continues with message 201

// fileDeletionTimeout is how long publishFileDeletion may take. After that, ContinueFileDeletions takes over.
const fileDeletionTimeout = time.Minute

// publishFileDeletion notifies the actors of all places that show a deleted file, even if the client disconnects
// in the meantime. After an error, ContinueFileDeletions notifies the remaining actors.
func (d *Dispatcher) publishFileDeletion(ctx context.Context, file protocol.FileID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), fileDeletionTimeout)
	defer cancel()
	deletion := persistence.UnpublishedFileDeletion{ID: file}
	for isLast := false; !isLast; {
		var err error
		if isLast, err = d.publishDeletionPage(ctx, &deletion); err != nil {
			d.cfg.Log.Warn("some messages still show a deleted file; a background job will update them", "file", file, "error", err)
			return
		}
	}
}

// publishDeletionPage notifies the actors for the page after deletion.After, then advances deletion.After and stores it.
func (d *Dispatcher) publishDeletionPage(ctx context.Context, deletion *persistence.UnpublishedFileDeletion) (isLast bool, err error) {
	const pageSize = protocol.MaxMessagesInFilesDeleted
	shownIn, err := d.cfg.DB.MessagesWithFile(ctx, deletion.ID, deletion.After, pageSize)
	if err != nil {
		return false, err
	}
	messagesIn := map[protocol.Place][]protocol.MessageID{}
	for _, m := range shownIn {
		messagesIn[m.Place] = append(messagesIn[m.Place], m.ID)
	}
	for place, messages := range messagesIn {
		deleted := &protocol.FilesDeleted{Files: []protocol.FileID{deletion.ID}, Messages: messages}
		if _, err := askPlace(ctx, d.cfg.Cluster, place, deleted); err != nil {
			return false, fmt.Errorf("notify %s of a deleted file: %w", place, err)
		}
	}
	if len(shownIn) < pageSize {
		return true, d.cfg.DB.RecordPublishedFileDeletion(ctx, deletion.ID, nil) // nil: all messages are done
	}
	deletion.After = shownIn[len(shownIn)-1].ID
	return false, d.cfg.DB.RecordPublishedFileDeletion(ctx, deletion.ID, &deletion.After)
}

// ContinueFileDeletions handles one page of each deletion that publishFileDeletion did not finish in time. Call it
// again while more is true. Do not call it concurrently: both calls would handle the same pages.
func (d *Dispatcher) ContinueFileDeletions(ctx context.Context, now protocol.Instant) (more bool, err error) {
	const maxFilesPerCall = 20
	deletedBefore := now - protocol.Instant(fileDeletionTimeout.Milliseconds())
	list, err := d.cfg.DB.UnpublishedFileDeletions(ctx, deletedBefore, maxFilesPerCall)
	if err != nil {
		return false, err
	}
	for i := range list {
		if _, err := d.publishDeletionPage(ctx, &list[i]); err != nil {
			d.cfg.Log.Debug("some messages still show a deleted file; the next run will update them", "file", list[i].ID, "error", err)
			continue
		}
		more = true // even after the last page; the next call then finds nothing to do
	}
	return more, nil
}
