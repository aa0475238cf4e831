//go:build linux

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol/socketio"
)

// transport sends events with package actors/socket only, to compare its cost with the floor and with the whole server.
type transport struct {
	tick    time.Duration // events of one tick are written together
	poller  *socket.Poller
	arrived chan *socket.Socket // clients that have finished the handshake
}

// runTransport is the command transport.
func runTransport(ctx context.Context, args []string) {
	t := &transport{arrived: make(chan *socket.Socket, 1024)}
	flags := flag.NewFlagSet("transport", flag.ExitOnError)
	flags.DurationVar(&t.tick, "tick", 4*time.Millisecond, "combine the frames of each tick into one write")
	noIOUring := flags.Bool("no-io-uring", false, "write to each socket with a system call of its own")
	_ = flags.Parse(args)
	t.poller = must(socket.NewPoller(socket.Config{Tick: t.tick, NoIOUring: *noIOUring}))
	defer t.poller.Close()
	ln := must(new(net.ListenConfig).Listen(ctx, "tcp4", "127.0.0.1:0"))
	server := &http.Server{Handler: t, ReadHeaderTimeout: 10 * time.Second}
	defer server.Close()
	go func() { _ = server.Serve(ln) }()
	writeLine(listeningLine{Event: "listening", Addr: ln.Addr().String()})
	var sockets []*socket.Socket
	orders := decodeLines[load](os.Stdin) // each line orders one round
	for {
		select {
		case s := <-t.arrived:
			sockets = append(sockets, s)
		case order, ok := <-orders:
			if !ok {
				return
			}
			writeLine(t.broadcast(ctx, sockets, &order))
		case <-ctx.Done():
			return
		}
	}
}

// ServeHTTP accepts a client.
func (t *transport) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	conn, _, _, err := ws.UpgradeHTTP(r, w)
	if err != nil {
		return
	}
	s, err := t.poller.Add(conn, socket.Options{Framing: socket.SocketIO, Handler: t})
	if err != nil {
		return
	}
	open := socketio.Open{SID: "transport", PingInterval: 25 * time.Second, PingTimeout: time.Minute,
		MaxPayload: 1_000_000}
	s.Send(socketio.AppendOpen(nil, open))
}

// OnMessage answers the packets of the Socket.IO handshake.
func (t *transport) OnMessage(s *socket.Socket, data []byte) {
	packet, err := socketio.Decode(data)
	switch {
	case err != nil:
		s.Abort()
	case packet.Kind == socketio.Connect:
		s.Send(socketio.AppendConnect(nil, "transport", "" /* clients cannot resume */))
	case packet.HasAck: // only the last packet of the handshake, "presenceOnline", asks for an acknowledgement
		s.Send(socketio.AppendAck(nil, packet.AckID, []byte(`"ACK"`)))
		t.arrived <- s
	}
}

// OnClose reports a connection that broke.
func (t *transport) OnClose(_ *socket.Socket, err error) {
	if !errors.Is(err, socket.ErrPollerClosed) && !errors.Is(err, io.EOF) {
		fmt.Fprintln(os.Stderr, "transport:", err)
	}
}

// broadcast sends events as the relay does, with a socket.Sender.
func (t *transport) broadcast(ctx context.Context, sockets []*socket.Socket, load *load) sendReport {
	report := sendReport{Event: "sent", Events: load.events()}
	writesBefore := t.poller.Stats().Writes
	begin, monotonicBegin, cpuBefore := time.Now(), monotonic(), cpuSeconds()
	var sender socket.Sender
	hasQueuedFrames := false // they are written at the next tick
	nextTick := begin.Add(t.tick)
	dueAt := func(event int) time.Time { return begin.Add(load.due(event)) }
	for i := 0; i < report.Events || hasQueuedFrames; { // i is the next event to send
		check(ctx.Err())
		var wakeAt time.Time
		switch {
		case i == report.Events: // only queued frames are left
			wakeAt = nextTick
		case hasQueuedFrames && nextTick.Before(dueAt(i)):
			wakeAt = nextTick
		default:
			wakeAt = dueAt(i)
		}
		time.Sleep(time.Until(wakeAt))
		now := time.Now()
		for ; i < report.Events && !dueAt(i).After(now); i++ {
			f := socket.NewFrame(socket.Event{Name: "newMessage", Payload: load.event(i, monotonicBegin)})
			eventNumber, queuedAt := int64(i), socket.Now()
			for _, s := range sockets {
				sender.Push(s, f, eventNumber, queuedAt)
			}
			// Write at once to the sockets that got no event for a tick. The frames of the others wait for WriteRest.
			hasQueuedFrames = sender.WriteQuiet()
		}
		if now = time.Now(); !now.Before(nextTick) {
			sender.WriteRest()
			hasQueuedFrames = false
			nextTick = time.Now().Add(t.tick)
		}
	}
	report.Seconds, report.CPU = time.Since(begin).Seconds(), cpuSeconds()-cpuBefore
	report.Deliveries, report.Writes = report.Events*len(sockets), t.poller.Stats().Writes-writesBefore
	return report
}
