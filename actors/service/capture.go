package service

import (
	"context"
	"errors"
	"math"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.ReplayStream, (*Service).locateLastMinutes)
	atEdge(protocol.ReplayCapture, (*Service).captureReplay)
}

// locateLastMinutes returns where the caller's recording is, and how much of its end to serve: c.Req.Minutes.
func (s *Service) locateLastMinutes(c command[protocol.StreamReplay]) (location protocol.ReplayLocation, err error) {
	minutes, err := strconv.ParseFloat(c.Req.Minutes, 64)
	if err != nil || !protocol.IsReplayLength(minutes) {
		return location, protocol.ErrReplayMinutes
	}
	row, err := s.activeReplay(c, c.Caller.UserID, protocol.ErrNoReplayToDownload)
	if err != nil {
		return location, err
	}
	return protocol.ReplayLocation{Recording: row.ID, Node: row.Node, Last: time.Duration(minutes) * time.Minute}, nil
}

// captureReplay creates a clip from the caller's recording and adds it to the caller's library. If the request names a
// channel or group, it also posts the clip there. If only the posting fails, the clip stays in the library.
func (s *Service) captureReplay(c command[protocol.CaptureReplay]) (captured protocol.CapturedReplay, err error) {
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
		if _, err := dispatch.AskPlace(c, s.cfg.Cluster, target, mayPost); err != nil {
			return captured, err
		}
	}
	clip := protocol.NewRandomID[protocol.AnyID]() // an id from NewID would reveal when the clip was made
	made, err := s.makeClip(c, c.Caller.UserID, clip, part)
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
		message, err := s.postClip(c, c.Caller, target, clip, c.Req.Caption)
		if err != nil {
			return captured, s.clipSendError(clip, err)
		}
		captured.MessageID = &message
	}
	return captured, nil
}

// makeClip asks the recorder to cut a part from a user's recording. id becomes the id of the new clip.
func (s *Service) makeClip(ctx context.Context, user protocol.UserID, id protocol.AnyID,
	part protocol.ReplayRange) (*protocol.MadeClip, error) {
	row, err := s.activeReplay(ctx, user, protocol.ErrNoReplayToDownload)
	if err != nil {
		return nil, err
	}
	return cluster.ReplyAs[protocol.MadeClip](s.cfg.Recorders.Ask(ctx, row.Node, &protocol.MakeClip{
		ID: id, Recording: row.ID, User: user, Channel: row.Channel, Range: part,
	}))
}

var errClipMaybeSent = protocol.Unavailable(protocol.ReasonClipNotConfirmed, "The clip is in your library, but it is not known whether it was sent")

// clipSendError converts an error of postClip into the error for the caller. If the channel or group refused the
// message, the text says that the clip was not sent. After any other error, it is unknown whether the clip was sent.
func (s *Service) clipSendError(clip protocol.AnyID, err error) error {
	var protocolErr *protocol.Error
	refused := errors.As(err, &protocolErr) && !protocolErr.Retryable() && protocolErr.Code != protocol.CodeInternal
	if !refused {
		s.cfg.Log.Warn("the conversation did not confirm the message with a new clip; the clip is in the user's library",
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
