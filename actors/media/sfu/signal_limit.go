package sfu

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"

	"github.com/gobwas/ws"
	"golang.org/x/time/rate"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// MaxSignalMessage limits a signaling message from a client, in bytes. LiveKit has the same limit.
const MaxSignalMessage = 2 << 20

// LiveKit queues messages without a limit, so a client that sends faster than this must wait.
const (
	signalRate   = MaxSignalMessage // bytes per second
	signalBurst  = 4 * MaxSignalMessage
	minFrameCost = 8 << 10 // bytes; allows 256 small frames per second
)

var errSignalTooLarge = errors.New("a signaling message is too large")

// limitedSignaling is a client's WebSocket connection to a media server. It collects the frames of each message, and
// forwards what filterSignal returns. A write fails if the client breaks a rule, which ends the connection.
type limitedSignaling struct {
	io.ReadWriteCloser

	wait func(cost int) error
	log  *slog.Logger

	received  bytes.Buffer // as much of the next frame as has arrived
	fragments []byte       // of the current message
	opCode    ws.OpCode    // of the current message; OpContinuation between messages
}

func newLimitedSignaling(ctx context.Context, conn io.ReadWriteCloser, log *slog.Logger) *limitedSignaling {
	limiter := rate.NewLimiter(signalRate, signalBurst)
	wait := func(cost int) error { return limiter.WaitN(ctx, max(cost, minFrameCost)) }
	return &limitedSignaling{ReadWriteCloser: conn, wait: wait, log: log}
}

// Read hides io.EOF, after which the proxy would keep the connection and its buffers for as long as the client likes.
func (l *limitedSignaling) Read(p []byte) (int, error) {
	n, err := l.ReadWriteCloser.Read(p)
	if errors.Is(err, io.EOF) {
		err = net.ErrClosed
	}
	return n, err
}

func (l *limitedSignaling) Write(p []byte) (_ int, err error) {
	defer panics.Recover(&err)
	l.received.Write(p)
	for {
		frame, err := l.nextFrame()
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			if l.received.Len() == 0 {
				l.received = bytes.Buffer{} // it may have grown for one large message
			}
			return len(p), nil
		}
		if err == nil {
			err = l.handleFrame(frame)
		}
		if err != nil {
			l.log.Info("closed a client's signaling connection", "error", fmt.Sprintf("%.200s", err)) // it may quote the message
			return 0, err
		}
	}
}

// nextFrame returns io.EOF or io.ErrUnexpectedEOF until a whole frame has arrived.
func (l *limitedSignaling) nextFrame() (ws.Frame, error) {
	unread := bytes.NewReader(l.received.Bytes())
	header, err := ws.ReadHeader(unread)
	if err != nil {
		return ws.Frame{}, err
	}
	state := ws.StateServerSide
	if l.opCode != ws.OpContinuation {
		state = state.Set(ws.StateFragmented)
	}
	if err := ws.CheckHeader(header, state); err != nil {
		return ws.Frame{}, err
	}
	if header.Length > int64(MaxSignalMessage-len(l.fragments)) {
		return ws.Frame{}, errSignalTooLarge
	}
	if header.Length > int64(unread.Len()) {
		return ws.Frame{}, io.EOF
	}
	l.received.Next(l.received.Len() - unread.Len()) // the header
	return ws.UnmaskFrameInPlace(ws.Frame{Header: header, Payload: l.received.Next(int(header.Length))}), nil
}

func (l *limitedSignaling) handleFrame(frame ws.Frame) error {
	if err := l.wait(len(frame.Payload)); err != nil {
		return err
	}
	if frame.Header.OpCode.IsControl() { // these can come between the fragments of a message
		return l.forward(frame.Header.OpCode, frame.Payload)
	}
	if frame.Header.OpCode != ws.OpContinuation {
		l.opCode = frame.Header.OpCode
	}
	l.fragments = append(l.fragments, frame.Payload...)
	if !frame.Header.Fin {
		return nil
	}
	opCode, message := l.opCode, l.fragments
	l.opCode, l.fragments = ws.OpContinuation, nil
	message, err := filterSignal(message, opCode == ws.OpText)
	if err != nil || message == nil {
		return err
	}
	return l.forward(opCode, message)
}

func (l *limitedSignaling) forward(opCode ws.OpCode, payload []byte) error {
	return ws.WriteFrame(l.ReadWriteCloser, ws.MaskFrameInPlace(ws.NewFrame(opCode, true /* final */, payload)))
}
