package connection

import "github.com/rookery-chat/rookery/actors/socket"

// The backlog is the weight of the unfinished frames and requests: 1 for each, plus 1 for each full bytesPerWeight.
// Above pauseBacklog the connection stops reading its socket, until the backlog is down to resumeBacklog.
const (
	pauseBacklog   = 64
	resumeBacklog  = 32
	bytesPerWeight = 16 << 10
)

func weightOf(data []byte) int32 { return 1 + int32(len(data)/bytesPerWeight) }

// OnMessage implements socket.Handler. It runs on the epoll loop and must not block.
func (c *conn) OnMessage(s *socket.Socket, data []byte) {
	backlog := c.backlog.Add(weightOf(data))
	copied := append([]byte(nil), data...) // data is valid during this call only
	c.post(func(c *conn) {
		c.attachSocket(s) // the first frame may arrive before the HTTP upgrade has given the socket to the actor
		c.onFrame(copied)
	})
	if backlog <= pauseBacklog {
		return
	}
	s.Pause()
	// Check again: if the actor has reduced the backlog just before Pause, its only call of Resume came too early.
	if c.backlog.Load() <= resumeBacklog {
		s.Resume()
	}
}

// OnClose implements socket.Handler. It runs on the epoll loop and must not block.
func (c *conn) OnClose(_ *socket.Socket, err error) {
	c.post(func(c *conn) { c.onSocketClosed(err) })
}

// onFrame handles a frame. If it requests an operation, its weight stays in the backlog until the request is done.
func (c *conn) onFrame(data []byte) {
	var r *request
	if c.state != stateClosing {
		r = c.codec.handleFrame(c, data)
	}
	if r == nil {
		c.reduceBacklog(weightOf(data))
		return
	}
	if isActivity(r.op) {
		c.recordActivity()
	}
	r.weight = weightOf(data)
	c.enqueueRequest(r)
}

// reduceBacklog subtracts the weight of a finished frame. When the backlog falls to resumeBacklog, reading resumes.
func (c *conn) reduceBacklog(weight int32) {
	after := c.backlog.Add(-weight)
	before := after + weight
	if before > resumeBacklog && after <= resumeBacklog {
		c.socket.Resume()
	}
}
