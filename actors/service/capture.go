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
	"github.com/rookery-chat/rookery/protocol/panics"
)

func init() {
	atEdge(protocol.ReplayStream, (*Service).locateDownload)
	atEdge(protocol.ReplayCapture, (*Service).captureReplay)
	atEdge(protocol.ReplayCaptureAsync, (*Service).captureInBackground)
}

// locateDownload returns where the caller's recording is, and which part of it to serve.
func (s *Service) locateDownload(c command[protocol.StreamReplay]) (location protocol.ReplayLocation, err error) {
	part, err := downloadRange(&c.Req)
	if err != nil {
		return location, err
	}
	row, err := s.activeReplay(c, c.Caller.UserID, protocol.ErrNoReplayToDownload)
	if err != nil {
		return location, err
	}
	return protocol.ReplayLocation{Recording: row.ID, Node: row.Node, ReplayRange: part}, nil
}

var errDownloadSeconds = protocol.BadRequest(protocol.ReasonReplayRangeInvalid, "startSeconds and endSeconds must be numbers of at least 0")

// downloadRange is captureRange for the query of a download.
func downloadRange(query *protocol.StreamReplay) (part protocol.ReplayRange, err error) {
	var req protocol.CaptureReplay
	if query.SnapshotID != "" {
		id, err := protocol.ParseID[protocol.AnyID](query.SnapshotID)
		if err != nil {
			return part, protocol.ErrNoSnapshot
		}
		req.SnapshotID = &id
	}
	if query.Start == "" && query.End == "" {
		minutes, err := strconv.ParseFloat(query.Minutes, 64)
		if err != nil || !protocol.IsReplayLength(minutes) {
			return part, protocol.ErrReplayMinutes
		}
		req.Minutes = &minutes
		return captureRange(&req)
	}
	start, startErr := strconv.ParseFloat(query.Start, 64)
	end, endErr := strconv.ParseFloat(query.End, 64)
	if isValid := startErr == nil && endErr == nil && start >= 0 && end >= 0; !isValid { // false for NaN
		return part, errDownloadSeconds
	}
	req.Start, req.End = &start, &end
	return captureRange(&req)
}

// capture is a checked request for a clip.
type capture struct {
	caller    protocol.Caller
	node      string // has the recording
	clip      protocol.MakeClip
	requested float64        // seconds
	target    protocol.Place // zero: the clip is only for the library
	caption   *string
}

func (s *Service) captureReplay(c command[protocol.CaptureReplay]) (protocol.CapturedReplay, error) {
	checked, err := s.checkCapture(c)
	if err != nil {
		return protocol.CapturedReplay{}, err
	}
	return s.runCapture(c, checked)
}

// checkCapture refuses what can be refused before a clip is made.
func (s *Service) checkCapture(c command[protocol.CaptureReplay]) (*capture, error) {
	part, err := captureRange(&c.Req)
	if err != nil {
		return nil, err
	}
	checked := &capture{caller: c.Caller, requested: part.Last.Seconds(), caption: c.Req.Caption}
	if part.Last == 0 { // the request has a start and an end instead
		checked.requested = *c.Req.End - *c.Req.Start // not taken from part, whose times are capped at maxReplaySeconds
	}
	if c.Req.Destination != protocol.ClipToLibrary {
		if checked.target, err = protocol.ClipPlace(c.Req.Destination, c.Req.ChannelID, c.Req.GroupID); err != nil {
			return nil, err
		}
		mayPost := &protocol.CheckClipTarget{User: c.Caller.UserID, Owner: c.Caller.Owner}
		if _, err := dispatch.AskPlace(c, s.cfg.Cluster, checked.target, mayPost); err != nil {
			return nil, err
		}
	}
	row, err := s.activeReplay(c, c.Caller.UserID, protocol.ErrNoReplayToDownload)
	if err != nil {
		return nil, err
	}
	if part.Snapshot != nil { // clients take a new one if this request fails, but not if an event reports the failure
		noData := &protocol.ReadSnapshot{ID: *part.Snapshot, Recording: row.ID, Offset: -1}
		if _, err := s.cfg.Recorders.Ask(c, row.Node, noData); err != nil {
			return nil, err
		}
	}
	checked.node = row.Node
	checked.clip = protocol.MakeClip{
		ID:        protocol.NewRandomID[protocol.AnyID](), // an id from NewID would reveal when the clip was made
		Recording: row.ID, User: c.Caller.UserID, Channel: row.Channel, Range: part, Name: protocol.ValueOr(c.Req.Name, ""),
	}
	return checked, nil
}

