package recording

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxRechecks       = 6                      // how many times awaitUser repeats its first check
	callCheckInterval = 250 * time.Millisecond // between two checks of awaitUser
)

var (
	errNotInCall = protocol.Forbidden(protocol.ReasonNotInCall, "You are not in this voice channel")
	errStop      = protocol.BadRequest(protocol.ReasonReplayStopFailed, "Failed to stop replay buffer egress")
)

// begin starts a recording that the channel has allowed, and ends the user's earlier one.
func (s *State) begin(t turn.Turn, request *protocol.BeginReplay) (turn.Outcome, error) {
	recording := persistence.Replay{
		ID: protocol.NewRandomID[protocol.AnyID](), User: s.user, Channel: request.Channel, StartedAt: t.Now,
	}
	recording.EgressID = "EG_" + recording.ID.String() // a dummy for clients; startRecorder replaces it if Egress records
	return turn.Await(func(ctx context.Context) error {
		if err := s.checkAndChooseNode(ctx, &recording); err != nil {
			return err
		}
		if _, err := s.endRecording(ctx, t.Now, endOptions{matches: anyRecording}); err != nil {
			return err
		}
		withinLimit, err := s.db.BeginReplay(ctx, recording, request.Community, s.cfg.MaxPerCommunity)
		switch {
		case err != nil:
			return err
		case !withinLimit:
			return protocol.ErrReplayFull
		}
		err = s.startRecorder(ctx, &recording, &protocol.StartRecording{
			Recording: recording.ID, User: s.user, Channel: request.Channel, Video: request.Video, Audio: request.Audio,
		})
		if err != nil {
			return s.undoStart(ctx, t.Now, &recording, err)
		}
		return nil
	}, func(turn.Turn) (turn.Outcome, error) {
		return replySession(&recording, "active"), nil
	})
}

func replySession(recording *persistence.Replay, status string) turn.Outcome {
	return turn.Outcome{Reply: &protocol.ReplaySession{
		SessionID: recording.ID, EgressID: recording.EgressID, Status: status,
	}}
}

// startRecorder starts the recorder on recording.Node. If LiveKit Egress records, it stores the id that Egress assigned.
func (s *State) startRecorder(ctx context.Context, recording *persistence.Replay, m *protocol.StartRecording) error {
	started, err := s.cfg.Recorders.Start(ctx, recording.Node, m)
	if err != nil || started.EgressID == "" {
		return err
	}
	recording.EgressID = started.EgressID
	// If the recording has ended in the meantime, nothing is stored, and the recorder's periodic cleanup stops Egress.
	_, err = s.db.SetEgressID(ctx, recording.ID, recording.EgressID)
	return err
}

// checkAndChooseNode sets recording.Node. It returns an error if the user has no storage left or is not in the call.
func (s *State) checkAndChooseNode(ctx context.Context, recording *persistence.Replay) error {
	storageQuota, err := s.db.UploadAllowance(ctx, s.user)
	switch {
	case err != nil:
		return err
	case storageQuota.Remaining <= 0: // clips could not be stored
		return protocol.ErrQuota(storageQuota.Remaining)
	}
	if err := s.awaitUser(ctx, recording.Channel); err != nil {
		return err
	}
	voiceNode, err := cluster.ReplyAs[protocol.VoiceNode](s.askRoom(ctx, recording.Channel, &protocol.AskVoiceNode{}))
	if err != nil {
		return err
	}
	recording.Node = s.cfg.Recorders.RecordingNode(voiceNode.ID) // voiceNode, or our own node if voiceNode has left the cluster
	return nil
}

func (s *State) askRoom(ctx context.Context, channel protocol.ChannelID, msg any) (any, error) {
	return s.ask(ctx, string(protocol.KindVoiceRoom), channel.String(), msg)
}

// awaitUser waits until the user is in the call. The media server can be slow to list a new participant, so awaitUser checks a
// few times. Between the checks, a VoiceHint makes the voice room ask the media server again.
func (s *State) awaitUser(ctx context.Context, channel protocol.ChannelID) error {
	for check := 0; ; check++ {
		view, err := cluster.ReplyAs[protocol.VoiceView](s.askRoom(ctx, channel, &protocol.AskVoice{}))
		if err != nil {
			return err
		}
		if slices.ContainsFunc(view.Users, func(u protocol.VoiceUser) bool { return u.ID == s.user }) {
			return nil
		}
		if check == maxRechecks {
			if view.MediaServerSilent { // the media server does not answer, so the user might well be in the call
				return protocol.ErrReplayStart
			}
			return errNotInCall
		}
		if _, err := s.askRoom(ctx, channel, &protocol.VoiceHint{User: s.user, AskAtOnce: true}); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(callCheckInterval):
		}
	}
}

// undoStart stops a recording whose start failed, and marks its row as ended. It returns the error for the client.
func (s *State) undoStart(ctx context.Context, now protocol.Instant, recording *persistence.Replay, cause error) error {
	m := &protocol.StopRecording{Recording: recording.ID, EgressID: recording.EgressID}
	stopErr := s.cfg.Recorders.Stop(ctx, recording.Node, m)
	_, endErr := s.db.EndReplay(ctx, recording.ID, cause.Error() /* failure */, now)
	if err := errors.Join(stopErr, endErr); err != nil {
		s.cfg.Log.Warn("could not clean up after the failed start of a recording; its row or its segments may remain",
			"session", recording.ID.String(), "error", err)
	}
	if clientErr, ok := errors.AsType[*protocol.Error](cause); ok {
		return clientErr
	}
	s.cfg.Log.Warn("could not start a recording", "user", s.user.String(), "error", cause)
	return protocol.ErrReplayStart
}

