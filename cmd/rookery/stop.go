package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/actors/service"
	"github.com/rookery-chat/rookery/protocol"
)

// Timeouts of the shutdown steps. The whole shutdown must end before a supervisor kills the process, which systemd does
// after 90 s. When you add them up, note that several steps use the same constant.
const (
	moveTimeout    = 25 * time.Second // for clients to continue their sessions on other nodes
	drainTimeout   = 10 * time.Second // for each of: HTTP responses to begin, actors to move, jobs and imports to stop
	requestTimeout = 3 * time.Second  // for HTTP responses to finish (clients can resume downloads), and monitoring to stop
	closeTimeout   = 20 * time.Second // for storing the queued rows and leaving the cluster, together
)

// stop ends everything in this order: new work, running requests, actors, then the writer that stores what actors have
// changed. Each step has its own time limit, so that a slow client does not use up the time of the actors.
func (s *server) stop() {
	s.ready.Store(false)
	s.http.Drain() // each response now closes its connection, so that the client sends its next request to another node
	var errs []error
	noteError := func(step string, err error) {
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", step, err))
		}
	}
	s.stopPeriodic()
	// Jobs and imports depend only on the database and the files, so they can stop in parallel with the next steps.
	jobsStopped, importsStopped := make(chan error, 1), make(chan error, 1)
	go func() { jobsStopped <- withTimeout(drainTimeout, s.jobs.Stop) }()
	go func() { importsStopped <- withTimeout(drainTimeout, s.imports.Stop) }()
	// sockets.Drain closes the WebSockets and waits until their clients have resumed on other nodes.
	noteError("close sockets", withTimeout(moveTimeout, s.sockets.Drain))
	s.dispatcher.FlushMarks()
	s.botVoice.Close() // bots ask to join again over their resumed sessions
	noteError("answer requests", withTimeout(drainTimeout, s.http.FinishRequests))
	noteError("close http", withTimeout(requestTimeout, s.http.Shutdown))
	s.noticeService.Load().Stop()
	s.stopPreviews()
	s.recorder.Close()
	noteError("hand actors over", withTimeout(drainTimeout, s.node.Drain))
	s.media.Stop() // calls continue on other nodes
	noteError("put scheduled work back", <-jobsStopped)
	noteError("interrupt the import", <-importsStopped)
	closing, done := context.WithTimeout(context.Background(), closeTimeout)
	defer done()
	noteError("write what is queued", s.writer.Close(closing))
	noteError("leave the cluster", s.node.Stop(closing))
	s.sockets.Close()      // stops the background work of the WebSocket server
	s.socketPoller.Close() // closes the sockets that are still open
	if s.redis != nil {
		noteError("close redis", s.redis.Close())
	}
	noteError("close file storage", s.blobs.Close())
	if s.profileServer != nil { // serves pprof
		noteError("close profiles", s.profileServer.Close())
	}
	noteError("stop monitoring", withTimeout(requestTimeout, s.monitor.stop))
	if err := errors.Join(errs...); err != nil {
		s.log.Warn("stopped, but not every step ended in time", "error", strings.ReplaceAll(err.Error(), "\n", "; "))
	}
	s.log.Info("stopped")
}

// closers is a list of cleanup functions, in the order in which their resources were opened.
type closers []func()

// close calls all of them, the last one first.
func (c closers) close() {
	for _, undo := range slices.Backward(c) {
		undo()
	}
}

// stopPeriodic stops the tasks that the server repeats at intervals.
func (s *server) stopPeriodic() {
	for _, stop := range s.periodic {
		stop()
	}
}

// withTimeout calls step with a context that expires after limit.
func withTimeout(limit time.Duration, step func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	return step(ctx)
}

// undoFailedStart cleans up after newServer has failed. The process is about to exit, so it ends only what would outlive
// the process: the cluster membership and the media server. It also flushes the writer, because actors on this node might
// already have handled requests from other nodes.
func (s *server) undoFailedStart() {
	ctx, cancel := context.WithTimeout(context.Background(), drainTimeout)
	defer cancel()
	s.stopPeriodic() // these tasks would load more actors
	if s.node != nil {
		_ = s.node.Stop(ctx)
	}
	_ = s.writer.Close(ctx)
	if s.media != nil {
		s.media.Stop()
	}
}

var errSlowDrain = protocol.Unavailable(protocol.ReasonDrainIncomplete, "Some clients or actors did not move in time. They move when the server "+
	"stops; its log says more")

// localNode returns the functions that the node directory calls for requests about this node itself, such as how busy it is.
func (s *server) localNode() service.LocalNode {
	return service.LocalNode{
		Load: func() protocol.NodeLoad {
			return protocol.NodeLoad{
				Version: version, Sockets: s.socketPoller.Stats().Open, Actors: s.node.Stats().Activations,
				RunsDatabase: s.cfg.databaseURL == "", Storage: s.storage.survey.Load(), StorageProblem: s.storageProblem(),
				LowDisk: s.lowDisk(),
			}
		},
		ConnectedUsers: s.sockets.ConnectedUsers,
		Drain:          sync.OnceValue(s.drain), // runs once, because a node stays drained; later requests get the same result
		Reload:         s.reload,
		ReloadKeys:     s.reloadKeys,
		// The channels and conversations with messages that are not in Postgres yet.
		UnstoredPlaces: s.service.UnstoredPlaces,
		RecentMessages: s.service.RecentMessages,
	}
}

// reload makes this node load everything again after an import: its actors, and the keys that verify the tokens of
// imported logins. Clients reconnect.
func (s *server) reload() error {
	return withTimeout(drainTimeout, func(ctx context.Context) error {
		return errors.Join(s.authenticator.LoadImportedKeys(ctx), s.node.Reload(ctx))
	})
}

// drain moves the clients and actors of this node to the other nodes. The node keeps running until an operator stops it.
// It also keeps answering HTTP requests, because a load balancer needs some time to notice that /readyz fails.
func (s *server) drain() error {
	s.log.Info("draining: clients and actors move to other nodes")
	s.ready.Store(false)
	clientsErr := withTimeout(moveTimeout, s.sockets.Drain)
	// HandOver keeps this node in the cluster, so it can still send requests to the actors of other nodes.
	actorsErr := withTimeout(drainTimeout, s.node.HandOver)
	if err := errors.Join(clientsErr, actorsErr); err != nil {
		s.log.Warn("not everything has moved to other nodes", "error", err)
		return errSlowDrain
	}
	if s.cfg.databaseURL == "" {
		s.log.Info("drained: keep this node running, because the other nodes use its embedded Postgres")
	} else {
		s.log.Info("drained: this node can be stopped")
	}
	return nil
}
