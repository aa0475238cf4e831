package job

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Many messages may show a deleted file, so they are handled in pages of 100. For each page, the actors of the
// messages' places publish the deletion to clients, and Postgres stores the progress. An example with 250 messages:
//
//	Publish   handles messages 1 to 100, then 101 to 200, and then fails, for example because the node dies
//	Continue  runs once a minute on one node of the cluster, and continues with message 201

// fileDeletionTimeout is how long Publish may take. After that, Continue takes over.
const fileDeletionTimeout = time.Minute

// FileDeletions removes deleted files from the messages that show them.
type FileDeletions struct {
	DB      *persistence.DB
	Cluster dispatch.Asker
	Log     *slog.Logger
}

// Publish notifies the actors of all places that show a deleted file, even if the client disconnects
// in the meantime. After an error, Continue notifies the remaining actors.
func (f FileDeletions) Publish(ctx context.Context, file protocol.FileID) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), fileDeletionTimeout)
	defer cancel()
	deletion := persistence.UnpublishedFileDeletion{ID: file}
	for isLast := false; !isLast; {
		var err error
		if isLast, err = f.publishPage(ctx, &deletion); err != nil {
			f.Log.Warn("some messages still show a deleted file; a background job will update them", "file", file, "error", err)
			return
		}
	}
}

// publishPage notifies the actors for the page after deletion.After, then advances deletion.After and stores it.
func (f FileDeletions) publishPage(ctx context.Context, deletion *persistence.UnpublishedFileDeletion) (isLast bool, err error) {
	const pageSize = protocol.MaxMessagesInFilesDeleted
	shownIn, err := f.DB.MessagesWithFile(ctx, deletion.ID, deletion.After, pageSize)
	if err != nil {
		return false, err
	}
	for place, messages := range groupByPlace(shownIn) {
		deleted := &protocol.FilesDeleted{Files: []protocol.FileID{deletion.ID}, Messages: messages}
		if _, err := dispatch.AskPlace(ctx, f.Cluster, place, deleted); err != nil {
			return false, fmt.Errorf("notify %s of a deleted file: %w", place, err)
		}
	}
	if len(shownIn) < pageSize {
		return true, f.DB.RecordPublishedFileDeletion(ctx, deletion.ID, nil) // nil: all messages are done
	}
	deletion.After = shownIn[len(shownIn)-1].ID
	return false, f.DB.RecordPublishedFileDeletion(ctx, deletion.ID, &deletion.After)
}

// Continue handles one page of each deletion that Publish did not finish in time. Call it
// again while more is true. Do not call it concurrently: both calls would handle the same pages.
func (f FileDeletions) Continue(ctx context.Context, now protocol.Instant) (more bool, err error) {
	const maxFilesPerCall = 20
	deletedBefore := now - protocol.Instant(fileDeletionTimeout.Milliseconds())
	list, err := f.DB.UnpublishedFileDeletions(ctx, deletedBefore, maxFilesPerCall)
	if err != nil {
		return false, err
	}
	for i := range list {
		if _, err := f.publishPage(ctx, &list[i]); err != nil {
			f.Log.Debug("some messages still show a deleted file; the next run will update them", "file", list[i].ID, "error", err)
			continue
		}
		more = true // even after the last page; the next call then finds nothing to do
	}
	return more, nil
}
