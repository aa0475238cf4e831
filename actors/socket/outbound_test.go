package socket

import (
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// largeEvent returns an event that fills the kernel's buffers soon.
func largeEvent(i, size int) *Frame {
	return NewFrame(Event{Name: "e", Payload: fmt.Appendf(nil, `"%d %s"`, i, strings.Repeat("x", size))})
}

// The poller closes a socket whose peer does not read. This peer has received all events
// up to some point, the queue stays within its limit, and the other socket receives every
// event.
func TestSlowReaderIsClosed(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		const bound, size = 64 << 10, 1000
		p := newPoller(t, Config{Tick: -1, SendBuffer: 8 << 10, MaxQueueBytes: bound, Linger: testTimeout})
		slow := openOn(t, p, Native, wrap, newRecorder())
		fast := openOn(t, p, Native, wrap, newRecorder())
		receivedByFast := make(chan int, 1)
		go func() { // counts the events until the socket is closed or an event is missing
			n := 0
			for ; ; n++ {
				if _, b, err := fast.peer.frame(); err != nil || !strings.HasPrefix(string(b), fmt.Sprintf(`{"n":%d,`, n+1)) {
					break
				}
			}
			receivedByFast <- n
		}()
		pushed := 0
		for ; len(slow.handler.closed) == 0; pushed++ {
			f := largeEvent(pushed, size)
			slow.socket.Push(f, Now())
			if _, bytes := queued(slow.socket); bytes > bound+2*size {
				t.Fatalf("%d bytes wait", bytes)
			}
			fast.socket.Push(f, Now())
			eventually(t, "the fast socket has room", func() bool { _, b := queued(fast.socket); return b < bound/2 })
			if pushed == 0 { // the writing goroutine of a fallback socket may start late
				eventually(t, "the first event is written", func() bool { n, _ := queued(slow.socket); return n == 0 })
			}
		}
		if err := slow.handler.closeError(t); !errors.Is(err, ErrSlowReader) {
			t.Fatalf("closed with %v", err)
		}
		if st := p.Stats(); st.SlowReaders != 1 || st.Open != 2 {
			t.Errorf("%+v", st)
		}
		fast.socket.Close(ws.StatusNormalClosure, "")
		if n := <-receivedByFast; n != pushed {
			t.Errorf("the fast socket received %d of %d events", n, pushed)
		}
		for n := 1; ; n++ { // the slow peer reads now: events without gaps, and then the close frame
			h, b, err := slow.peer.frame()
			if err != nil {
				t.Fatalf("after %d frames: %v", n, err)
			}
			if h.OpCode == ws.OpClose {
				if code, _ := ws.ParseCloseFrameData(b); code != rookeryws.CloseSlowReader || n < 2 {
					t.Errorf("closed with %d after %d frames", code, n)
				}
				break
			}
			if !strings.HasPrefix(string(b), fmt.Sprintf(`{"n":%d,`, n)) {
				t.Fatalf("frame %d is %.30q", n, b)
			}
		}
	})
}

// A peer that reads nothing is closed after SlowAfter, also when the queue is short.
func TestReaderWithoutProgressIsClosed(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		conn := open(t, Config{Tick: -1, SendBuffer: 8 << 10, SlowAfter: 200 * time.Millisecond, MaxQueueBytes: 64 << 20}, SocketIO, wrap)
		conn.socket.Push(largeEvent(0, 16<<20), Now())
		if err := conn.handler.closeError(t); !errors.Is(err, ErrSlowReader) {
			t.Fatalf("closed with %v", err)
		}
	})
}

