package jobs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"
	"github.com/riverqueue/river/rivertype"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	taskWorkers   = 2                     // tasks that a node runs at the same time
	taskTimeSlice = 20 * time.Second      // after this, the job of a task with more to do returns to the queue
	stepDelay     = 50 * time.Millisecond // between two steps of a task
	taskAttempts  = 10                    // with river's backoff, all attempts span about four hours
	keepCompleted = 72 * time.Hour        // how long river keeps a completed job, and so rejects its duplicates
	pollInterval  = time.Minute           // in case a notification about a new job is lost

	// River announces only the postponed jobs that are due after the next run of its scheduler, which runs every five seconds.
	shortDelay = 6 * time.Second
)

// Config configures the work of a node. Only DB is required.
type Config struct {
	DB    *persistence.DB
	Tasks []ScheduledTask
	Log   *slog.Logger // nil: nothing is logged

	// MayRunTasks reports whether this node reaches the actors that Tasks need. Nil: always.
	MayRunTasks func() bool

	// Thumbnails makes thumbnails of videos. Nil: the server has no thumbnails of videos.
	Thumbnails *Thumbnails

	// RescueAfter is how long a job may run before another node takes it, as after a crash. Default: six minutes.
	RescueAfter time.Duration

	// Deliver sends a push. Nil: this node sends no pushes.
	Deliver func(ctx context.Context, p persistence.Push) error
	// DeliverAlerts is required with Deliver.
	DeliverAlerts DeliverAlerts

	// DeliverReminders is required if a task calls EnqueueReminderPushes.
	DeliverReminders DeliverReminders

	// SendEmail makes one attempt at a queued email. Runner.SetEmailEnabled needs it.
	SendEmail func(ctx context.Context, email protocol.AnyID) error
}

// Runner runs jobs on this node. While the node is the leader, it also inserts the jobs of tasks that are due.
type Runner struct {
	client     *river.Client[pgx.Tx]
	db         *persistence.DB
	thumbnails *Thumbnails

	hasEmailQueue bool
}

// Start starts a Runner. Migrate must have run before. The Runner keeps working after ctx ends, until Stop is called.
func Start(ctx context.Context, cfg Config) (*Runner, error) {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	riverCfg := riverConfig(cfg)
	if cfg.Thumbnails != nil {
		findMissingThumbnails := thumbnailSweep(cfg.DB)
		cfg.Tasks = append(slices.Clip(cfg.Tasks), findMissingThumbnails) // Clip: the caller's array must not change
	}
	for _, task := range cfg.Tasks {
		schedule, err := parseSchedule(task)
		if err != nil {
			return nil, err
		}
		river.AddWorkerArgs(riverCfg.Workers, taskJob{task: task.Name}, &taskWorker{task: task, mayRun: cfg.MayRunTasks}) // each task is a kind of job
		riverCfg.PeriodicJobs = append(riverCfg.PeriodicJobs, river.NewPeriodicJob(schedule, jobConstructor(task, schedule),
			&river.PeriodicJobOpts{ID: task.Name, RunOnStart: true})) // in case it was due while no node was running
	}
	if t := cfg.Thumbnails; t != nil {
		// Register the worker even without ffmpeg: river refuses to insert jobs for which the node has no worker.
		river.AddWorker(riverCfg.Workers, &thumbnailWorker{Thumbnails: *t, db: cfg.DB, log: cfg.Log})
		if t.FFmpeg != "" {
			riverCfg.Queues[thumbnailQueue] = queueWith(1)
		}
	}
	if cfg.Deliver != nil {
		river.AddWorker(riverCfg.Workers, &pushWorker{deliver: cfg.Deliver})
		riverCfg.Queues[pushQueue] = queueWith(pushWorkers)
		river.AddWorker(riverCfg.Workers, &alertWorker{deliver: cfg.DeliverAlerts})
		riverCfg.Queues[persistence.AlertQueue] = queueWith(pushWorkers)
	}
	if cfg.DeliverReminders != nil {
		river.AddWorker(riverCfg.Workers, &reminderWorker{deliver: cfg.DeliverReminders})
		riverCfg.Queues[reminderQueue] = queueWith(reminderWorkers)
	}
	if cfg.SendEmail != nil {
		river.AddWorker(riverCfg.Workers, &emailWorker{send: cfg.SendEmail})
	}
	client, err := river.NewClient(riverpgxv5.New(cfg.DB.Pool()), riverCfg)
	if err != nil {
		return nil, fmt.Errorf("configure scheduled work: %w", err)
	}
	if err := client.Start(persistence.InBackground(context.WithoutCancel(ctx))); err != nil {
		return nil, fmt.Errorf("start scheduled work: %w", err)
	}
	return &Runner{client: client, db: cfg.DB, thumbnails: cfg.Thumbnails}, nil
}