type endOptions struct {
	matches     func(*persistence.Replay) bool // the user's active recording is ended only if this returns true
	onlyRunning bool                           // end the recording only if its recorder is still running
	failure     string                         // why the recording failed; empty: it did not fail
}

// endRecording stops the user's active recording, deletes its segments and marks its row as ended. It returns the recording,
// or nil if there was nothing to end.
func (s *State) endRecording(ctx context.Context, now protocol.Instant, e endOptions) (*persistence.Replay, error) {
	recording, err := s.db.ActiveReplay(ctx, s.user)
	if err != nil || recording == nil || !e.matches(recording) {
		return nil, err
	}
	err = s.cfg.Recorders.Stop(ctx, recording.Node, &protocol.StopRecording{
		Recording: recording.ID, EgressID: recording.EgressID, OnlyIfRunning: e.onlyRunning,
	})
	switch {
	case e.onlyRunning && errors.Is(err, protocol.ErrNoReplay): // the recorder is not running, so the row stays as it is
		return nil, nil
	case err != nil:
		s.cfg.Log.Warn("could not stop a recording; it continues", "user", s.user.String(), "error", err)
		return nil, errStop
	}
	return s.db.EndReplay(ctx, recording.ID, e.failure, now)
}

func anyRecording(*persistence.Replay) bool { return true }

// stop ends the recording at the request of the user.
func (s *State) stop(t turn.Turn, _ protocol.None) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (*persistence.Replay, error) {
		return s.endRecording(ctx, t.Now, endOptions{matches: anyRecording})
	}, func(_ turn.Turn, recording *persistence.Replay) (turn.Outcome, error) {
		if recording == nil {
			return turn.Outcome{}, protocol.ErrNoReplay
		}
		return replySession(recording, "stopped"), nil
	})
}

// endAfterUserLeft ends the recording when the user has left its call. If the recorder's node has failed, the recording
// remains (onlyRunning), so that the user can still make clips when the node runs again.
func (s *State) endAfterUserLeft(t turn.Turn, m *protocol.UserLeftCall) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (*persistence.Replay, error) {
		isOfLeftCall := func(recording *persistence.Replay) bool { return recording.Channel == m.Channel }
		return s.endRecording(ctx, t.Now, endOptions{matches: isOfLeftCall, onlyRunning: true})
	}, s.publishEnd("" /* failure */))
}

// expire ends a recording that has exceeded the maximum time, or whose recorder has failed (m.Reason).
func (s *State) expire(t turn.Turn, m *protocol.ExpireReplay) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (*persistence.Replay, error) {
		isExpired := func(recording *persistence.Replay) bool { return recording.ID == m.Recording }
		return s.endRecording(ctx, t.Now, endOptions{matches: isExpired, failure: m.Reason})
	}, s.publishEnd(m.Reason))
}

// recorderReported handles the message of a recorder that the first segment is ready, or that the recording has ended.
func (s *State) recorderReported(t turn.Turn, m *protocol.RecorderReport) (turn.Outcome, error) {
	if !m.HasFirstSegment { // the recording has ended
		return turn.AwaitResult(func(ctx context.Context) (*persistence.Replay, error) {
			return s.db.EndReplay(ctx, m.Recording, m.Error, t.Now)
		}, s.publishEnd(m.Error))
	}
	return turn.AwaitResult(func(ctx context.Context) (*persistence.Replay, error) {
		return s.db.ActiveReplay(ctx, s.user)
	}, func(_ turn.Turn, recording *persistence.Replay) (turn.Outcome, error) {
		if recording == nil || recording.ID != m.Recording { // the recording has ended in the meantime
			return turn.Outcome{}, nil
		}
		ready := protocol.ReplayReady{SessionID: recording.ID, ChannelID: recording.Channel}
		return s.publish(protocol.EventEgressSegmentsReady.With(ready)), nil
	})
}

// publishEnd returns the second function for turn.AwaitResult. That function publishes the end of a recording to the user,
// unless the recording is nil. failure says why the recording failed, and is empty after a normal end.
func (s *State) publishEnd(failure string) func(turn.Turn, *persistence.Replay) (turn.Outcome, error) {
	return func(_ turn.Turn, recording *persistence.Replay) (turn.Outcome, error) {
		if recording == nil {
			return turn.Outcome{}, nil
		}
		eventType := protocol.EventReplayBufferStopped
		if failure != "" {
			eventType = protocol.EventReplayBufferFailed
		}
		return s.publish(eventType.With(protocol.ReplayEnded{
			SessionID: recording.ID, EgressID: recording.EgressID, ChannelID: recording.Channel, Error: failure,
		})), nil
	}
}

// publish sends an event to all devices of the user.
func (s *State) publish(e protocol.Event) turn.Outcome {
	return turn.Outcome{Events: []protocol.Event{e.To(protocol.UserTopic(s.user))}}
}
