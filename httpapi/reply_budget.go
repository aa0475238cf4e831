package httpapi

import (
	"bytes"
	"net/http"

	"github.com/rookery-chat/rookery/protocol/replybudget"
)

// awaitTurn waits until the caller may run a request whose reply is built in memory. exchange.finish releases x.reply.
func (x *exchange) awaitTurn(class replybudget.Class) (err error) {
	if class == replybudget.NoTurn {
		return nil
	}
	if x.reply, err = x.s.cfg.Service.Replies().Begin(&x.Caller, class); err != nil {
		return err
	}
	if class == replybudget.Page {
		x.Input.ExpectReply = x.reply.Expect
	}
	return x.reply.Wait(x.r.Context())
}

// holdReply counts a body until the response ends. If it doesn't fit, a read fails. A change loses its connection instead,
// because an error would say that it had no effect.
func (x *exchange) holdReply(size int) (err error) {
	isRead := x.reply != nil || x.r.Method == http.MethodGet || x.r.Method == http.MethodHead
	if x.reply == nil {
		if size <= replybudget.SmallBytes {
			return nil
		}
		caller := x.Caller
		caller.Address = addressText(x.address) // a visitor's is not set
		if x.reply, err = x.s.cfg.Service.Replies().Begin(&caller, replybudget.NoTurn); err != nil {
			return err
		}
	}
	if err = x.reply.Hold(size); err != nil && !isRead {
		abortResponse()
	}
	return err
}

// writeHeldReply is writeReply within the budget.
func (x *exchange) writeHeldReply(status int, reply any) error {
	if reply == nil || status == http.StatusNoContent {
		return writeReply(x.w, x.r, status, reply)
	}
	buf := buffers.Get().(*bytes.Buffer)
	buf.Reset()
	defer releaseBuffer(buf)
	body, err := encodeReply(buf, reply)
	if err == nil {
		err = x.holdReply(len(body))
	}
	if err == nil {
		writeJSON(x.w, x.r, status, body)
	}
	return err
}

func (d discordExchange) AwaitTurn() error { return d.x.awaitTurn(replybudget.Page) }

func (d discordExchange) HoldReply(size int) error { return d.x.holdReply(size) }
