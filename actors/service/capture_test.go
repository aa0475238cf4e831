package service

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch/dispatchtest"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// captureScene replaces the owners of the places to which Ada sends clips of her recording.
type captureScene struct {
	*Service
	t     *testing.T
	check error // answer to CheckClipTarget, which comes before the clip is created
	post  error // answer to PostClip, which comes after that
	made  int   // clips that were created
	sent  int   // messages that were sent or refused
}

func (s *captureScene) Ask(_ context.Context, _, _ string, msg any) (any, error) {
	switch m := msg.(type) {
	case *protocol.CheckClipTarget:
		return &protocol.Done{}, s.check
	case *protocol.PostClip:
		s.sent++
		if s.post != nil {
			return nil, s.post
		}
		return &protocol.ClipPosted{Message: m.Message}, nil
	}
	s.t.Errorf("asked %T", msg)
	return nil, protocol.ErrInternal
}

func (*captureScene) Send(string, string, any) {}

func (s *captureScene) AskAsync(kind, id string, msg any, _ time.Duration, onAnswer func(any, error)) func() {
	onAnswer(s.Ask(context.Background(), kind, id, msg))
	return nil
}

// captureRecorder replaces the recorder. It stores a clip without a file.
type captureRecorder struct{ *captureScene }

func (s captureRecorder) Ask(ctx context.Context, _ string, msg any) (any, error) {
	m, ok := msg.(*protocol.MakeClip)
	if !ok {
		s.t.Fatalf("asked %T", msg)
	}
	s.made++
	file := protocol.NewRandomID[protocol.FileID]()
	return &protocol.MadeClip{File: file, Seconds: 60, Size: 10}, s.cfg.DB.InsertClip(ctx, persistence.NewClip{
		ID: m.ID, User: m.User, Channel: m.Channel, Seconds: 60, File: file, Filename: "replay.mp4",
		Size: 10, Checksum: "c", Storage: protocol.StorageLocal, Path: file.String(), At: 1_700_000_000_000,
	})
}

// TestCaptureSendFails captures clips whose message cannot be sent. If CheckClipTarget fails, no clip is created. If
// PostClip fails, the clip stays in the library and the error says so.
func TestCaptureSendFails(t *testing.T) {
	s := &captureScene{t: t}
	s.Service = newServiceWith(t, s)
	s.cfg.Recorders = captureRecorder{s}
	exec := dispatchtest.ExecOn(t, s.cfg.DB)
	community, lounge := protocol.NewID[protocol.CommunityID](), protocol.NewID[protocol.ChannelID]()
	exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, ada.UserID)
	exec(`INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	exec(`INSERT INTO channel (id, name, community_id, type) VALUES ($1, 'lounge', $2, 'VOICE')`, lounge, community)
	r := persistence.Replay{ID: protocol.NewRandomID[protocol.AnyID](), EgressID: "EG_1", User: ada.UserID, Channel: lounge, Node: "n1", StartedAt: 1_700_000_000_000}
	if ok, err := s.cfg.DB.BeginReplay(t.Context(), r, community, 1); err != nil || !ok {
		t.Fatalf("begin: %t, %v", ok, err)
	}
	capture := func(destination, field string) (*protocol.CapturedReplay, error) {
		body, err := json.Marshal(map[string]any{"destination": destination, field: someUUID})
		if err != nil {
			t.Fatal(err)
		}
		got, err := s.dispatcher.Do(t.Context(), &protocol.ReplayCapture.Operation, ada, protocol.Input{Body: body})
		made, _ := got.(*protocol.CapturedReplay)
		return made, err
	}
	timeout := &protocol.Error{Code: protocol.CodeForbidden, Message: "You are timed out"}
	wantClips := 0
	for _, to := range []struct{ destination, field string }{{"channel", "targetChannelId"}, {"dm", "targetDirectMessageGroupId"}} {
		s.check, s.post = timeout, nil
		if _, err := capture(to.destination, to.field); !errors.Is(err, timeout) || s.made != wantClips || s.sent != wantClips {
			t.Errorf("%s, refused before the clip is created: %v, %d clips created, %d messages sent", to.destination, err, s.made, s.sent)
		}
		for _, c := range []struct {
			post, want error
		}{
			{timeout, protocol.Forbidden(protocol.ReasonForbidden, timeout.Message+" (the clip was not sent; it is in your library)")},
			{protocol.ErrForbidden, protocol.Forbidden(protocol.ReasonForbidden, protocol.ErrForbidden.Message+" (the clip was not sent; it is in your library)")},
			{protocol.ErrDeadline, errClipMaybeSent},
			{protocol.ErrInternal, errClipMaybeSent},
			{errors.New("something else"), errClipMaybeSent},
			{nil, nil},
		} {
			s.check, s.post = nil, c.post
			made, err := capture(to.destination, to.field)
			wantClips++
			var got, want *protocol.Error
			errors.As(err, &got)
			errors.As(c.want, &want)
			if want == nil && (err != nil || made.MessageID == nil) || want != nil && (got == nil || got.Code != want.Code || got.Message != want.Message) {
				t.Errorf("%s, sending fails with %v: %+v, %v", to.destination, c.post, made, err)
			}
			list, err := s.cfg.DB.Clips(t.Context(), ada.UserID, ada.UserID, false, protocol.AnyID{})
			if err != nil || len(list) != wantClips || s.made != wantClips || s.sent != wantClips {
				t.Errorf("%s: %d clips in the library, %d created, %d messages sent, %v", to.destination, len(list), s.made, s.sent, err)
			}
		}
	}
	if timeout.Message != "You are timed out" {
		t.Errorf("the error of the conversation was changed to %q", timeout.Message)
	}
}

// TestCaptureRange captures parts of a recording. Clients offer every range between 0 and the length that
// session-info reports.
func TestCaptureRange(t *testing.T) {
	info := describeReplay(&persistence.Replay{}, &protocol.Recording{Segments: 6, Duration: 51_841})
	if *info.TotalDuration != 51 {
		t.Errorf("session-info reports %v seconds", *info.TotalDuration)
	}
	for _, tt := range []struct {
		start, end float64
		from, to   time.Duration
	}{
		{0, *info.TotalDuration, 0, 51 * time.Second},
		{10.25, 51.841, 10_250 * time.Millisecond, 51_841 * time.Millisecond},
		{0, 1e300, 0, maxReplaySeconds * time.Second},
	} {
		span, err := captureRange(&protocol.CaptureReplay{Start: &tt.start, End: &tt.end})
		if err != nil || span.From != tt.from || span.To.Round(time.Millisecond) != tt.to {
			t.Errorf("%v to %v: %+v, %v", tt.start, tt.end, span, err)
		}
	}
	start, end := 2.5, 2.5
	if _, err := captureRange(&protocol.CaptureReplay{Start: &start, End: &end}); !errors.Is(err, protocol.ErrReplayOrder) {
		t.Errorf("an empty range: %v", err)
	}
}