// TaskQueue names the queue in which nodes of a revision store the jobs of tasks. Each revision has its own, because a node
// takes every job of its queues, and fails those whose task it does not know.
func TaskQueue(revision protocol.Revision) string { return fmt.Sprintf("task%d", revision) }

// queueWith gives each queue its own cooldown, so that the client's can be minimal. Within the client's cooldown, river
// announces only one new job, and a push that closely follows another would wait for the next poll.
func queueWith(workers int) river.QueueConfig {
	return river.QueueConfig{MaxWorkers: workers, FetchCooldown: river.FetchCooldownDefault}
}

func riverConfig(cfg Config) *river.Config {
	rescueAfter := cmp.Or(cfg.RescueAfter, 6*time.Minute)
	tasks := queueWith(taskWorkers)
	announcePostponed := river.WorkerMiddlewareFunc(func(ctx context.Context, j *rivertype.JobRow, work func(context.Context) error) error {
		err := work(ctx)
		if err != nil {
			time.AfterFunc(shortDelay, func() { cfg.DB.AnnounceJobs(j.Queue) })
		}
		return err
	})
	return &river.Config{
		CompletedJobRetentionPeriod: keepCompleted,
		ErrorHandler:                errorLogger{cfg.Log},
		FetchCooldown:               river.FetchCooldownMin,
		FetchPollInterval:           pollInterval,
		JobTimeout:                  rescueAfter * 5 / 6,           // a job must end before another node takes it
		Logger:                      slog.New(slog.DiscardHandler), // the server logs the same problems itself
		MaxAttempts:                 taskAttempts,
		Middleware:                  []rivertype.Middleware{announcePostponed},
		Queues: map[string]river.QueueConfig{
			TaskQueue(protocol.CurrentRevision): tasks,
			TaskQueue(protocol.OldestRevision):  tasks,
		},
		RescueStuckJobsAfter: rescueAfter,
		Schema:               schema,
		Workers:              river.NewWorkers(),
	}
}

// Stop returns the jobs of this node to the queue, so that other nodes continue them. It waits for them until ctx ends.
func (r *Runner) Stop(ctx context.Context) error {
	if err := r.client.StopAndCancel(ctx); err != nil {
		return err
	}
	// River doesn't resign if the stop cancels its election during the commit, and HasLeader would refuse the next command.
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, _ = r.db.Pool().Exec(ctx, `DELETE FROM `+schema+`.river_leader WHERE leader_id = $1`, r.client.ID()) // or else it expires
	return nil
}

// taskJob is the stored form of one run of a task.
type taskJob struct {
	Due time.Time `json:"due"`

	task string // name; stored as the kind of the job
}

func (j taskJob) Kind() string { return j.task }

// jobConstructor returns a function that makes the job for the latest due time of a task. River ignores the job if the
// queue already has it, even if it is completed.
func jobConstructor(task ScheduledTask, s schedule) river.PeriodicJobConstructor {
	return func() (river.JobArgs, *river.InsertOpts) {
		// Look one second ahead, because river may call this function just before the due time.
		due := s.lastDue(time.Now().Add(time.Second))
		return taskJob{Due: due.UTC(), task: task.Name},
			&river.InsertOpts{Queue: TaskQueue(protocol.CurrentRevision), UniqueOpts: river.UniqueOpts{ByArgs: true}}
	}
}

type taskWorker struct {
	river.WorkerDefaults[taskJob]
	task   ScheduledTask
	mayRun func() bool
}

