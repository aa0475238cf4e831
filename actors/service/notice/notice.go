package notice

import (
	"cmp"
	"context"
	"log/slog"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	workers = 2
	// pollInterval is the least time between two searches for work that nobody has announced, such as that of a failed step.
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

	OnEvents func([]persistence.NotificationEvent) // gets the events that the node sends, and must not block; may be nil
}

// Service creates notifications, and sends their events. Use Start to create one.
type Service struct {
	cfg         Config
	wakeFinder  chan struct{}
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
	s := &Service{cfg: cfg, wakeWorkers: make(chan struct{}, workers)}
	s.wakeFinder, s.wakeSender = make(chan struct{}, 1), make(chan struct{}, 1)
	s.running, s.stop = context.WithCancel(context.Background())
	s.stepContext, s.cancelSteps = context.WithCancel(context.Background())
	s.startSender()
	s.goroutines.Go(func() { s.loop(s.wakeFinder, s.findWork) })
	s.goroutines.Go(s.poll)
	for range workers {
		s.goroutines.Go(func() { s.loop(s.wakeWorkers, s.step) })
	}
	cfg.DB.OnNotificationWork(s.assign)
	cfg.Node.OnView(func(cluster.View) { s.Wake() }) // on each change of the nodes: one that left may have unfinished work
	return s
}

// Wake makes the Service search for work. It does not block.
func (s *Service) Wake() { wakeUp(s.wakeFinder) }

// poll has a random delay, which keeps the nodes from searching at the same time.
func (s *Service) poll() {
	wake := s.cfg.DB.UnlessIdle(func(context.Context) { s.Wake() })
	for {
		wake(s.running)
		select {
		case <-time.After(pollInterval + rand.N(pollInterval)):
		case <-s.running.Done():
			return
		}
	}
}

func (s *Service) findWork() (more bool) {
	ctx, cancel := context.WithTimeout(s.stepContext, stepTimeout)
	defer cancel()
	work, _ := s.cfg.DB.FindNotificationWork(persistence.InBackground(ctx)) // the server reports an outage
	if work != (persistence.NotificationWork{}) {
		s.assign(work)
	}
	return false
}

func (s *Service) assign(work persistence.NotificationWork) {
	if work.ForWorkers {
		wakeUp(s.wakeWorkers)
	}
	if work.ForSender {
		wakeUp(s.wakeSender)
	}
	if !work.ForWorkers && !work.ForSender {
		s.Wake()
	}
}

// wakeUp wakes one of the goroutines that wait for the channel.
func wakeUp(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default: // enough wake-ups are queued
	}
}

// Stop waits for the running steps, at most stopTimeout, and ends all goroutines. Another node does the remaining work.
func (s *Service) Stop() {
	s.stop()
	timeout := time.AfterFunc(stopTimeout, s.cancelSteps)
	defer timeout.Stop()
	s.goroutines.Wait()
	s.cancelSteps()
}

// loop waits until it is woken, and then calls step until no work remains. It returns when Stop is called.
func (s *Service) loop(wake <-chan struct{}, step func() (more bool)) {
	for {
		select {
		case <-wake:
		case <-s.running.Done():
			return
		}
		for more := true; more && s.running.Err() == nil && s.cfg.Node.IsServing(); {
			more = s.runStep(step)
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
	result, found, err := s.cfg.DB.NotifyStep(ctx, now, s.attendance())
	switch {
	case err == nil:
		if len(result.Items) > 0 {
			wakeUp(s.wakeSender)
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
