package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/rookery-chat/rookery/actors/auth"
	"github.com/rookery-chat/rookery/actors/connection"
	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/actors/gateway"
	"github.com/rookery-chat/rookery/actors/importer/worker"
	"github.com/rookery-chat/rookery/actors/media"
	"github.com/rookery-chat/rookery/actors/media/botvoice"
	"github.com/rookery-chat/rookery/actors/media/recorder"
	"github.com/rookery-chat/rookery/actors/overload"
	"github.com/rookery-chat/rookery/actors/relay"
	"github.com/rookery-chat/rookery/actors/service"
	"github.com/rookery-chat/rookery/actors/service/email"
	"github.com/rookery-chat/rookery/actors/service/job"
	"github.com/rookery-chat/rookery/actors/service/notice"
	"github.com/rookery-chat/rookery/actors/service/preview"
	"github.com/rookery-chat/rookery/actors/service/push"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/disk"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	// takeOverInterval is how often this node takes over calls and recordings of nodes that have failed.
	takeOverInterval = 10 * time.Second
	// republishInterval is how often this node looks for stored changes that some node has not acknowledged.
	republishInterval = 2 * time.Second
	// everyMinute is a cron schedule.
	everyMinute = "* * * * *"
)

// server holds the parts of this process, roughly in the order in which newServer makes them.
type server struct {
	cfg           *config
	log           *slog.Logger
	db            *persistence.DB
	lastLoss      persistence.DataLoss
	keys          keyring
	writer        *writebehind.Writer   // queues rows for Postgres
	socketPoller  *socket.Poller        // reads from all connections of clients
	redis         redis.UniversalClient // nil: rate limits are per node
	blobs         *blob.Store           // files of users
	backups       *backup.Scheduler
	storage       storageCheck        // whether all nodes have the same files
	media         *media.Servers      // voice and video
	mediaCommand  []string            // nil: this node has no built-in media server
	mediaRemedy   string              // how to get one; empty: it has one, or wants none
	recorder      *recorder.Recorder  // records screen shares
	node          *cluster.Node       // runs actors
	authenticator *auth.Authenticator // checks passwords and tokens
	relay         *relay.Relay        // delivers events to connections
	gate          *overload.Gate
	push          *push.Sender           // web push
	mailer        *email.Sender          // also if email is not set up
	nodeDirectory *service.NodeDirectory // lists, drains and reloads the nodes of the cluster
	dispatcher    *dispatch.Dispatcher   // sends requests of clients to actors
	service       *service.Service       // the handlers that run outside actors
	operations    *operation.Service     // logins and rate limits
	translator    *translate.Translator  // for the API of Discord
	gateway       *gateway.Server        // serves the websockets of bots
	botVoice      *botvoice.Server       // publishes their audio in calls
	sockets       *connection.Server     // Socket.IO and the native protocol
	http          *httpapi.Server        // REST, files and the web client
	profileServer *http.Server           // Go profiles; nil: --profile-listen is not set
	monitor       monitoring             // metrics and traces
	periodic      []func()               // the stop functions of the periodic tasks
	jobs          *jobs.Runner           // scheduled work
	imports       *worker.Worker         // imports that owners start in the web client

	certificates func() []admin.Certificate // those in use; nil in the temporary server of a command

	noticeService atomic.Pointer[notice.Service]  // set by startJobs; atomic, because actors may read it before that
	previews      atomic.Pointer[preview.Service] // atomic for the same reason; nil: link previews are off
	ready         atomic.Bool                     // the server accepts clients
	disk          atomic.Pointer[disk.Usage]      // from measureDisk
	ownership     atomic.Value                    // the protocol.Ownership that checkOwnership has last logged
}

// newServer makes all parts. A part comes after those that it needs. addr is where the server will listen for clients.
// After an error the process must end.
func newServer(ctx context.Context, cfg *config, keys *secrets, db *persistence.DB, addr net.Addr,
	log *slog.Logger) (_ *server, err error) {
	if err := unlockSecrets(ctx, cfg, db); err != nil {
		return nil, err
	}
	s := &server{cfg: cfg, log: log, db: db}
	if s.lastLoss, err = db.LastDataLoss(ctx); err != nil {
		return nil, err
	}
	s.keys.current.Store(keys)
	defer func() {
		if err != nil {
			s.undoFailedStart()
		}
	}()
	s.writer = writebehind.New(db, writebehind.Config{Log: log, MaxRows: cfg.writeQueue, DiskFull: cfg.hasFullDisk})
	if s.socketPoller, err = socket.NewPoller(socket.Config{}); err != nil {
		return nil, fmt.Errorf("start poller: %w", err)
	}
	if err := s.openRedis(ctx); err != nil {
		return nil, err
	}
	if err := s.openBlobs(ctx); err != nil {
		return nil, err
	}
	if s.backups, err = cfg.newScheduler(ctx, db, s.blobs, log); err != nil {
		return nil, err
	}
	s.storage.survey.Store(&protocol.StorageSurvey{})
	s.surveyStorage(ctx) // before other nodes can ask for the result
	s.findMediaServer(ctx)
	s.media = media.New(media.Config{DB: db, Log: log, PublicURL: cfg.publicURL})
	s.recorder = s.newRecorder()
	if err := s.joinCluster(ctx, keys); err != nil { // also makes the authenticator and the relay
		return nil, err
	}
	if err := s.authenticator.LoadImportedKeys(ctx); err != nil { // keeps logins from an imported server valid
		return nil, err
	}
	if err := s.openPush(ctx); err != nil {
		return nil, err
	}
	if err := s.media.Start(s.mediaConfig(keys, addr)); err != nil {
		return nil, err
	}
	if err := s.recorder.Recover(ctx); err != nil { // opens the recordings of the previous process
		return nil, err
	}
	if err := s.openEdges(keys); err != nil { // makes the dispatcher, the WebSocket server and the HTTP server
		return nil, err
	}
	if err := s.openProfile(ctx); err != nil { // serves Go profiles (pprof)
		return nil, err
	}
	if err := s.openMonitoring(ctx); err != nil {
		return nil, err
	}
	s.watchKeys(ctx) // before the first client
	s.startPeriodic(ctx)
	if err := s.startJobs(ctx); err != nil {
		return nil, err
	}
	s.checkRetention(ctx) // after startJobs, because it sends emails
	s.startImports()
	s.startPreviews()
	return s, nil
}

