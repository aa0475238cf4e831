//go:build linux

package main

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"time"

	"golang.org/x/sys/unix"
)

// returningClients are native clients that connect to another server when their connection breaks, and continue their
// sessions there.
type returningClients struct {
	*subscribers
	stream   string          // the channel whose messages the clients count, as "channel:<id>"
	sessions []nativeSession // by the index of the client
	retries  []retry
	broken   int // clients that have lost their connection so far
	away     int // clients that have received no message since they lost their connection
	report   returnReport
}

// nativeSession is what a client remembers to continue its session.
type nativeSession struct {
	id          string // as the server named it in "ready" or "resumed"
	lastEvent   int    // the field "n" of the last event, which numbers the events of a session
	position    string // where to resume the channel: "ep" (epoch) and "seq" of the last message, such as "3,42"
	lastMessage int    // number in the marker of the last message; 0: none yet
	attempts    int    // reconnection attempts since the connection broke; 0: the client receives messages
}

// isAway reports whether the client has lost its connection and has received no message since.
func (s *nativeSession) isAway() bool { return s.attempts > 0 }

// retry is an attempt to connect again.
type retry struct {
	client int
	at     int64 // as monotonic returns it
}

// returnOrder announces that a server will fail.
type returnOrder struct {
	Clients int     `json:"clients"` // number of clients that are connected to that server
	Timeout float64 `json:"timeout"` // seconds until all of them must receive messages again
}

// returnReport is the result when all clients receive messages again.
type returnReport struct {
	Event    string  `json:"event"`   // "returned"
	Seconds  float64 `json:"seconds"` // from the order until the last client has received a message again
	Resumed  int     `json:"resumed"` // sessions that continued
	New      int     `json:"new"`     // sessions that had to start anew
	Lost     int     `json:"lost"`    // messages that a client with a continued session has not received
	Repeated int     `json:"repeated"`
}

// runReturning is the command returning.
func runReturning(ctx context.Context, args []string) {
	r := &returningClients{subscribers: newSubscribers()}
	r.mode, r.maxHandshakes = "native", 512 // at most 512 clients connect at the same time
	flags := flag.NewFlagSet("returning", flag.ExitOnError)
	flags.StringVar(&r.addr, "addr", "", "host:port of the servers, separated by commas")
	flags.IntVar(&r.clients, "conns", 1000, "connections")
	flags.StringVar(&r.stream, "stream", "", "channel:ID of the messages to count")
	tokens := flags.String("tokens", "", "file with an access token per line, used in turn")
	_ = flags.Parse(args)
	r.prepare(*tokens)
	r.sessions = make([]nativeSession, r.clients)
	r.onFrame = r.remember            // gets each frame from the server first
	r.resume = r.resumeField          // adds a field to "hello", the first frame that a client sends
	r.onClose = func(c *subscriber) { // until all clients are connected, redial at once: a busy server may refuse a login
		r.forget(c)
		check(r.dial(c.index, r.servers[c.index%len(r.servers)]))
	}
	r.connect(ctx)
	r.onClose = r.retryLater
	serveOrders(ctx, r.subscribers, r.awaitReturn) // calls awaitReturn for each order from standard input
}

// awaitReturn waits until the clients of the failed server receive messages again.
func (r *returningClients) awaitReturn(ctx context.Context, o returnOrder) {
	r.report = returnReport{Event: "returned"}
	writeLine(eventLine{"listening"}) // the parent process waits for this line before it stops the server
	began := monotonic()
	for r.broken < o.Clients || r.away > 0 {
		r.poll(ctx)
		r.makeDueAttempts()
		if monotonic()-began > int64(o.Timeout*1e9) {
			fail("%d clients have lost a connection, and %d still receive nothing", r.broken, r.away)
		}
	}
	r.report.Seconds = float64(monotonic()-began) / 1e9
	writeLine(&r.report)
}

// retryLater plans the next attempt of a client whose connection has broken. The delays are those of the web client.
func (r *returningClients) retryLater(c *subscriber) {
	r.forget(c)
	if !r.sessions[c.index].isAway() {
		r.broken++
		r.away++
	}
	r.planRetry(c.index)
}

