package notice

import (
	"cmp"
	"context"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	workers = 2
	// pollInterval is how long an idle worker sleeps at least, unless it is woken. It then polls, because another node may
	// have stored work and died before it woke its own workers.
	pollInterval = 5 * time.Second
	stepTimeout  = 30 * time.Second
	askTimeout   = 3 * time.Second // timeout of a request to a community or a relay
	stopTimeout  = 3 * time.Second // how long Stop waits for running steps
)

// Config holds what a Service needs. Node and DB are required.
type Config struct {
	Node *cluster.Node
	DB   *persistence.DB
	Log  *slog.Logger // nil: no logs
	// EnqueuePushes stores jobs for web push in a transaction; nil: web push is disabled.
	EnqueuePushes func(ctx context.Context, tx pgx.Tx, list []persistence.Push) error
}

// Service creates notifications, and sends their events. Use Start to create one.
type Service struct {
	cfg         Config
	wakeWorkers chan struct{}
	wakeSender  chan struct{}
	goroutines  sync.WaitGroup // the workers and the sender

	running     context.Context // Stop cancels it at once, so that no new step begins
	stop        context.CancelFunc
	stepContext context.Context // parent context of all steps; Stop cancels it after at most stopTimeout
	cancelSteps context.CancelFunc
}

// Start starts the workers and the sender of a node.
func Start(cfg Config) *Service {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	s := &Service{cfg: cfg, wakeWorkers: make(chan struct{}, workers), wakeSender: make(chan struct{}, 1)}
	s.running, s.stop = context.WithCancel(context.Background())
	s.stepContext, s.cancelSteps = context.WithCancel(context.Background())
	s.startSender()
	for range workers {
		s.goroutines.Go(func() { s.loop(s.wakeWorkers, s.step) })
	}
	cfg.DB.OnNotificationWork(s.Wake)                // called when there may be new events or reviews
	cfg.Node.OnView(func(cluster.View) { s.Wake() }) // on each change of the nodes: one that left may have unfinished work
	return s
}

// Wake makes the workers and the sender search for work. It does not block.
func (s *Service) Wake() {
	wakeUp(s.wakeWorkers)
	wakeUp(s.wakeSender)
}

// wakeUp wakes one of the goroutines that wait for the channel.
func wakeUp(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default: // enough wake-ups are queued
	}
}

// EnqueuePushes stores the web push jobs for the notification with this id. It is for notifications that other packages create.
func (s *Service) EnqueuePushes(ctx context.Context, id protocol.AnyID) error {
	if s.cfg.EnqueuePushes == nil {
		return nil
	}
	return s.cfg.DB.PushNotification(ctx, id, s.cfg.EnqueuePushes)
}

// Stop waits for the running steps, at most stopTimeout, and ends all goroutines. Another node does the remaining work.
func (s *Service) Stop() {
	s.stop()
	timeout := time.AfterFunc(stopTimeout, s.cancelSteps)
	defer timeout.Stop()
	s.goroutines.Wait()
	s.cancelSteps()
}

// loop calls step until no work remains, then sleeps until it is woken or 5 to 10 s have passed, and repeats. The
// random delay keeps the nodes from polling at the same time. loop returns when Stop is called.
func (s *Service) loop(wake <-chan struct{}, step func() (more bool)) {
	for {
		for more := true; more && s.running.Err() == nil && s.cfg.Node.IsServing(); {
			more = s.runStep(step)
		}
		select {
		case <-wake:
		case <-time.After(pollInterval + rand.N(pollInterval)):
		case <-s.running.Done():
			return
		}
	}
}

// runStep reports no more work after a panic, so that the loop waits before it tries again.
func (s *Service) runStep(step func() (more bool)) (more bool) {
	defer panics.Log(s.cfg.Log, "create or send notifications")
	return step()
}

// step creates notifications of a message, or else handles some reviews. It reports whether there may be more to do.
func (s *Service) step() (more bool) {
	ctx, cancel := context.WithTimeout(s.stepContext, stepTimeout)
	defer cancel()
	return s.notifyUsers(ctx) || s.reviewNotifications(ctx)
}

func (s *Service) reviewNotifications(ctx context.Context) (more bool) {
	more, err := s.cfg.DB.ReviewNotifications(ctx)
	isStopping := s.stepContext.Err() != nil
	if err != nil && !isStopping && !persistence.IsUnreachable(err) { // notifyUsers logs an outage
		s.cfg.Log.Warn("cannot review notifications; users may see some that they may not read any more", "error", err)
	}
	if more { // some reviews were handled, so there may be events about withdrawn notifications
		wakeUp(s.wakeSender)
	}
	return more
}

// notifyUsers creates a batch of notifications for one message. It reports whether the worker should continue at once.
func (s *Service) notifyUsers(ctx context.Context) bool {
	now := protocol.InstantOf(time.Now())
	result, found, err := s.cfg.DB.NotifyStep(ctx, now, s.attendance(), s.cfg.EnqueuePushes)
	switch {
	case err == nil:
		if found {
			s.handleResult(&result)
		}
		return found
	case s.stepContext.Err() != nil: // the Service is stopping
		return false
	case persistence.IsUnreachable(err):
		s.cfg.Log.Warn("notifications are delayed because Postgres is not available", "error", err)
		return false
	}
	message := result.Notice.Message // zero if the error occurred before a message was found
	s.cfg.Log.Error("cannot create the notifications of a message; it will be retried later",
		"message", message.String(), "error", err)
	if message.IsZero() {
		return false
	}
	if err := s.cfg.DB.PostponeNotice(ctx, message, now); err != nil { // other messages must not wait for this one
		s.cfg.Log.Warn("cannot postpone the notifications of a message; they may delay those of others", "error", err)
		return false
	}
	return true
}

// handleResult wakes the sender if there are new notifications. It also informs a channel if its message notified nobody
// because no user has the level "all". For 30 seconds, the channel then stores no NoticeRow for messages without mentions.
func (s *Service) handleResult(r *persistence.NotifyStepResult) {
	if n := &r.Notice; !n.Deleted && n.NotifiesOnlyLevelAll() && !n.HasLevelAllUsers {
		s.cfg.Node.Send(string(protocol.KindChannel), n.In.Channel.String(), &protocol.OnlyMentionsNotify{})
	}
	if len(r.Items) > 0 { // the new notifications
		wakeUp(s.wakeSender)
	}
}