// A burst within one tick does not make a peer slow: the socket flushes early.
func TestBurstIsFlushedEarly(t *testing.T) {
	conn := open(t, Config{Tick: testTimeout, MaxQueueBytes: 5000}, Native, nil)
	const n = 5000
	go func() {
		now := Now()
		for i := range n {
			for {
				if frames, _ := queued(conn.socket); frames < 48 { // many more could exceed MaxQueueBytes if the peer reads slowly
					break
				}
			}
			conn.socket.Push(eventN(i), now)
		}
		conn.socket.Flush()
	}()
	for i := range n {
		conn.peer.expectText(fmt.Sprintf(`{"n":%d,"ev":"e","ch":"channel:a","ep":3,"seq":%d,"d":{"i":%d}}`, i+1, i, i))
	}
}

// Missed events may exceed the limits of the queue. After the peer has read them, the
// usual limits apply again.
func TestMissedEventsRaiseTheLimits(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		const bound, missed, later = 64 << 10, 2000, 10
		conn := open(t, Config{Tick: -1, SendBuffer: 8 << 10, MaxQueueBytes: bound}, Native, wrap)
		list := make([]*Frame, missed)
		for i := range list {
			list[i] = largeEvent(i, 1000)
		}
		conn.socket.PushAll(list, 100+missed, Now())
		if _, bytes := queued(conn.socket); bytes <= bound {
			t.Fatalf("only %d bytes wait", bytes)
		}
		for i := range later {
			conn.socket.PushNumbered(largeEvent(missed+i, 1000), int64(101+missed+i), Now())
		}
		for i := range missed + later {
			_, b, err := conn.peer.frame()
			if want := fmt.Sprintf(`{"n":%d,"ev":"e","d":"%d x`, 101+i, i); err != nil || !strings.HasPrefix(string(b), want) {
				t.Fatalf("got %.40q, %v; want %s", b, err, want)
			}
		}
		eventually(t, "the queue is written", func() bool {
			conn.socket.mu.Lock()
			defer conn.socket.mu.Unlock()
			return conn.socket.queue == nil
		})
		for i := 0; len(conn.handler.closed) == 0; i++ {
			conn.socket.Push(largeEvent(i, 1000), Now())
			if _, bytes := queued(conn.socket); bytes > bound+3000 {
				t.Fatalf("%d bytes wait", bytes)
			}
		}
		if err := conn.handler.closeError(t); !errors.Is(err, ErrSlowReader) {
			t.Fatalf("closed with %v", err)
		}
	})
}

// Large answers may exceed the limits of the queue. The peer also receives the events
// between them.
func TestAnswersRaiseTheLimits(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		const bound, answers, events = 64 << 10, 4, 10
		conn := open(t, Config{Tick: -1, SendBuffer: 8 << 10, MaxQueueBytes: bound}, Native, wrap)
		large := strings.Repeat("x", 8*bound)
		for range answers {
			conn.socket.SendReply([]byte(large))
			for i := range events {
				conn.socket.Push(largeEvent(i, 100), Now())
			}
		}
		for i := range answers {
			conn.peer.expectText(large)
			for j := range events {
				_, b, err := conn.peer.frame()
				if want := fmt.Sprintf(`{"n":%d,"ev":"e","d":"%d x`, i*events+j+1, j); err != nil || !strings.HasPrefix(string(b), want) {
					t.Fatalf("got %.40q, %v; want %s", b, err, want)
				}
			}
		}
		if n := conn.poller.Stats().SlowReaders; n > 0 {
			t.Errorf("%d slow readers", n)
		}
	})
}

// Answers raise the limit by MaxReplyBytes at most.
func TestAnswersAreLimited(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		const bound, answers, size = 64 << 10, 256 << 10, 32 << 10
		conn := open(t, Config{SendBuffer: 8 << 10, MaxQueueBytes: bound, MaxReplyBytes: answers, SlowAfter: time.Hour}, Native, wrap)
		for len(conn.handler.closed) == 0 {
			conn.socket.SendReply(make([]byte, size))
			if _, bytes := queued(conn.socket); bytes > bound+answers+2*size {
				t.Fatalf("%d bytes wait", bytes)
			}
		}
		if err := conn.handler.closeError(t); !errors.Is(err, ErrSlowReader) {
			t.Fatalf("closed with %v", err)
		}
	})
}

