package socket

import (
	"errors"
	"fmt"
	"strings"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/panics"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// Close sends the waiting frames and a close frame, and then closes the connection. With code 0 the close frame is
// empty. Close has no effect on a socket that is already closing.
func (s *Socket) Close(code ws.StatusCode, reason string) {
	s.mu.Lock()
	s.close(closeFrame(code, reason), ErrClosed)
	s.mu.Unlock()
}

// Abort closes the connection immediately, also after Close. It drops the waiting frames and sends no close frame.
func (s *Socket) Abort() { s.abort(ErrClosed) }

// abort is Abort with the error that OnClose gets.
func (s *Socket) abort(err error) {
	s.mu.Lock()
	s.abandon(err)
	s.mu.Unlock()
}

// close starts the closing handshake. The caller holds the mutex. Each step of the handshake sets a bit in s.flags:
//
//  1. closing: close has queued the close frame after the waiting frames.
//  2. closeReported: the reading goroutine calls OnClose. Steps 2 and 3 can happen in either order.
//  3. writeShut: the last byte is written, and the write side is shut down.
//  4. abandoned: the peer has closed the connection, or Config.Linger has passed. The socket skips this wait if the
//     peer's close frame came first (flag peerClosed).
//  5. released: the reading goroutine has closed the descriptor.
func (s *Socket) close(frame *Frame, err error) {
	if s.isAny(closing) {
		return
	}
	s.flags |= closing
	s.closeErr = err
	now := Now()
	s.lingerUntil = now + int64(s.poller.cfg.Linger)
	if s.queue == nil {
		s.queue = newQueue(now)
	}
	s.queue.push(entry{frame: frame}, s.framing)
	if !s.isAny(blocked) {
		s.flush(now)
	}
	s.makeReaderCheckFlags() // wakes the reading goroutine, so that it calls OnClose
}

// abandon closes the connection without waiting for the peer. It keeps an earlier error. The caller holds the mutex.
func (s *Socket) abandon(err error) {
	if !s.isAny(closing) {
		s.flags |= closing
		s.closeErr = err
	}
	s.flags |= abandoned
	s.dropQueue()
	s.makeReaderCheckFlags()
}

// dropQueue drops the waiting frames. The caller holds the mutex.
func (s *Socket) dropQueue() {
	if s.queue != nil && s.fallback == nil { // the writing goroutine of a fallback socket drops the queue itself
		s.queue.release()
		s.queue = nil
	}
}

// closeSlowReader drops the waiting frames and closes the socket. The caller holds the mutex.
func (s *Socket) closeSlowReader() {
	if s.isAny(closing) {
		return
	}
	s.poller.slowReaders.Add(1)
	s.queue.dropUnstarted(s.framing) // keeps only a partly written frame, because the peer must receive its rest
	code := rookeryws.CloseSlowReader
	if s.framing == Gateway { // to a bot, that code would mean that it must not reconnect
		code = discord.CloseRetry
	}
	s.close(closeFrame(code, rookeryws.CloseReason(rookeryws.CloseSlowReader)), ErrSlowReader)
}

// closeWithError closes the socket with the close code for an error of this package. The caller holds the mutex.
func (s *Socket) closeWithError(err error) {
	s.close(closeFrame(closeCode(err, s.framing), strings.TrimPrefix(err.Error(), "socket: ")), err)
}

// closeCode returns the close code for an error of this package. Native clients and bots know some codes of their own.
func closeCode(err error, framing Framing) ws.StatusCode {
	isNative := framing == Native
	switch {
	case framing == Gateway && (errors.Is(err, ErrTooLarge) || errors.Is(err, errBinary)):
		return discord.CloseDecodeError
	case errors.Is(err, ErrTooLarge) && isNative:
		return rookeryws.CloseBadFrame
	case errors.Is(err, ErrTooLarge):
		return ws.StatusMessageTooBig
	case errors.Is(err, errBinary):
		return ws.StatusUnsupportedData
	case errors.Is(err, ErrUTF8):
		return ws.StatusInvalidFramePayloadData
	case errors.Is(err, ErrSlowSender):
		return ws.StatusPolicyViolation
	case errors.Is(err, ErrOverloaded) && isNative:
		return rookeryws.CloseUnavailable
	case errors.Is(err, ErrOverloaded):
		return 1013 // "try again later" in the IANA registry
	default:
		return ws.StatusProtocolError
	}
}

// handleCloseFrame answers the close frame of the peer with the same code. It returns an error if the frame is invalid.
func (s *Socket) handleCloseFrame(payload []byte) error {
	code, reason := ws.ParseCloseFrameData(payload)
	if len(payload) > 0 {
		if err := ws.CheckCloseFrameData(code, reason); err != nil {
			return fmt.Errorf("%w: %w", ErrProtocol, err)
		}
	}
	s.mu.Lock()
	s.flags |= peerClosed
	s.close(closeFrame(code, ""), &CloseError{Code: code, Reason: reason})
	s.mu.Unlock()
	return nil
}

// mayRelease reports whether the closing handshake has ended or was abandoned. The caller holds the mutex.
func (s *Socket) mayRelease() bool {
	return s.isAny(abandoned) || (s.isAny(peerClosed) && s.isAny(writeShut))
}

// reportClose calls OnClose once for a closing socket, and returns s.mayRelease(). It runs on the reading goroutine.
func (s *Socket) reportClose() (mayRelease bool) {
	s.mu.Lock()
	mustReport := s.isAny(closing) && !s.isAny(closeReported)
	if mustReport {
		s.flags |= closeReported
	}
	mayRelease = s.mayRelease()
	err := s.closeErr
	s.mu.Unlock()
	if mustReport {
		defer panics.Log(nil, "close a socket")
		s.handler.OnClose(s, err)
	}
	return mayRelease
}

// freeMemory frees the buffers and unregisters the socket. It runs once, on the reading goroutine, as the last step.
func (s *Socket) freeMemory() {
	s.releaseInbound() // returns the buffer for incomplete incoming messages to its pool
	s.mu.Lock()
	s.flags |= released
	s.dropQueue()
	s.mu.Unlock()
	s.poller.remove(s)
}
