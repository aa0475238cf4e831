package dispatch

import (
	"cmp"
	"context"
	"errors"
	"math"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// A recording, also called a replay or a session, holds the recent video of a user's shared screen. It is kept on one
// node, whose recorder can cut a clip (a video file) from it. A user's library is the list of their clips.

// Recorders sends messages to the recorder of a node, which records the shared screens of calls.
type Recorders interface {
	Ask(ctx context.Context, node string, msg any) (any, error)
}

// replayInfo describes the caller's recording. If the recorder fails to answer, the recording is reported as empty.
func (d *Dispatcher) replayInfo(c command[protocol.None]) (info protocol.ReplayInfo, err error) {
	row, err := d.cfg.DB.ActiveReplay(c, c.Caller.UserID)
	if err != nil || row == nil {
		return info, err
	}
	// With ForViewer, the recorder keeps the existing video longer than usual, so that the user has time to choose a clip.
	ask := &protocol.AskRecording{Session: row.ID, ForViewer: true}
	reply, err := cluster.ReplyAs[protocol.Recording](d.cfg.Recorders.Ask(c, row.Node, ask))
	if err != nil { // for example because the node has left, or the recording is just starting
		reply = &protocol.Recording{}
	}
	return describeReplay(row, reply), nil
}

// describeReplay combines the stored row of a recording with the reply of its recorder.
func describeReplay(row *persistence.Replay, reply *protocol.Recording) protocol.ReplayInfo {
	seconds := float64(reply.Duration / 1000) // from milliseconds, rounded down
	info := protocol.ReplayInfo{HasActiveSession: true, SessionID: &row.ID, TotalSegments: &reply.Segments, TotalDuration: &seconds}
	if reply.Segments > 0 {
		began := cmp.Or(reply.Began, row.StartedAt)
		ended := cmp.Or(reply.Ended, began+protocol.Instant(reply.Duration))
		info.BufferStart, info.BufferEnd = &began, &ended
	}
	return info
}

// locateReplay returns where a user's recording is. The HTTP server then serves the video from there.
func (d *Dispatcher) locateReplay(ctx context.Context, user protocol.UserID) (protocol.ReplayLocation, error) {
	row, err := d.activeReplay(ctx, user, protocol.ErrNoReplayToShow)
	if err != nil {
		return protocol.ReplayLocation{}, err
	}
	return protocol.ReplayLocation{Session: row.ID, Node: row.Node}, nil
}

// locateLastMinutes returns where the caller's recording is, and how much of its end to serve: c.Req.Minutes.
func (d *Dispatcher) locateLastMinutes(c command[protocol.StreamReplay]) (location protocol.ReplayLocation, err error) {
	minutes, err := strconv.ParseFloat(c.Req.Minutes, 64)
	if err != nil || !protocol.IsReplayLength(minutes) {
		return location, protocol.ErrReplayMinutes
	}
	row, err := d.activeReplay(c, c.Caller.UserID, protocol.ErrNoReplayToDownload)
	if err != nil {
		return location, err
	}
	return protocol.ReplayLocation{Session: row.ID, Node: row.Node, Last: time.Duration(minutes) * time.Minute}, nil
}

// activeReplay reads the row of a user's recording. If the user has no recording, it returns ifNone.
func (d *Dispatcher) activeReplay(ctx context.Context, user protocol.UserID, ifNone error) (*persistence.Replay, error) {
	row, err := d.cfg.DB.ActiveReplay(ctx, user)
	if err == nil && row == nil {
		return nil, ifNone
	}
	return row, err
}

// captureReplay creates a clip from the caller's recording and adds it to the caller's library. If the request names a
// channel or group, it also posts the clip there. If only the posting fails, the clip stays in the library.
func (d *Dispatcher) captureReplay(c command[protocol.CaptureReplay]) (captured protocol.CapturedReplay, err error) {
	part, err := captureRange(&c.Req)
	if err != nil {
		return captured, err
	}
	var target protocol.Place // zero: the clip is only for the library
	if c.Req.Destination != protocol.ClipToLibrary {
		if target, err = protocol.ClipPlace(c.Req.Destination, c.Req.ChannelID, c.Req.GroupID); err != nil {
			return captured, err
		}
		mayPost := &protocol.CheckClipTarget{User: c.Caller.UserID, Owner: c.Caller.Owner} // asked before a clip is made
		if _, err := askPlace(c, d.cfg.Cluster, target, mayPost); err != nil {
			return captured, err
		}
	}
	clip := protocol.NewRandomID[protocol.AnyID]() // an id from NewID would reveal when the clip was made
	made, err := d.makeClip(c, c.Caller.UserID, clip, part)
	if err != nil {
		return captured, err
	}
	requestedSeconds := part.Last.Seconds()
	if part.Last == 0 { // the request has a start and an end instead
		requestedSeconds = *c.Req.End - *c.Req.Start // not taken from part, whose times are capped at maxReplaySeconds
	}
	captured = protocol.CapturedReplay{
		ClipID: clip, Requested: int(math.Round(requestedSeconds)), FileID: made.File, Seconds: made.Seconds, Size: made.Size,
		URL: protocol.ClipURL(made.File),
	}
	if !target.IsZero() {
		message, err := d.postClip(c, c.Caller, target, clip)
		if err != nil {
			return captured, d.clipSendError(clip, err)
		}
		captured.MessageID = &message
	}
	return captured, nil
}

// makeClip asks the recorder to cut a part from a user's recording. id becomes the id of the new clip.
func (d *Dispatcher) makeClip(ctx context.Context, user protocol.UserID, id protocol.AnyID,
	part protocol.ReplayRange) (*protocol.MadeClip, error) {
	row, err := d.activeReplay(ctx, user, protocol.ErrNoReplayToDownload)
	if err != nil {
		return nil, err
	}
	return cluster.ReplyAs[protocol.MadeClip](d.cfg.Recorders.Ask(ctx, row.Node, &protocol.MakeClip{
		ID: id, Session: row.ID, User: user, Channel: row.Channel, Range: part,
	}))
}

var errClipMaybeSent = protocol.Unavailable(protocol.ReasonClipNotConfirmed, "The clip is in your library, but it is not known whether it was sent")

// clipSendError converts an error of postClip into the error for the caller. If the channel or group refused the
// message, the text says that the clip was not sent. After any other error, it is unknown whether the clip was sent.
func (d *Dispatcher) clipSendError(clip protocol.AnyID, err error) error {
	var protocolErr *protocol.Error
	refused := errors.As(err, &protocolErr) && !protocolErr.Retryable() && protocolErr.Code != protocol.CodeInternal
	if !refused {
		d.cfg.Log.Warn("the conversation did not confirm the message with a new clip; the clip is in the user's library",
			"clip", clip.String(), "error", err)
		return errClipMaybeSent
	}
	refusal := *protocolErr
	refusal.Message += " (the clip was not sent; it is in your library)"
	return &refusal
}

// captureRange returns the part of the recording to cut: req.Start to req.End, or else the last req.Minutes (default 1).
func captureRange(req *protocol.CaptureReplay) (part protocol.ReplayRange, err error) {
	if req.Start != nil && req.End != nil {
		if *req.Start >= *req.End {
			return part, protocol.ErrReplayOrder
		}
		return protocol.ReplayRange{From: toDuration(*req.Start), To: toDuration(*req.End)}, nil
	}
	minutes := protocol.ValueOr(req.Minutes, 1)
	if !protocol.IsReplayLength(minutes) {
		return part, protocol.Invalid([]protocol.FieldError{{
			Field: "durationMinutes", Rule: "isIn", Message: "durationMinutes must be one of the following values: 1, 2, 5, 10",
		}})
	}
	return protocol.ReplayRange{Last: time.Duration(minutes) * time.Minute}, nil
}

// maxReplaySeconds is longer than every recording.
const maxReplaySeconds = 24 * 60 * 60

// toDuration converts seconds. It limits them to maxReplaySeconds, so that the result cannot overflow.
func toDuration(seconds float64) time.Duration {
	return time.Duration(min(seconds, maxReplaySeconds) * float64(time.Second))
}

// deleteClip deletes a clip and removes it from the messages that show it.
func (d *Dispatcher) deleteClip(c command[protocol.DeleteClip]) (protocol.Success, error) {
	file, err := d.cfg.DB.DeleteClip(c, c.Req.ID, c.Caller.UserID, now())
	if err == nil {
		d.publishFileDeletion(c, file)
	}
	return protocol.Success{Success: true}, err
}

// shareClip posts a clip from the caller's library in a channel or group. First it checks that the clip exists.
func (d *Dispatcher) shareClip(c command[protocol.ShareClip]) (shared protocol.ClipShared, err error) {
	place, err := protocol.ClipPlace(c.Req.Destination, c.Req.ChannelID, c.Req.GroupID)
	if err != nil {
		return shared, err
	}
	if _, err := d.cfg.DB.Clip(c, c.Req.ID, c.Caller.UserID); err != nil {
		return shared, err
	}
	message, err := d.postClip(c, c.Caller, place, c.Req.ID)
	return protocol.ClipShared{MessageID: message, ClipID: c.Req.ID, Destination: c.Req.Destination}, err
}

// postClip asks the actor of a place to send a message with a clip, and returns the message id. The actor checks the permission.
func (d *Dispatcher) postClip(ctx context.Context, caller protocol.Caller, place protocol.Place,
	clip protocol.AnyID) (protocol.MessageID, error) {
	posted, err := cluster.ReplyAs[protocol.ClipPosted](askPlace(ctx, d.cfg.Cluster, place, &protocol.PostClip{
		User: caller.UserID, Owner: caller.Owner, Clip: clip,
		Message: protocol.NewID[protocol.MessageID](), // lets the actor recognize a repeated request
	}))
	if err != nil {
		return protocol.MessageID{}, err
	}
	return posted.Message, nil
}