// runCapture adds a clip to the caller's library, and posts it if it has a target. If only the posting fails, the clip stays in
// the library, and is returned with the error.
func (s *Service) runCapture(ctx context.Context, c *capture) (captured protocol.CapturedReplay, err error) {
	made, err := cluster.ReplyAs[protocol.MadeClip](s.cfg.Recorders.Ask(ctx, c.node, &c.clip))
	if err != nil {
		return captured, err
	}
	captured = protocol.CapturedReplay{
		ClipID: c.clip.ID, Requested: int(math.Round(c.requested)), FileID: made.File, Seconds: made.Seconds, Size: made.Size,
		URL: protocol.ClipURL(made.File),
	}
	if !c.target.IsZero() {
		message, err := s.postClip(ctx, c.caller, c.target, c.clip.ID, c.caption)
		if err != nil {
			return captured, s.clipSendError(c.clip.ID, err)
		}
		captured.MessageID = &message
	}
	return captured, nil
}

const (
	maxBackgroundCaptures    = 16 // on a node; nothing is queued
	backgroundCaptureTimeout = time.Minute
	captureReportTimeout     = 10 * time.Second
)

func (s *Service) captureInBackground(c command[protocol.CaptureReplay]) (job protocol.CaptureJob, err error) {
	checked, err := s.checkCapture(c)
	if err != nil {
		return job, err
	}
	select {
	case s.captureSlots <- struct{}{}:
	default:
		return job, protocol.ErrReplayCutsFull
	}
	go func() {
		defer func() { <-s.captureSlots }()
		defer panics.Log(s.cfg.Log, "capture a clip")
		s.runAndReportCapture(checked)
	}()
	return protocol.CaptureJob{JobID: checked.clip.ID}, nil
}

// runAndReportCapture publishes the result of a capture. The job has the id of its clip.
func (s *Service) runAndReportCapture(c *capture) {
	ctx, cancel := context.WithTimeout(context.Background(), backgroundCaptureTimeout)
	defer cancel()
	made, err := s.runCapture(ctx, c)
	event := protocol.EventReplayClipReady.With(protocol.ClipReady{
		JobID: c.clip.ID, ClipID: made.ClipID, FileID: made.FileID, Seconds: made.Seconds, Requested: made.Requested, Size: made.Size,
		URL: made.URL, MessageID: made.MessageID,
	})
	if err != nil {
		failed := protocol.ClipFailed{JobID: c.clip.ID, Error: protocol.ErrInternal.Message}
		if refusal, ok := errors.AsType[*protocol.Error](err); ok {
			failed.Error = refusal.Message
		} else {
			s.cfg.Log.Error("a clip could not be made in the background", "clip", c.clip.ID.String(), "error", err)
		}
		if !made.ClipID.IsZero() {
			failed.ClipID = &made.ClipID
		}
		event = protocol.EventReplayClipFailed.With(failed)
	}
	ctx, cancel = context.WithTimeout(context.Background(), captureReportTimeout)
	defer cancel()
	if _, err := s.publish(ctx, c.caller.UserID, &protocol.PublishEvent{Event: event}); err != nil {
		s.cfg.Log.Warn("a user was not notified of the result of a capture", "clip", c.clip.ID.String(), "error", err)
	}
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
		return protocol.ReplayRange{From: toDuration(*req.Start), To: toDuration(*req.End), Snapshot: req.SnapshotID}, nil
	}
	minutes := protocol.ValueOr(req.Minutes, 1)
	if !protocol.IsReplayLength(minutes) {
		return part, protocol.Invalid([]protocol.FieldError{{
			Field: "durationMinutes", Rule: "isIn", Message: "durationMinutes must be one of the following values: 1, 2, 5, 10",
		}})
	}
	return protocol.ReplayRange{Last: time.Duration(minutes) * time.Minute, Snapshot: req.SnapshotID}, nil
}

// maxReplaySeconds is longer than every recording.
const maxReplaySeconds = 24 * 60 * 60

// toDuration converts seconds. It limits them to maxReplaySeconds, so that the result cannot overflow.
func toDuration(seconds float64) time.Duration {
	return time.Duration(min(seconds, maxReplaySeconds) * float64(time.Second))
}
