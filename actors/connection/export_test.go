package connection

import (
	"net"
	"testing"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/socket"
)

// A drain keeps parked sessions, so that other nodes can take them.
func TestDrainLeavesParkedSessions(t *testing.T) {
	t.Parallel()
	c := &conn{state: stateParked}
	if c.onNodeDraining(closeFrame{}); c.state != stateParked || c.closeAfterRequests != nil {
		t.Error("the parked session was closed")
	}
}

// closeRecorder receives the error with which a socket was closed.
type closeRecorder struct{ closed chan error }

func (closeRecorder) OnMessage(*socket.Socket, []byte)      {}
func (r closeRecorder) OnClose(_ *socket.Socket, err error) { r.closed <- err }

// A connection that was closed before it had a socket closes the socket as soon as it gets it, from
// upgrade or with the first frame.
func TestDrainBeforeTheSocket(t *testing.T) {
	t.Parallel()
	poller, err := socket.NewPoller(socket.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer poller.Close()
	system := actor.NewActorSystem()
	defer system.Shutdown()
	for _, withFrame := range []bool{false, true} {
		ours, theirs := net.Pipe()
		defer theirs.Close()
		recorder := closeRecorder{make(chan error, 1)}
		s, err := poller.Add(ours, socket.Options{Framing: socket.Native, Handler: recorder})
		if err != nil {
			t.Fatal(err)
		}
		pid := system.Root.Spawn(actor.PropsFromProducer(func() actor.Actor { return &connActor{} }))
		system.Root.Send(pid, &started{&conn{pid: pid}})
		for _, f := range []task{
			func(c *conn) { c.onNodeDraining(closeFrame{}) },
			func(c *conn) {
				if c.attachSocket(s); withFrame {
					c.onFrame([]byte("{}"))
				}
			},
			func(c *conn) { c.attachSocket(s) },
		} {
			system.Root.Send(pid, f)
		}
		select {
		case <-recorder.closed:
		case <-time.After(30 * time.Second):
			t.Fatal("the socket was not closed")
		}
	}
}

// SharedRosters returns the number of communities whose rosters the node reads.
func (s *Server) SharedRosters() int {
	s.rosters.mu.Lock()
	defer s.rosters.mu.Unlock()
	return len(s.rosters.byCommunity)
}

// Len returns the number of connections with a socket.
func (s *Server) Len() int { return len(s.conns.list(isOpen)) }

// PassHeartbeats lets the time of n heartbeats pass. It returns when the user actors know the result.
func (s *Server) PassHeartbeats(n int) {
	for _, c := range s.conns.list(isOpen) {
		for range n {
			c.post((*conn).onHeartbeatDue)
		}
		isRefreshing := make(chan bool)
		for waits := true; waits; waits = <-isRefreshing {
			c.post(func(c *conn) { isRefreshing <- c.refreshing })
		}
	}
}
