package jobs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/robfig/cron/v3"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

// ScheduledTask is work that one node of the cluster does on a schedule.
type ScheduledTask struct {
	// Name has the form noun.verb. It is stored with each job, as its kind.
	Name string
	// Schedule has the five fields of a crontab line, in the local time of the server. A task must run at least once a
	// day. The queue forgets completed jobs after three days, so it could repeat the last job of a rarer task.
	Schedule string
	// Do does one step of at most a few seconds. The same step may run twice, also on two nodes at the same time.
	Do StepFunc
}

// StepFunc does one step of a task, and reports whether there is more to do.
type StepFunc = func(ctx context.Context, now protocol.Instant) (more bool, err error)

// schedule calculates when a task is due. It implements river.PeriodicSchedule.
type schedule struct{ cron.Schedule }

func parseSchedule(task ScheduledTask) (schedule, error) {
	s, err := cron.ParseStandard(task.Schedule)
	if err != nil {
		return schedule{}, fmt.Errorf("schedule of %s: %w", task.Name, err)
	}
	return schedule{s}, nil
}

// lastDue returns the latest due time that is not after now, or the zero time if there was none for more than a day.
func (s schedule) lastDue(now time.Time) (last time.Time) {
	// 26 hours are more than a day, even if the clocks go back. Most tasks are frequent, and would take 1,560 steps.
	for _, lookBack := range []time.Duration{5 * time.Minute, 26 * time.Hour} {
		for due := s.Next(now.Add(-lookBack)); !due.IsZero() && !due.After(now); due = s.Next(due) {
			last = due
		}
		if !last.IsZero() {
			break
		}
	}
	return last
}

// purgeLimit is the largest number of rows that one step of a purge deletes. That takes much less than a second.
const purgeLimit = 2000

// DatabaseTasks returns the scheduled work on the database. singleStep and Walk adapt methods of db that are not a StepFunc.
func DatabaseTasks(db *persistence.DB) []ScheduledTask {
	return []ScheduledTask{
		{"session.sweep", "0 6 * * *", singleStep(db.SweepSessions)},
		{"secret.sweep", "10 * * * *", singleStep(db.SweepSecrets)}, // expired secrets, such as set-up tokens
		{"lease.sweep", "30 4 * * *", func(ctx context.Context, now protocol.Instant) (bool, error) { // records of deleted users, channels and so on
			if more, err := db.SweepLeases(ctx, now); more || err != nil {
				return more, err
			}
			return db.DeleteUnusedSnowflakes(ctx, purgeLimit)
		}},
		{"notice.sweep", "15 * * * *", db.SweepNotices}, // messages whose notifications still fail after a day
		{"email.summarize", "* * * * *", db.QueueSummaries},
		{"bot.sweep", "26 * * * *", db.SweepBotRefusals},
		{"webhook.sweep", "25 * * * *", db.SweepWebhookDeliveries},
		{"report.expire", "5 * * * *", UnlessPaused(db, db.ExpireReports)},
		{"staffMessage.expire", "5 * * * *", UnlessPaused(db, db.ExpireStaffMessages)},
		{"newcomer.sweep", "20 3 * * *", db.SweepNewcomers},
		{"contact.sweep", "22 * * * *", db.SweepFirstContacts},
		{"interaction.sweep", "*/5 * * * *", db.SweepInteractions},
		{"reminder.expire", "36 * * * *", UnlessPaused(db, db.SweepReminders)},
		{"notification.expire", "35 * * * *", UnlessPaused(db, db.SweepOldNotifications)},
		{"notification.sweep", "45 * * * *", onlyIf(db.HasNewNotifications, Walk(db.SweepExcessNotifications))},
		{"push.sweep", "*/10 * * * *", sweepPushes(db)},                         // push jobs that have ended
		{"upload.sweep", "40 3 * * *", UnlessPaused(db, Walk(db.SweepUploads))}, // uploads that nothing uses
		{"file.expire", "50 * * * *", UnlessPaused(db, Walk(db.ExpireFiles))},   // files past their retention period
		{"moderation.expire", "55 * * * *", UnlessPaused(db, func(ctx context.Context, now protocol.Instant) (bool, error) {
			return db.ExpireModerationLogs(ctx, now, purgeLimit)
		})},
		{"storage.recount", "0 3 * * *", onlyIf(db.HasNewFiles, func(ctx context.Context, _ protocol.Instant) (bool, error) {
			_, err := db.RecountStorage(ctx)
			return false, err
		})},
		{"trash.expire", "28 * * * *", UnlessPaused(db, singleStep(db.ExpireTrash))},
		{"community.purge", "* * * * *", func(ctx context.Context, _ protocol.Instant) (bool, error) {
			return db.PurgeDeleted(ctx, purgeLimit) // the rows of deleted threads, channels, groups and communities
		}},
		{"search.index", "* * * * *", db.IndexMessages},
		{"search.sweep", "20 3 * * *", func(ctx context.Context, _ protocol.Instant) (bool, error) {
			return db.SweepSearch(ctx, purgeLimit) // the index entries of deleted conversations
		}},
	}
}

