//go:build linux

package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"io"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// load describes the events that a target sends in one round.
type load struct {
	Conns      int     `json:"conns"` // clients that receive the events
	Rate       float64 `json:"rate"`  // events per second; each client receives all of them
	Size       int     `json:"size"`  // bytes of a message's text
	EventSize  int     `json:"frame"` // bytes to which events are padded, so that the floor sends as much as the server
	Seconds    float64 `json:"seconds"`
	FirstEvent int     `json:"first"` // number of the first event; the next round continues the numbers
}

// flags defines a flag for each field that users of "bench fanout" can set.
func (l *load) flags(flags *flag.FlagSet) {
	flags.IntVar(&l.Conns, "conns", 1000, "subscribers")
	flags.Float64Var(&l.Rate, "rate", 10, "events per second, each to every subscriber")
	flags.IntVar(&l.Size, "size", 400, "bytes of the message in an event")
	flags.IntVar(&l.EventSize, "frame", 0,
		"bytes of an event: shorter ones are padded, because the server's events have more fields")
	flags.Float64Var(&l.Seconds, "seconds", 10, "duration")
}

// events returns the number of events in the round.
func (l *load) events() int { return int(l.Rate * l.Seconds) }

// due returns when event i must be sent, counted from the start of the round.
func (l *load) due(i int) time.Duration {
	return time.Duration(float64(i) / l.Rate * float64(time.Second))
}

// monotonic returns nanoseconds of a clock that all processes of the machine share.
func monotonic() int64 {
	var ts unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &ts)
	return ts.Nano()
}

// cpuSeconds returns the processor time of this process.
func cpuSeconds() float64 {
	var u unix.Rusage
	check(unix.Getrusage(unix.RUSAGE_SELF, &u))
	return float64(u.Utime.Nano()+u.Stime.Nano()) / 1e9
}

// The text of each message starts with a marker. ~7:123456~ identifies it as message 7, which was
// due at the time 123456.
const (
	markerDelimiter = '~'
	maxMarker       = 48 // bytes, with room to spare
)

// messageText returns a text of the given size that contains a marker. n is the number of the message. dueAt is
// when the message should be sent, so the measured latency includes the delay of a sender that falls behind.
func messageText(n, size int, dueAt int64) []byte {
	b := append(make([]byte, 0, size+maxMarker), markerDelimiter)
	b = strconv.AppendInt(b, int64(n), 10)
	b = append(b, ':')
	b = strconv.AppendInt(b, dueAt, 10)
	b = append(b, markerDelimiter)
	for len(b) < size {
		b = append(b, 'x')
	}
	return b
}

// parseMarker returns the message's number and due time from the marker in an event. ok is false if there is no marker.
func parseMarker(event []byte) (n int, dueAt int64, ok bool) {
	_, rest, ok := bytes.Cut(event, []byte{markerDelimiter})
	if !ok {
		return 0, 0, false
	}
	marker, _, ok := bytes.Cut(rest[:min(len(rest), maxMarker)], []byte{markerDelimiter})
	if !ok {
		return 0, 0, false
	}
	numberText, timeText, ok := bytes.Cut(marker, []byte{':'})
	if !ok {
		return 0, 0, false
	}
	n, err1 := strconv.Atoi(string(numberText))
	dueAt, err2 := strconv.ParseInt(string(timeText), 10, 64)
	return n, dueAt, err1 == nil && err2 == nil
}

// eventOverhead is the number of bytes that Socket.IO adds around the payload, as in
// 42["newMessage",PAYLOAD,"abcd.abcdefgh"]. The string after the payload is the point from which a client can resume.
const eventOverhead = 33

// event returns the payload of event i of the round, similar to that of a chat message. start is
// the time when the round began.
func (l *load) event(i int, start int64) []byte {
	minPayloadSize := l.EventSize - eventOverhead
	dueAt := start + int64(l.due(i))
	return payload(l.FirstEvent+i, l.Size, minPayloadSize, dueAt)
}

// payload returns the payload of event n, with a text of textSize bytes. It pads the text further if the whole payload would
// otherwise be shorter than minPayloadSize.
func payload(n, textSize, minPayloadSize int, dueAt int64) []byte {
	const payloadOverhead = 96 // bytes for the JSON before and after the text
	b := make([]byte, 0, max(textSize+payloadOverhead, minPayloadSize))
	b = append(b, `{"message":{"id":"`...)
	b = strconv.AppendInt(b, int64(n), 10)
	b = append(b, `","spans":[{"type":"PLAINTEXT","text":"`...)
	b = append(b, messageText(n, textSize, dueAt)...)
	for len(b) < minPayloadSize-len(payloadSuffix) {
		b = append(b, 'y') // any letter would do
	}
	return append(b, payloadSuffix...)
}

const payloadSuffix = `"}]}}`

// sendReport is what a target reports after a round.
type sendReport struct {
	Event      string  `json:"event"` // "sent"
	Events     int     `json:"events"`
	Deliveries int     `json:"deliveries"` // events × clients
	Writes     uint64  `json:"writes"`     // write system calls
	Seconds    float64 `json:"seconds"`
	CPU        float64 `json:"cpuSeconds"` // processor time of the target
	Postgres   float64 `json:"-"`          // processor time of Postgres in seconds
}

// perMillion returns the processor time for a million deliveries.
func (r sendReport) perMillion() float64 { return r.CPU / float64(max(r.Deliveries, 1)) * 1e6 }

// listeningLine is the first line that the floor and the transport write: clients can connect now.
type listeningLine struct {
	Event string `json:"event"`
	Addr  string `json:"addr"`
}

// eventLine has the one field that all output lines of child processes share. Event is the kind of the line, such as
// "ready", and has nothing to do with chat events.
type eventLine struct {
	Event string `json:"event"`
}

// decodeLines decodes the JSON objects of an input. The channel is closed when the input ends.
func decodeLines[T any](in io.Reader) <-chan T {
	ch := make(chan T)
	go func() {
		defer close(ch)
		for d := json.NewDecoder(in); ; {
			var v T
			if d.Decode(&v) != nil {
				return
			}
			ch <- v
		}
	}()
	return ch
}
