//go:build linux

package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	client "github.com/rookery-chat/rookery/cmd/load"
)

// serverTarget is the whole server. It receives messages over REST, stores them and sends them to
// the clients that are in the channel.
type serverTarget struct {
	setup       *setup
	server      *server
	profileName string // name of the file for the CPU profile, without its suffix
	mode        string // of the clients: "socketio" or "native"; empty: "socketio"
}

func (t *serverTarget) name() string { return "rookery" }

func (t *serverTarget) start(context.Context) runningTarget { return &runningServer{serverTarget: t} }

// authorCount is the number of connections that send messages. Each sends its next message when the last one is stored.
const authorCount = 64

// runningServer is a serverTarget with the connections of its authors.
type runningServer struct {
	*serverTarget
	conns []*httpConn

	// send sets these fields, and collectReport reads them.
	load           load
	startedAt      time.Time
	startUsage     cpuUsage
	startStats     serverStats
	waitForProfile func() // waits until the CPU profile is written
}

func (r *runningServer) addr() string                            { return r.server.addr }
func (r *runningServer) pid() int                                { return r.server.cmd.Process.Pid }
func (r *runningServer) waitUntilIdle(ctx context.Context) error { return r.server.waitUntilIdle(ctx) }
func (r *runningServer) subscriberArgs() []string {
	return []string{"--tokens", r.setup.tokenFile(), "--mode", cmp.Or(r.mode, "socketio")}
}

// send sends each message when it is due, over any free connection. It returns when the server has stored all of them.
func (r *runningServer) send(ctx context.Context, load load) {
	r.load = load
	r.dial(ctx)
	r.startStats = r.server.stats(ctx)
	r.waitForProfile = func() {}
	if isLongRound := load.Seconds > 4; isLongRound { // short rounds, such as a warm-up, need no profile
		r.waitForProfile = r.server.startCPUProfile(ctx, r.profileName, load.Seconds)
	}
	r.startUsage = r.server.cpuUsage()
	r.startedAt = time.Now()
	start := monotonic()  // the same moment, on the clock with which the subscribers measure latency
	var sent atomic.Int64 // messages that a connection has begun to send
	together(len(r.conns), func(i int) {
		for ctx.Err() == nil {
			n := int(sent.Add(1)) - 1
			if n >= load.events() {
				return
			}
			dueAfter := load.due(n) // counted from the start of the round
			time.Sleep(time.Until(r.startedAt.Add(dueAfter)))
			number := load.FirstEvent + n // continues the numbers of the previous round
			text := messageText(number, load.Size, start+int64(dueAfter))
			postMessage(r.conns[i], r.setup.users[i].token, r.setup.generalChannel, "" /* no nonce */, text)
		}
	})
}

// dial replaces the connections of the authors, because the server closes idle ones.
func (r *runningServer) dial(ctx context.Context) {
	r.stop()
	for range authorCount {
		conn := dialHTTP(ctx, r.server.addr)
		r.conns = append(r.conns, conn)
		// A first request makes the server accept the connection before the measurement begins.
		conn.do(conn.request(http.MethodGet, "/healthz", "" /* no token */, nil))
	}
}

// postMessage sends one message to a channel. The server stores only one message per nonce; "" means no nonce.
func postMessage(conn *httpConn, token, channel, nonce string, text []byte) {
	fields := client.MessageBody(channel, string(text))
	if nonce != "" {
		fields["nonce"] = nonce
	}
	status, answer := conn.do(conn.request(http.MethodPost, "/api/messages", token, must(json.Marshal(fields))))
	if status != http.StatusCreated {
		fail("send a message: status %d: %.200s", status, answer)
	}
}

// collectReport returns how many events the server has sent, and its processor time.
func (r *runningServer) collectReport(ctx context.Context) sendReport {
	spent := r.server.cpuUsage().since(r.startUsage)
	report := sendReport{
		Event: "sent", Events: r.load.events(), Deliveries: r.load.events() * r.load.Conns,
		Seconds: time.Since(r.startedAt).Seconds(), CPU: spent.server, Postgres: spent.postgres,
	}
	r.waitForProfile()
	report.Writes = r.server.stats(ctx).Sockets.Writes - r.startStats.Sockets.Writes // write system calls
	return report
}