// FileTasks returns the scheduled work on the bytes of files.
func FileTasks(db *persistence.DB, blobs *blob.Store, log *slog.Logger) []ScheduledTask {
	s := &blob.Sweeper{DB: db, Blobs: blobs, Log: log}
	return []ScheduledTask{
		{"file.sweep", "*/10 * * * *", s.SweepDeleted},                   // files that are marked as deleted
		{"file.orphans", "20 4 * * *", UnlessPaused(db, s.SweepOrphans)}, // bytes that belong to no row
		{"import.sweep", "*/10 * * * *", func(ctx context.Context, now protocol.Instant) (bool, error) { // the uploads of finished or expired imports
			return importdb.SweepTasks(ctx, db, blobs, log, now)
		}},
	}
}

// Walk returns a ScheduledTask.Do that goes through a table in batches. step processes the rows after the given ID and returns the
// last ID it saw, or the zero ID at the end. The position is only in memory, so another node starts from the top.
func Walk[ID comparable](step func(ctx context.Context, now protocol.Instant, after ID) (ID, error)) StepFunc {
	var mu sync.Mutex
	var position, zeroID ID
	return func(ctx context.Context, now protocol.Instant) (bool, error) {
		mu.Lock()
		defer mu.Unlock()
		next, err := step(ctx, now, position)
		if err == nil {
			position = next
		}
		return position != zeroID, err
	}
}

// UnlessPaused is for tasks that delete content which no one has asked to delete. See persistence.DB.IsDeletionPaused.
func UnlessPaused(db *persistence.DB, step StepFunc) StepFunc {
	return func(ctx context.Context, now protocol.Instant) (bool, error) {
		if isPaused, err := db.IsDeletionPaused(ctx, now); isPaused || err != nil {
			return false, err
		}
		return step(ctx, now)
	}
}

// onlyIf spares an idle server the tasks that go through all users.
func onlyIf(hasChanged func(context.Context) (bool, error), step StepFunc) StepFunc {
	return func(ctx context.Context, now protocol.Instant) (bool, error) {
		if isNeeded, err := hasChanged(ctx); !isNeeded || err != nil {
			return false, err
		}
		return step(ctx, now)
	}
}

func singleStep(do func(context.Context, protocol.Instant) error) StepFunc {
	return func(ctx context.Context, now protocol.Instant) (bool, error) { return false, do(ctx, now) }
}

// MeasureFiles returns a task that measures images and videos whose width and height are not known, such as clips and
// imported files. measure returns zeros if it cannot read the file, which is then not measured again.
func MeasureFiles(
	db *persistence.DB, blobs *blob.Store,
	measure func(f *protocol.File, content io.ReadSeeker) (width, height int),
) ScheduledTask {
	const filesPerStep = 50
	return ScheduledTask{"file.measure", "*/5 * * * *", func(ctx context.Context, _ protocol.Instant) (more bool, err error) {
		files, err := db.UnmeasuredFiles(ctx, filesPerStep)
		if err != nil {
			return false, err
		}
		for _, f := range files {
			width, height := 0, 0
			content, err := blobs.Open(ctx, f.File.StorageType, f.Path, 0, f.File.Size) // 0: from the start
			switch {
			case err == nil:
				width, height = measure(&f.File, content)
				content.Close()
			case errors.Is(err, blob.ErrNotFound), errors.Is(err, protocol.ErrFileUnsupported): // store the size 0 x 0
			default:
				return false, err
			}
			if ctx.Err() != nil { // measure may have read only a part of the file
				return false, ctx.Err()
			}
			if err := db.SetFileDimensions(ctx, f.File.ID, width, height); err != nil {
				return false, err
			}
		}
		return len(files) == filesPerStep, nil
	}}
}
