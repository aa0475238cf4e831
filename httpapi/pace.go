package httpapi

import (
	"errors"
	"io"
	"net/http"
	"time"
)

// A client must send or receive long bodies at a rate of at least 128 KiB in 30 seconds, about 4.3 KiB/s. A pacedReader
// or pacedWriter tracks how far the client lags behind this rate. Waiting for the client increases the lag; the server's
// own work does not. Transferred bytes reduce the lag, but not below zero: after a wait of 20 s, 64 KiB make up for 15 s
// and leave a lag of 5 s. A client whose lag reaches 30 s is too slow.
const (
	paceUnit      = 128 << 10        // bytes
	timePer128KiB = 30 * time.Second // the time for paceUnit bytes, and also the allowed lag
	// crowdedFactor is how many times faster a client must send while the node runs as many uploads as it allows: 64
	// KiB/s instead of about 4.3. Otherwise a few very slow clients could block all other uploads for days.
	crowdedFactor = 15
)

// errBudget means that a body, or one part of a multipart body, is longer than pacedReader.budget allows.
var errBudget = errors.New("more bytes than are allowed here")

// pacedReader reads a long body from a client. A read fails if the client is too slow, or if it exceeds the budget.
type pacedReader struct {
	r             io.Reader
	rc            *http.ResponseController
	budget        int64         // bytes that may still be read; the caller sets it again for each part of a multipart body
	timePer128KiB time.Duration // the constant of this name, or less in tests
	isCrowded     func() bool   // reports whether the client must be faster by crowdedFactor
	// lagShare is the client's lag as a fraction of the allowed lag, from 0 to 1. It is a fraction and not a duration,
	// because the allowed lag changes with isCrowded.
	lagShare float64
}

// receiveBody returns a reader for a long body of which the client may send budget bytes. The caller must call end
// after the last read.
func (s *Server) receiveBody(x *exchange, budget int64) (body *pacedReader, end func()) {
	rc := http.NewResponseController(x.w)
	body = &pacedReader{
		r: x.r.Body, rc: rc, budget: budget, timePer128KiB: s.uploadTimePer128KiB, isCrowded: s.uploads.isFull,
	}
	return body, func() {
		_ = rc.SetReadDeadline(time.Time{})                   // otherwise the deadline of the last Read could cancel the request
		_ = rc.SetWriteDeadline(time.Now().Add(writeTimeout)) // runHandler has removed the write deadline for the upload
	}
}

func (p *pacedReader) Read(b []byte) (int, error) {
	if p.budget <= 0 {
		return 0, errBudget
	}
	allowedLag := float64(p.timePer128KiB)
	if p.isCrowded() {
		allowedLag /= crowdedFactor
	}
	start := time.Now()
	timeLeft := time.Duration((1 - p.lagShare) * allowedLag)
	_ = p.rc.SetReadDeadline(start.Add(timeLeft)) // fails in tests without a connection
	n, err := p.r.Read(b[:min(int64(len(b)), p.budget)])
	p.budget -= int64(n)
	spentShare := float64(time.Since(start)) / allowedLag
	earnedShare := float64(n) / paceUnit // paceUnit bytes make up for the whole allowed lag
	p.lagShare = max(p.lagShare+spentShare-earnedShare, 0)
	return n, err
}

// pacedWriter sends a long response to a client. A write fails if the client is too slow. Callers must write at most
// paceUnit bytes at once, because each write has to finish within timePer128KiB.
type pacedWriter struct {
	w   io.Writer
	rc  *http.ResponseController
	lag time.Duration // how far the client is behind the required rate
}

func (p *pacedWriter) Write(b []byte) (int, error) {
	start := time.Now()
	_ = p.rc.SetWriteDeadline(start.Add(timePer128KiB - p.lag)) // fails in tests without a connection
	n, err := p.w.Write(b)
	earnedTime := timePer128KiB * time.Duration(n) / paceUnit
	p.lag = max(p.lag+time.Since(start)-earnedTime, 0)
	return n, err
}
