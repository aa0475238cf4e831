package job

import (
	"log/slog"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
)

// Cron schedules.
const (
	everyMinute = "* * * * *"
	everyHour   = "50 * * * *" // any minute would do
)

// Worker does the background jobs on one node.
type Worker struct {
	DB   *persistence.DB
	Node *cluster.Node
	Log  *slog.Logger

	expiry expiryProgress
}

// Tasks returns the jobs that one node of the cluster runs on a schedule. Postgres stores their names: do not change them.
func (w *Worker) Tasks() []jobs.ScheduledTask {
	files := FileDeletions{DB: w.DB, Cluster: w.Node, Log: w.Log}
	cleanups := Cleanups{DB: w.DB, Cluster: w.Node, Log: w.Log}
	forwards := OrphanedForwards{DB: w.DB, Cluster: w.Node, Log: w.Log}
	threads := ClearedThreads{DB: w.DB, Cluster: w.Node, Log: w.Log}
	return []jobs.ScheduledTask{
		{Name: "upload.expire", Schedule: everyMinute, Do: w.expireUploads},
		{Name: "file.gone", Schedule: everyMinute, Do: files.Continue},
		{Name: "message.expire", Schedule: everyHour, Do: jobs.UnlessPaused(w.DB, w.expireMessages)},
		{Name: "account.erase", Schedule: everyMinute, Do: w.eraseAccounts},
		{Name: "poll.expire", Schedule: everyMinute, Do: w.expirePolls},
		{Name: "status.expire", Schedule: everyMinute, Do: w.expireStatuses},
		{Name: "event.advance", Schedule: everyMinute, Do: jobs.Walk(w.advanceEvents)},
		{Name: "event.expire", Schedule: everyHour, Do: jobs.UnlessPaused(w.DB, w.DB.ExpireEvents)},
		{Name: "application.expire", Schedule: everyHour, Do: jobs.UnlessPaused(w.DB, w.expireApplications)},
		{Name: "applicant.delete", Schedule: "*/10 * * * *", Do: jobs.UnlessPaused(w.DB, w.DB.CloseIdleApplicants)},
		{Name: "report.escalate", Schedule: "*/5 * * * *", Do: jobs.Walk(w.escalateReports)},
		{Name: "message.restore", Schedule: everyMinute, Do: RestoredMessages{DB: w.DB, Cluster: w.Node, Log: w.Log}.Continue},
		{Name: "report.removals", Schedule: everyMinute, Do: w.alertToRemovals},
		{Name: "ban.cleanup", Schedule: everyMinute, Do: cleanups.Continue},
		{Name: "reminder.fire", Schedule: everyMinute, Do: w.fireReminders},
		{Name: "thread.clear", Schedule: everyMinute, Do: threads.Continue},
		{Name: "forward.clear", Schedule: everyMinute, Do: forwards.Continue},
		{Name: "forward.restore", Schedule: everyMinute, Do: w.restoreForwards},
	}
}