// The socket reads no request while a large answer waits, and continues afterwards.
func TestNoRequestsWhileAnswersWait(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		r := newRecorder()
		waiting := make(chan int, 1)
		r.onMessage = func(s *Socket, _ []byte) {
			frames, _ := queued(s)
			waiting <- frames
		}
		conn := openOn(t, newPoller(t, Config{SendBuffer: 8 << 10, MaxQueueBytes: 64 << 10}), Native, wrap, r)
		large := strings.Repeat("x", 1<<20)
		conn.socket.SendReply([]byte(large))
		conn.peer.text("more")
		if conn.socket.fallback == nil {
			eventually(t, "the request has arrived", func() bool {
				conn.socket.mu.Lock()
				defer conn.socket.mu.Unlock()
				return conn.socket.isAny(readDisarmed) || len(r.messages) > 0
			})
		}
		conn.peer.expectText(large)
		if got := r.next(t); got != "more" {
			t.Errorf("got %q", got)
		}
		if n := <-waiting; n > 0 {
			t.Errorf("the handler received a request while %d frames waited", n)
		}
	})
}

// A single frame may exceed the limit of the queue, and another frame may follow it.
func TestFrameLargerThanTheLimit(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		conn := open(t, Config{Tick: -1, SendBuffer: 8 << 10, MaxQueueBytes: 64 << 10}, SocketIO, wrap)
		conn.socket.Push(largeEvent(0, 1<<20), Now())
		conn.socket.Push(eventN(1), Now())
		if _, b, err := conn.peer.frame(); len(b) < 1<<20 {
			t.Fatalf("%d bytes, %v", len(b), err)
		}
		conn.peer.expectText(`42["e",{"i":1}]`)
	})
}

// Several goroutines push and send at once through a small kernel buffer. Every frame
// arrives complete, and those of each goroutine arrive in order.
func TestOrderUnderConcurrency(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		const writers, each = 4, 400 // writer 0 sends replies, the others push events
		conn := open(t, Config{Tick: time.Millisecond, SendBuffer: 4 << 10, MaxQueueBytes: 64 << 20}, Native, wrap)
		var wg sync.WaitGroup
		for w := range writers {
			wg.Go(func() {
				for i := range each {
					if w == 0 {
						conn.socket.Send(fmt.Appendf(nil, `{"reply":%d}`, i))
						continue
					}
					f := NewFrame(Event{Name: "e", Stream: fmt.Sprint("w", w), Seq: int64(i), Payload: fmt.Appendf(nil, `"%s"`, strings.Repeat("x", i*7%900))})
					if conn.socket.Push(f, Now()) {
						wg.Go(conn.socket.Flush) // other goroutines queue frames until it runs
					}
				}
			})
		}
		var nextSeq [writers]int // the next frame that each writer must have sent
		events := 0
		for range writers * each {
			_, b, err := conn.peer.frame()
			if err != nil {
				t.Fatal(err)
			}
			var number, w, seq int
			if _, err := fmt.Sscanf(string(b), `{"reply":%d}`, &seq); err == nil {
				w = 0
			} else if _, err := fmt.Sscanf(string(b), `{"n":%d,"ev":"e","ch":"w%d","ep":0,"seq":%d,`, &number, &w, &seq); err != nil {
				t.Fatalf("%.100q: %v", b, err)
			} else if events++; number != events {
				t.Fatalf("event %d has number %d", events, number)
			}
			if seq != nextSeq[w] {
				t.Fatalf("writer %d: %d instead of %d", w, seq, nextSeq[w])
			}
			nextSeq[w]++
		}
		wg.Wait()
		if q, _ := queued(conn.socket); q != 0 {
			t.Errorf("%d frames wait", q)
		}
	})
}

