package connection

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
)

const sweepInterval = 2 * time.Second // how often the server frees the rate limit counters of inactive users and addresses

// Server accepts websockets and runs a connection for each. It is safe for concurrent use.
type Server struct {
	cfg   Config
	root  *actor.RootContext
	props *actor.Props // of connections

	operationsByEvent map[string]*protocol.Operation // by the name of their Socket.IO event
	operationsByName  map[string]*protocol.Operation

	conns      connSet
	sessions   sessions
	rosters    sharedRosters // the member lists that clients of this node show
	quotas     quotas        // limit how much each user sends, and the number of their connections
	frameLimit rateLimit     // of each native connection
	loginSlots chan struct{} // one element per running login; its capacity limits them

	ctx        context.Context // canceled by Close
	cancel     context.CancelFunc
	background sync.WaitGroup
}

// NewServer returns a Server that accepts connections until Drain or Close.
func NewServer(cfg Config) *Server {
	cfg.Log, cfg.Limits = cmp.Or(cfg.Log, slog.Default()), cfg.Limits.withDefaults()
	cfg.Replies = cmp.Or(cfg.Replies, replybudget.New())
	s := &Server{
		cfg:               cfg,
		root:              cfg.Node.System().Root,
		operationsByEvent: map[string]*protocol.Operation{},
		operationsByName:  map[string]*protocol.Operation{},
		loginSlots:        make(chan struct{}, cfg.Limits.ParallelLogins),
	}
	for _, op := range protocol.Operations() {
		s.operationsByName[op.Name] = op
		if op.Event != "" {
			s.operationsByEvent[op.Event] = op
		}
	}
	s.quotas.init(newRateLimit(cfg.Limits.Events, cfg.Limits.EventWindow), cfg.Limits.ConnectionsPerUser)
	s.frameLimit = newRateLimit(cfg.Limits.Frames, cfg.Limits.FrameWindow)
	s.conns.init()
	s.sessions.init()
	sessionProps := actor.PropsFromProducer(func() actor.Actor { return &sessionActor{s} }) // gives sessions to new sockets
	if _, err := cfg.Node.Spawn(sessionActorName, sessionProps); err != nil {
		cfg.Log.Error("sessions of this node cannot continue on other sockets: their actor did not start", "error", err)
	}
	if _, err := cfg.Node.Spawn(protocol.RosterActor, actor.PropsFromFunc(s.rosters.Receive)); err != nil {
		cfg.Log.Error("member lists of this node show some changes late: their actor did not start", "error", err)
	}
	cfg.Node.OnView(s.rosters.updateAllSoon)
	smallMailbox := actor.WithMailbox(actor.UnboundedLockfree()) // takes less memory than the default
	s.props = actor.PropsFromProducer(func() actor.Actor { return &connActor{} }, smallMailbox, actor.WithDispatcher(workers.Dispatcher))
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.background.Go(s.runHeartbeats)
	return s
}

// Close refuses new connections and stops the server. Sockets stay open until their epoll loop (Config.Poller) is closed.
func (s *Server) Close() {
	s.conns.close()
	s.cancel()
	s.background.Wait()
}

// runHeartbeats prompts each connection to check its login and renew its presence, once per Limits.Heartbeat. To spread
// the work, each tick serves only one group of connections. runHeartbeats also frees unused rate limit counters.
func (s *Server) runHeartbeats() {
	heartbeat := time.NewTicker(max(s.cfg.Limits.Heartbeat/heartbeatGroups, time.Millisecond))
	defer heartbeat.Stop()
	sweep := time.NewTicker(sweepInterval)
	defer sweep.Stop()
	var group uint8 // the group that the next tick serves
	for {
		select {
		case <-heartbeat.C:
			isInGroup := func(c *conn, _ bool) bool { return c.heartbeatGroup == group }
			for _, c := range s.conns.list(isInGroup) {
				c.post((*conn).onHeartbeatDue) // runs the method on the connection's actor
			}
			group = (group + 1) % heartbeatGroups
		case <-sweep.C:
			s.quotas.sweep(socket.Now())
		case <-s.ctx.Done():
			return
		}
	}
}