// forget removes a broken connection.
func (r *returningClients) forget(c *subscriber) {
	delete(r.byFD, c.fd)
	_ = unix.Close(c.fd)
	if c.ready {
		r.readyClients--
	}
}

// planRetry schedules a client's next attempt. The delay doubles from 250 ms up to 5 s, and varies randomly by ±50 %.
func (r *returningClients) planRetry(client int) {
	session := &r.sessions[client]
	doublings := min(session.attempts, 5) // five already exceed 5 s; many more would overflow
	delay := min(5*time.Second, 250*time.Millisecond<<doublings)
	jitter := 0.5 + rand.Float64()
	session.attempts++
	r.retries = append(r.retries, retry{client, monotonic() + int64(float64(delay)*jitter)})
}

// makeDueAttempts makes the attempts that are due. Each attempt of a client goes to another server, in turn.
func (r *returningClients) makeDueAttempts() {
	now := monotonic()
	planned := r.retries
	r.retries = nil
	for _, next := range planned {
		if next.at > now {
			r.retries = append(r.retries, next)
			continue
		}
		server := r.servers[(next.client+r.sessions[next.client].attempts)%len(r.servers)]
		if r.dial(next.client, server) != nil { // it is the failed server
			r.planRetry(next.client)
		}
	}
}

// resumeField returns the field of the hello that continues the client's session.
func (r *returningClients) resumeField(c *subscriber) string {
	s := &r.sessions[c.index]
	if s.position == "" { // the client has received no message yet, so there is nothing to resume
		return ""
	}
	return fmt.Sprintf(`,"resume":{"session":%q,"n":%d,"at":{%q:[%s]}}`, s.id, s.lastEvent, r.stream, s.position)
}

// remember updates a client's session from the frame p. It handles numbered events itself, and leaves all other frames
// to subscribers. The server writes the fields of an event in a fixed order:
//
//	{"n":7,"ev":"newMessage","ch":"channel:<id>","ep":3,"seq":42,"rev":17,"d":{"message":{}}}
func (r *returningClients) remember(c *subscriber, p []byte, _ /* now */ int64) (handled bool) {
	s := &r.sessions[c.index]
	isResumed := bytes.HasPrefix(p, []byte(`{"ev":"resumed"`))
	if isResumed || bytes.HasPrefix(p, []byte(`{"ev":"ready"`)) {
		s.id = field(p, `"session":"`, '"')
		switch {
		case isResumed:
			r.report.Resumed++
		case s.isAway():
			r.report.New++
			s.lastMessage = 0 // missed messages do not count as lost, because a real client would load them
		}
		return false
	}
	eventNumber := field(p, `{"n":`, ',')
	if eventNumber == "" {
		return false
	}
	_, _ = fmt.Sscan(eventNumber, &s.lastEvent)
	messageNumber, _, isMessage := parseMarker(p)
	if !isMessage || field(p, `"ch":"`, '"') != r.stream {
		return true
	}
	s.position = field(p, `"ep":`, ',') + "," + field(p, `"seq":`, ',')
	r.countMessage(s, messageNumber)
	return true
}

// countMessage records that a client has received the message with this number. It counts lost and repeated messages.
func (r *returningClients) countMessage(s *nativeSession, messageNumber int) {
	switch {
	case s.lastMessage == 0: // the first one
	case messageNumber <= s.lastMessage:
		r.report.Repeated++
	default:
		r.report.Lost += messageNumber - s.lastMessage - 1
	}
	s.lastMessage = messageNumber
	if s.isAway() {
		s.attempts = 0
		r.away--
	}
}

// field returns the text in p between the first occurrence of prefix and the next terminator, or "" if p lacks prefix.
func field(p []byte, prefix string, terminator byte) string {
	_, after, _ := bytes.Cut(p, []byte(prefix))
	value, _, _ := bytes.Cut(after, []byte{terminator})
	return string(value)
}
