package connection

import (
	"context"

	"github.com/rookery-chat/rookery/protocol/replybudget"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// startInTurn starts a request when Config.Replies lets it.
func (c *conn) startInTurn(r *request) {
	class := replybudget.ClassOf(r.op)
	if class == replybudget.NoTurn || r.window != nil { // a window has few rows, and most share them with others
		c.startWithCurrentRights(r)
		return
	}
	var err error
	if r.reply, err = c.server.cfg.Replies.Begin(c.caller, class); err == nil && !r.reply.MustWait() {
		c.startWithCurrentRights(r)
		return
	}
	r.awaitsTurn = true
	wait := func() {
		if err == nil {
			err = r.reply.Wait(context.Background())
		}
	}
	c.runInBackground(wait, func() { // also for a refusal, because the caller is iterating over the requests
		if err != nil || c.socketClosed {
			c.onRequestDone(r, nil, err)
		} else {
			c.startWithCurrentRights(r)
		}
		c.startRequests()
	})
}

// sendReply answers a request with send, and counts the frame until it is written. If it doesn't fit, a read fails. A change
// loses its socket instead, because an error would say that it had no effect.
func (c *conn) sendReply(r *request, frame []byte, send func([]byte)) {
	var err error
	if r.reply == nil && len(frame) > replybudget.SmallBytes {
		r.reply, err = c.server.cfg.Replies.Begin(c.caller, replybudget.NoTurn)
	}
	if r.reply != nil {
		err = r.reply.Hold(len(frame))
	}
	switch {
	case err == nil:
		send(frame)
		if r.reply != nil {
			c.socket.AfterWritten(r.reply.Release)
			r.reply = nil
		}
	case r.op.IsRead():
		c.codec.sendError(c, r, c.clientError(r, err))
	default:
		c.closeWithStandardReason(rookeryws.CloseSlowReader)
	}
}