func TestClose(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		p := newPoller(t, Config{Tick: testTimeout, Linger: testTimeout})
		expectClosed := func(t *testing.T, conn testConn, want error) {
			t.Helper()
			if err := conn.handler.closeError(t); !errors.Is(err, want) {
				t.Errorf("closed with %v, want %v", err, want)
			}
			eventually(t, "the descriptor is closed", func() bool { return p.Stats().Open == 0 })
			if conn.handler.closes != 1 {
				t.Errorf("OnClose came %d times", conn.handler.closes)
			}
		}
		t.Run("with a reason, after the waiting frames", func(t *testing.T) {
			conn := openOn(t, p, SocketIO, wrap, newRecorder())
			conn.socket.Push(eventN(1), Now())
			conn.socket.Push(eventN(2), Now())
			conn.socket.Close(rookeryws.CloseRevoked, "revoked")
			conn.socket.Close(rookeryws.CloseTooMany, "again")
			conn.socket.Push(eventN(3), Now())
			conn.socket.Send([]byte("no"))
			conn.peer.expectText(`42["e",{"i":1}]`)
			conn.peer.expectText(`42["e",{"i":2}]`)
			if r := conn.peer.expectClose(rookeryws.CloseRevoked); r != "revoked" {
				t.Errorf("reason %q", r)
			}
			_ = conn.peer.conn.Close()
			expectClosed(t, conn, ErrClosed)
		})
		t.Run("without a code", func(t *testing.T) {
			conn := openOn(t, p, SocketIO, wrap, newRecorder())
			conn.socket.Close(0, "")
			conn.peer.expect(ws.OpClose, "")
			conn.peer.write(finalFrame(ws.OpClose, nil))
			conn.peer.expectEnd()
			_ = conn.peer.conn.Close()
			expectClosed(t, conn, ErrClosed)
		})
		t.Run("abort", func(t *testing.T) {
			conn := openOn(t, p, SocketIO, wrap, newRecorder())
			conn.socket.Abort()
			conn.peer.expectEnd()
			expectClosed(t, conn, ErrClosed)
		})
		t.Run("from the handler", func(t *testing.T) {
			r := newRecorder()
			r.onMessage = func(s *Socket, _ []byte) { s.Close(4000, "") }
			conn := openOn(t, p, Native, wrap, r)
			conn.peer.write(concat(finalFrame(ws.OpText, []byte("one")), finalFrame(ws.OpText, []byte("two"))))
			conn.peer.expectClose(4000)
			_ = conn.peer.conn.Close()
			expectClosed(t, conn, ErrClosed)
			if len(r.messages) != 1 {
				t.Errorf("%d messages", len(r.messages))
			}
		})
		t.Run("by the peer", func(t *testing.T) {
			conn := openOn(t, p, Native, wrap, newRecorder())
			conn.peer.write(finalFrame(ws.OpClose, ws.NewCloseFrameBody(4321, "bye")))
			conn.peer.expectClose(4321)
			var ce *CloseError
			err := conn.handler.closeError(t)
			if !errors.As(err, &ce) || ce.Code != 4321 || ce.Reason != "bye" {
				t.Errorf("closed with %v", err)
			}
			eventually(t, "the descriptor is closed before the peer closes", func() bool { return p.Stats().Open == 0 })
		})
		t.Run("peer disconnects", func(t *testing.T) {
			conn := openOn(t, p, Native, wrap, newRecorder())
			_ = conn.peer.conn.Close()
			expectClosed(t, conn, io.EOF)
		})
		t.Run("peer disconnects during a pause", func(t *testing.T) {
			conn := openOn(t, p, Native, wrap, newRecorder())
			conn.socket.Pause()
			_ = conn.peer.conn.(*net.TCPConn).SetLinger(0)
			_ = conn.peer.conn.Close()
			conn.socket.Abort()
			conn.handler.closeError(t)
			eventually(t, "the descriptor is closed", func() bool { return p.Stats().Open == 0 })
		})
	})
}