func (r *runningServer) stop() {
	for _, conn := range r.conns {
		conn.close()
	}
	r.conns = nil
}

// messageSize is the length of the text of each message in bytes.
const messageSize = 400

// deliveryRate is the number of deliveries per second in the comparison with the floor, a program that only writes
// prepared frames to all connections.
const deliveryRate = 10_000

// serverFanout measures the processor time to deliver an event, at 1,000 and 10,000 clients, and
// compares it with the floor.
func serverFanout(ctx context.Context, s *setup) {
	s.measureFanout(ctx, 1000, ratioAtMost(1.05))
	s.measureFanout(ctx, 10_000, ratioAtMost(1.1))
}

// measureFanout compares the server with the floor at a number of clients.
func (s *setup) measureFanout(ctx context.Context, conns int, goal goal) {
	progress("fan-out: %d subscribers", conns)
	server := s.startServer(ctx)
	defer server.stop()
	load := load{Conns: conns, Rate: deliveryRate / float64(conns), Size: messageSize, Seconds: 12}
	load.EventSize = s.eventSize(ctx, server, load.Size) // the floor pads its events to the size of the server's events
	others := watchOtherLoad()                           // measures the processor time of unrelated programs
	measured := runOnce(ctx, &serverTarget{setup: s, server: server, profileName: fmt.Sprint("fanout-", conns)}, load)
	floor := runOnce(ctx, childTarget{command: "floor"}, load)
	printRowHead()
	printRow(floor, 1 /* ratio to the floor */)
	// All three are seconds of processor time per million deliveries.
	serverCPU, floorCPU := measured.sent.perMillion(), floor.sent.perMillion()
	postgresCPU := measured.sent.Postgres / float64(measured.sent.Deliveries) * 1e6
	ratio := serverCPU / floorCPU
	printRow(measured, ratio)
	s.results.add(result{
		name:  fmt.Sprintf("fan-out, %d subscribers: server CPU s per million deliveries", conns),
		value: serverCPU, base: floorCPU, baseName: bareLoop,
		goal: goal, otherCPUs: others.cpus(),
		note: fmt.Sprintf("frames of %d B; Postgres %.2f s/M; p99 %.0f ms, lost %d", load.EventSize,
			postgresCPU, measured.received.P99, measured.received.Lost),
	})
}

// serverHighest compares how many events per second the server and the floor can deliver to 1,000 clients, without losing
// any and with a low latency.
func serverHighest(ctx context.Context, s *setup) {
	const conns = 1000
	server := s.startServer(ctx)
	defer server.stop()
	load := load{Rate: 120, Size: messageSize, Seconds: 2.5} // findHighestRate starts with this rate
	load.EventSize = s.eventSize(ctx, server, load.Size)
	others := watchOtherLoad()
	progress("highest rate: floor")
	floor := findHighestRate(ctx, childTarget{command: "floor"}, conns, load)
	progress("highest rate: server")
	// Start the search well above the floor's rate: the server writes several events at once, so it reaches higher rates.
	load.Rate = 3 * floor.load.Rate
	target := &serverTarget{setup: s, server: server}
	highest := findHighestRate(ctx, target, conns, load)
	ratio := highest.load.Rate / floor.load.Rate
	printRowHead()
	printRow(floor, 1 /* ratio to the floor */)
	printRow(highest, ratio)
	s.results.add(result{
		name:  "highest rate, 1000 subscribers, nothing lost, p99 < 250 ms: deliveries/s",
		value: highest.perSecond(), base: floor.perSecond(), baseName: bareLoop,
		otherCPUs: others.cpus(),
		note: fmt.Sprintf("p99 %.0f ms, %.2f CPU s per million, %.0f writes per 100 deliveries",
			highest.received.P99, highest.sent.perMillion(), 100*float64(highest.sent.Writes)/float64(highest.sent.Deliveries)),
	})
}