// startPeriodic starts the tasks that every node repeats. Some of them load the actors that have unfinished work after a
// node failure. Otherwise such an actor would be loaded only by its next request.
func (s *server) startPeriodic(ctx context.Context) {
	checkClock := watchClock(s.log, s.db.ClockAhead, s.db.ReportClock)
	checkClock(ctx)
	countSockets := func() int { return s.socketPoller.Stats().Open }
	actorJobs := &job.Worker{DB: s.db, Node: s.node, Log: s.log}
	s.node.OnView(func(cluster.View) { s.db.ExpectWork() })
	s.node.OnDeath(func() { go actorJobs.RepeatNotifications() })
	s.periodic = append(s.periodic,
		// Warn when the process is about to run out of file descriptors.
		repeat(openFilesInterval, watchOpenFiles(s.log, admin.OpenFileLimit(), countSockets)),
		repeat(clockCheckInterval, checkClock),
		repeat(keyCheckInterval, s.db.UnlessIdle(s.watchKeys)),
		repeat(retentionCheckInterval, s.checkRetention),
		repeat(takeOverInterval, s.db.UnlessIdle(func(ctx context.Context) {
			s.recorder.TakeOverRecordings(ctx)
			s.media.StartRoomActors(ctx) // each voice call needs a running actor to notice who joins or leaves
		})),
		// Load the actors that have stored a change, such as revoked access, that some node has not acknowledged. An actor
		// publishes such changes again when it is loaded.
		repeat(republishInterval, s.db.UnlessIdle(actorJobs.LoadUnacknowledged)),
		repeat(storageCheckInterval, s.db.LessOftenIfIdle(time.Minute, s.checkStorage)),
		repeat(storageCheckInterval, s.watchDisk()),
		repeat(blob.RenewInterval, s.renewClaim),
	)
}

// startJobs starts the job runner and the notice service. A scheduled task runs on only one of the nodes.
func (s *server) startJobs(ctx context.Context) (err error) {
	actorJobs := &job.Worker{DB: s.db, Node: s.node, Log: s.log}
	tasks := append(jobs.DatabaseTasks(s.db),
		jobs.ScheduledTask{Name: "replay.expire", Schedule: everyMinute, Do: s.recorder.Expire},
		jobs.MeasureFiles(s.db, s.blobs, filecheck.Measure)) // finds the width and height of images and videos
	tasks = append(tasks, actorJobs.Tasks()...)
	tasks = append(tasks, jobs.FileTasks(s.db, s.blobs, s.log)...)
	s.jobs, err = jobs.Start(ctx, jobs.Config{
		DB: s.db, Tasks: tasks, MayRunTasks: s.node.IsServing, Log: s.log,
		Deliver:    s.push.Deliver, // for the jobs that send web pushes
		Thumbnails: s.thumbnails(), // for the jobs that make thumbnails of videos
		SendEmail:  s.mailer.Send,

		DeliverAlerts:    s.push.DeliverAlerts,
		DeliverReminders: s.push.DeliverReminders,
	})
	if err != nil {
		return err
	}
	s.noticeService.Store(notice.Start(notice.Config{Node: s.node, DB: s.db, Log: s.log, OnEvents: s.pushNotificationEvents}))
	return s.followEmailSettings(ctx)
}

// onMessagesStored wakes the notice service after actors have stored messages that might need notifications. If the
// service has not started yet, nothing is lost: it finds those messages itself.
func (s *server) onMessagesStored() {
	if n := s.noticeService.Load(); n != nil {
		n.Wake()
	}
}

// start serves clients on the listeners in the background. The returned channel receives the error of a failed listener.
func (s *server) start(listeners ...net.Listener) <-chan error {
	failed := make(chan error, len(listeners))
	s.ready.Store(true)
	for _, l := range listeners {
		go func() {
			if err := s.http.Serve(l); !errors.Is(err, http.ErrServerClosed) {
				failed <- err
			}
		}()
	}
	return failed
}

// periodicTimeout bounds one run of a periodic task, so that a run that hangs does not prevent the next.
const periodicTimeout = 30 * time.Second

// repeat runs a task once per interval until stop is called. The first run comes after one interval, and runs never
// overlap. Calling stop cancels the current run and waits for it to return.
func repeat(interval time.Duration, task func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(persistence.InBackground(context.Background()))
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		ticker := time.NewTicker(interval)
		defer ticker.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-ticker.C:
				runPeriodic(ctx, task)
			}
		}
	}()
	return func() {
		cancel()
		<-stopped
	}
}

func runPeriodic(ctx context.Context, task func(context.Context)) {
	defer panics.Log(nil, "periodic task")
	ctx, cancel := context.WithTimeout(ctx, periodicTimeout)
	defer cancel()
	task(ctx)
}