// A peer that does not answer the close frame delays the end by Linger at most.
func TestLinger(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		conn := open(t, Config{Linger: 50 * time.Millisecond}, Native, wrap)
		conn.socket.Close(4000, "")
		conn.handler.closeError(t)
		eventually(t, "the descriptor is closed although the peer keeps the connection", func() bool { return conn.poller.Stats().Open == 0 })
	})
}

func TestPollerClose(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		p, err := NewPoller(Config{})
		if err != nil {
			t.Fatal(err)
		}
		conn := openOn(t, p, Native, wrap, newRecorder())
		p.Close()
		p.Close()
		if err := conn.handler.closeError(t); !errors.Is(err, ErrPollerClosed) {
			t.Errorf("closed with %v", err)
		}
		server, _ := pair(t)
		if _, err := p.Add(server, Options{Framing: Native, Handler: conn.handler}); !errors.Is(err, ErrPollerClosed) {
			t.Errorf("Add: %v", err)
		}
		conn.socket.Push(eventN(1), Now())
		conn.socket.Send(nil)
		conn.socket.Close(4000, "")
		conn.socket.Resume()
	})
}

// A frame from PushLater leaves with the next Send in one write and in order, or when the
// caller flushes. It does not delay frames from Push.
func TestPushLater(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		conn := open(t, Config{Tick: testTimeout}, SocketIO, wrap)
		now := Now()
		if !conn.socket.PushLater(eventN(1), 1, now) {
			t.Fatal("no caller has to flush")
		}
		if conn.socket.PushLater(eventN(2), 2, now) {
			t.Error("two callers have to flush")
		}
		before := conn.poller.Stats().Writes
		if frames, _ := queued(conn.socket); frames != 2 || before != 0 {
			t.Errorf("%d frames wait, %d writes", frames, before)
		}
		conn.socket.Send([]byte("ack"))
		conn.peer.expectText(`42["e",{"i":1}]`)
		conn.peer.expectText(`42["e",{"i":2}]`)
		conn.peer.expectText("ack")
		eventually(t, "the write is counted", func() bool { return conn.poller.Stats().Writes > before })
		if n := conn.poller.Stats().Writes - before; n != 1 {
			t.Errorf("%d writes", n)
		}
		// Push does not wait for the answer.
		conn.socket.Flush()
		eventually(t, "the writing goroutine has ended", func() bool {
			conn.socket.mu.Lock()
			defer conn.socket.mu.Unlock()
			return conn.socket.queue == nil && !conn.socket.isAny(blocked)
		})
		conn.socket.PushLater(eventN(3), 3, Now())
		if !conn.socket.Push(eventN(4), Now()) {
			t.Error("no caller has to flush after a tick")
		}
		conn.socket.Flush()
		conn.peer.expectText(`42["e",{"i":3}]`)
		conn.peer.expectText(`42["e",{"i":4}]`)
	})
}

func TestAfterWritten(t *testing.T) {
	large := strings.Repeat("x", 1<<20)
	for name, end := range map[string]func(testConn){
		"written": func(c testConn) { c.peer.expectText(large) },
		"aborted": func(c testConn) { c.socket.Abort() },
		"closed":  func(c testConn) { c.socket.Close(0, "") },
	} {
		t.Run(name, func(t *testing.T) {
			transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
				conn := open(t, Config{SendBuffer: 8 << 10, Linger: time.Millisecond}, Native, wrap)
				calls := make(chan struct{}, 2)
				conn.socket.SendReply([]byte(large))
				conn.socket.AfterWritten(func() { calls <- struct{}{} })
				if len(calls) > 0 {
					t.Fatal("called while the reply waits")
				}
				end(conn)
				eventually(t, "it is called once", func() bool { return len(calls) == 1 })
			})
		})
	}
}
