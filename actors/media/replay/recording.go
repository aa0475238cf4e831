package replay

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// Defaults of a Config.
const (
	DefaultSegment = 10 * time.Second
	DefaultWindow  = 12 * time.Minute
)

// Config configures a recording.
type Config struct {
	URL           string // of the LiveKit server
	Key, Secret   string
	Dir           string        // for the recording; it must not exist
	EgressDir     string        // path of the same directory for LiveKit Egress; only for StartEgress
	SegmentLength time.Duration // target length; 0: DefaultSegment
	Window        time.Duration // a Participant keeps only this much of the latest video; 0: DefaultWindow
	Log           *slog.Logger
}

// Source is the screen share to record.
type Source struct {
	Room     string // of the call: the id of its channel
	Identity string // of the participant who shares the screen
	Video    string // id of a SCREEN_SHARE track
	Audio    string // id of a SCREEN_SHARE_AUDIO track; empty: there is none
}

// Kind is the kind of an Event.
type Kind int

// The kinds of events. The last event of a recording is Stopped or Failed.
const (
	SegmentAdded Kind = iota
	Stopped
	Failed
)

// Event reports the progress of a recording.
type Event struct {
	Kind    Kind
	Segment Segment // of SegmentAdded
	Err     error   // of Failed
}

// errDetached ends a recording in this process only: another process will continue it.
var errDetached = errors.New("another process continues the recording")

// recording is the common part of a Participant and an Egress. It owns the Buffer, sends the events and signals the end.
type recording struct {
	*Buffer
	notify func(Event)

	finish   context.CancelCauseFunc // ends the recording: with an error, or normally with nil
	ending   context.Context         // canceled by the first call of finish, whose argument is the cause
	finished chan struct{}           // closed by sendEnd, when the recording has ended
}

func newRecording(b *Buffer, notify func(Event)) recording {
	ending, finish := context.WithCancelCause(context.Background())
	return recording{Buffer: b, notify: notify, finish: finish, ending: ending, finished: make(chan struct{})}
}

// failOnPanic runs f, which handles media that a participant has sent. If f panics, the recording fails.
func (r *recording) failOnPanic(f func()) {
	if err := panics.Catch(f); err != nil {
		r.finish(err)
	}
}

func (r *recording) addSegment(p *pendingSegment) error {
	segment, err := r.Buffer.add(p)
	if err == nil {
		r.notify(Event{Kind: SegmentAdded, Segment: segment})
	}
	return err
}

// sendEnd sends the last event, unless another process continues the recording, and closes finished.
func (r *recording) sendEnd() {
	switch err := context.Cause(r.ending); {
	case errors.Is(err, context.Canceled): // finish was called with nil
		r.notify(Event{Kind: Stopped})
	case errors.Is(err, errDetached): // no event
	default:
		r.notify(Event{Kind: Failed, Err: err})
	}
	close(r.finished)
}