// Work repeats the step of the task while there is more to do. After taskTimeSlice it returns the job to the queue.
func (w *taskWorker) Work(ctx context.Context, _ *river.Job[taskJob]) error {
	start := time.Now()
	for {
		if w.mayRun != nil && !w.mayRun() {
			return river.JobSnooze(time.Second) // for another node
		}
		more, err := w.task.Do(ctx, protocol.InstantOf(time.Now()))
		switch {
		case err == nil && !more:
			return nil
		case errors.Is(ctx.Err(), context.Canceled): // the node is stopping
			return river.JobSnooze(0) // returns the job to the queue without a delay
		case err != nil:
			return err
		case time.Since(start) > taskTimeSlice:
			return river.JobSnooze(0)
		}
		time.Sleep(stepDelay)
	}
}

// schema is the database schema with river's tables.
const schema = persistence.JobSchema

// Migrate creates river's tables, or updates them to the version of the library, and takes over the jobs of earlier releases.
func Migrate(ctx context.Context, db *persistence.DB) error {
	err := db.LockMigrations(ctx, func() error {
		if err := createSchema(ctx, db); err != nil {
			return err
		}
		config := &rivermigrate.Config{Schema: schema, Logger: slog.New(slog.DiscardHandler)}
		m, err := rivermigrate.New(riverpgxv5.New(db.Pool()), config)
		if err != nil {
			return err
		}
		if _, err := m.Migrate(ctx, rivermigrate.DirectionUp, nil); err != nil { // nil: to the newest version
			return err
		}
		return emptyRetiredQueues(ctx, db)
	})
	if err != nil {
		return fmt.Errorf("migrate the job queue: %w", err)
	}
	return nil
}

// emptyRetiredQueues moves the unfinished jobs of queues that no node works on to the one that all nodes do.
func emptyRetiredQueues(ctx context.Context, db *persistence.DB) error {
	retired := []string{river.QueueDefault, "chore", "task"} // of the releases 2671042, 1fa4d355 and 1ae122e4
	for revision := range protocol.OldestRevision {
		retired = append(retired, TaskQueue(revision))
	}
	const move = `UPDATE ` + schema + `.river_job SET queue = $2 WHERE queue = ANY ($1) AND finalized_at IS NULL`
	_, err := db.Pool().Exec(ctx, move, retired, TaskQueue(protocol.OldestRevision))
	return err
}

// createSchema creates the schema unless it exists. CREATE SCHEMA IF NOT EXISTS would need the privilege CREATE on the
// database even then.
func createSchema(ctx context.Context, db *persistence.DB) error {
	var exists bool
	err := db.Pool().QueryRow(ctx, `SELECT to_regnamespace('`+schema+`') IS NOT NULL`).Scan(&exists)
	if err == nil && !exists {
		_, err = db.Pool().Exec(ctx, `CREATE SCHEMA `+schema)
	}
	return err
}

// HasLeader reports whether any node is running jobs on the database. It stays true for up to 15 s after a crash.
func HasLeader(ctx context.Context, db *persistence.DB) (found bool, err error) {
	const query = `SELECT EXISTS (SELECT FROM ` + schema + `.river_leader WHERE expires_at > now())`
	if err = db.Pool().QueryRow(ctx, query).Scan(&found); err != nil {
		return false, fmt.Errorf("look for other servers: %w", err)
	}
	return found, nil
}

// errorLogger is a river.ErrorHandler that logs failed jobs.
type errorLogger struct{ log *slog.Logger }

func (l errorLogger) HandleError(_ context.Context, job *rivertype.JobRow, err error) *river.ErrorHandlerResult {
	level := slog.LevelError
	switch {
	case job.Queue == pushQueue && job.Attempt < job.MaxAttempts: // not this server's fault: users choose the push servers
		level = slog.LevelDebug
	case job.Queue == pushQueue: // the last attempt
		level = slog.LevelWarn
	case job.Queue == emailQueue: // mail servers routinely defer emails
		level = slog.LevelWarn
	case persistence.IsUnreachable(err): // a retry will succeed when the database is back
		level = slog.LevelWarn
	}
	l.log.Log(context.Background(), level, "scheduled work failed; it is retried up to its limit", "task", job.Kind,
		"attempt", job.Attempt, "limit", job.MaxAttempts, "error", err)
	return nil
}

func (l errorLogger) HandlePanic(
	_ context.Context, job *rivertype.JobRow, panicked any, _ string,
) *river.ErrorHandlerResult {
	l.log.Error("scheduled work panicked, which is a defect of this server",
		"task", job.Kind, "panic", panicked, "stack", string(debug.Stack()))
	return nil
}
