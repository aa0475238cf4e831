//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/gobwas/ws"

	client "github.com/rookery-chat/rookery/cmd/load"
)

// senderClients are Socket.IO clients that send messages, each to a channel of its own. A client
// sends its next message when the last one is acknowledged.
type senderClients struct {
	*subscribers // connects the clients and reads their frames

	channels       []string // ids, by the index of the client
	size           int      // bytes of a message's text
	texts          []string // of the current order
	until          int64    // end of the measurement, as monotonic returns it
	sentAt         []int64  // by the index of the client: when it sent its last message; 0: it awaits no reply
	unacknowledged int      // number of messages that are not acknowledged
	report         ackReport
}

// ackReport is the result of a measurement.
type ackReport struct {
	Event   string  `json:"event"`   // "acked"
	Acked   int     `json:"acked"`   // messages
	Refused int     `json:"refused"` // messages
	Seconds float64 `json:"seconds"`
	P50     float64 `json:"p50ms"`
	P99     float64 `json:"p99ms"`
	CPU     float64 `json:"cpuSeconds"`

	latency client.Histogram
}

// sendOrder orders the process to send messages for some time.
type sendOrder struct {
	Seconds float64  `json:"seconds"`
	Texts   []string `json:"texts"` // sent in turn; empty: a filler
}

// runSenders is the command senders.
func runSenders(ctx context.Context, args []string) {
	s := &senderClients{subscribers: newSubscribers()}
	s.mode = "socketio"
	s.maxHandshakes = 16 // clients that connect at the same time
	flags := flag.NewFlagSet("senders", flag.ExitOnError)
	flags.StringVar(&s.addr, "addr", "", "host:port of the server, an IPv4 address")
	flags.IntVar(&s.size, "size", messageSize, "bytes of a message")
	tokens := flags.String("tokens", "", "file with an access token per line, one for each channel")
	channels := flags.String("channels", "", "file with a channel id per line")
	_ = flags.Parse(args)
	s.channels = readLines(*channels)
	s.clients = len(s.channels)
	s.sentAt = make([]int64, s.clients)
	s.prepare(*tokens) // reads the tokens from the file
	s.onFrame = s.handleReply
	s.connect(ctx)
	serveOrders(ctx, s.subscribers, s.sendMessages) // calls sendMessages for each order from standard input
}

// readLines reads a file that has one word per line, and returns the words.
func readLines(name string) []string { return strings.Fields(string(must(os.ReadFile(name)))) }

// sendMessages carries out an order. Messages that are acknowledged after o.Seconds do not count.
func (s *senderClients) sendMessages(ctx context.Context, o sendOrder) {
	s.report = ackReport{Event: "acked", Seconds: o.Seconds}
	s.texts = o.Texts
	cpuBefore := cpuSeconds()
	s.until = monotonic() + int64(o.Seconds*1e9)
	for _, c := range s.byFD { // all clients
		s.sendNext(c)
	}
	for s.unacknowledged > 0 {
		s.poll(ctx)
		if s.closed > 0 {
			fail("the server closed %d connections", s.closed)
		}
		if monotonic() > s.until+int64(15*time.Second) { // far longer than a stored message takes
			fail("the server did not acknowledge %d messages in time", s.unacknowledged)
		}
	}
	report := &s.report
	report.CPU = cpuSeconds() - cpuBefore
	report.P50, report.P99 = report.latency.Quantile(0.5), report.latency.Quantile(0.99)
	writeLine(report)
}

// sendNext sends the next message of a client.
func (s *senderClients) sendNext(c *subscriber) {
	c.events++ // a sender uses this counter for the messages that it has sent
	number := c.events
	s.unacknowledged++
	s.sentAt[c.index] = monotonic()
	text := messageText(number, s.size, 0) // the marker needs no time, because latency is measured from sentAt
	if len(s.texts) > 0 {
		text = []byte(s.texts[(c.index+number)%len(s.texts)])
	}
	body := must(json.Marshal([]any{"sendMessage", client.MessageBody(s.channels[c.index], string(text))}))
	// In Socket.IO, 42 begins an event. The number after it asks for an acknowledgement.
	// So message 7 is sent as 427["sendMessage",{...}].
	s.send(c, ws.OpText, "42"+strconv.Itoa(number)+string(body))
}

// handleReply handles the acknowledgement of a message, or the exception that the server sends
// instead. It returns false for other frames.
func (s *senderClients) handleReply(c *subscriber, p []byte, now int64) bool {
	began := s.sentAt[c.index]
	switch {
	case began == 0: // the client is not waiting for a reply
		return false
	case bytes.HasPrefix(p, []byte("43")): // an acknowledgement in Socket.IO
		if now <= s.until {
			s.report.Acked++
			s.report.latency.Add(now - began)
		}
	case bytes.HasPrefix(p, []byte(`42["exception"`)):
		s.report.Refused++
		if s.report.Refused == 1 { // print only the first refusal
			fmt.Fprintf(os.Stderr, "refused: %.300s\n", p)
		}
	default:
		return false
	}
	s.sentAt[c.index] = 0
	s.unacknowledged--
	if now < s.until {
		s.sendNext(c)
	}
	return true
}
