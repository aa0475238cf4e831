package recording

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const now protocol.Instant = 1_700_000_000_000

var (
	home   = protocol.CommunityID{9}
	lounge = protocol.ChannelID{9, 1}
	alice  = protocol.UserID{1}
	bob    = protocol.UserID{2}
)

// world runs the handlers of a user's actor on a real database. It implements Recorders.
type world struct {
	*State
	t           *testing.T
	calls       []string             // to Recorders and the voice room; see record
	fails       map[string]error     // what the calls return
	egress      string               // id that LiveKit Egress returns; empty: the server's own recorder records
	inCall      []protocol.VoiceUser // users in the call
	mediaOutage bool                 // the media server does not answer
}

// newWorld returns a world with the actor of alice. Alice and bob are in the call, and nobody is recorded.
func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, fails: map[string]error{}, inCall: []protocol.VoiceUser{{ID: alice}, {ID: bob}}}
	db := pgtest.New(t)
	for _, q := range []string{
		`INSERT INTO community (id, name) VALUES ('09000000-0000-0000-0000-000000000000', 'c')`,
		`INSERT INTO channel (id, name, community_id, type) VALUES ('09010000-0000-0000-0000-000000000000', 'lounge', '09000000-0000-0000-0000-000000000000', 'VOICE')`,
		`INSERT INTO app_user (id, username, password_hash) VALUES ('01000000-0000-0000-0000-000000000000', 'alice', 'x'), ('02000000-0000-0000-0000-000000000000', 'bob', 'x')`,
	} {
		if _, err := db.Pool().Exec(t.Context(), q); err != nil {
			t.Fatal(err)
		}
	}
	cfg := Config{Recorders: w, MaxPerCommunity: 1, Log: slog.New(slog.DiscardHandler)}
	New(cfg) // must not panic
	w.State = &State{cfg: &cfg, db: db, user: alice, ask: w.answer}
	return w
}

// actorOf returns a world with the actor of another user and the same database.
func (w *world) actorOf(user protocol.UserID) *world {
	other := *w
	other.State = &State{cfg: w.cfg, db: w.db, ask: w.ask, user: user}
	return &other
}

// record adds a call to calls and returns its error.
func (w *world) record(call string) error {
	w.calls = append(w.calls, call)
	return w.fails[call]
}

func (w *world) Start(_ context.Context, node string, _ *protocol.StartRecording) (*protocol.StartedRecording, error) {
	return &protocol.StartedRecording{EgressID: w.egress}, w.record("start at " + node)
}

func (w *world) Stop(_ context.Context, _ string, m *protocol.StopRecording) error {
	if m.OnlyIfRunning {
		return w.record("stop if it runs")
	}
	if w.egress != "" {
		return w.record("stop " + m.EgressID)
	}
	return w.record("stop")
}

func (w *world) RecordingNode(node string) string { return node }

// answer answers requests to the voice room.
func (w *world) answer(_ context.Context, _, _ string, msg any) (any, error) {
	switch msg.(type) {
	case *protocol.AskVoice:
		return &protocol.VoiceView{Users: w.inCall, MediaServerSilent: w.mediaOutage}, nil
	case *protocol.AskVoiceNode:
		return &protocol.VoiceNode{ID: "n1"}, nil
	default:
		return &protocol.Done{}, w.record("reconcile")
	}
}

// complete executes an Outcome as package turn does. It returns the reply, and the names and errors of the
// events.
func (w *world) complete(out turn.Outcome, err error) (*protocol.ReplaySession, string, error) {
	w.t.Helper()
	if err != nil {
		return nil, "", err
	}
	then, err := out.Task(w.t.Context())
	if err != nil {
		return nil, "", err
	}
	if out, err = then(turn.Turn{Now: now}); err != nil {
		return nil, "", err
	}
	events := ""
	for _, e := range out.Events {
		if !slices.Equal(e.Topics, []protocol.Topic{protocol.UserTopic(w.user)}) {
			w.t.Errorf("%s has the topics %v", e.Name, e.Topics)
		}
		var p struct{ Error string }
		if err := json.Unmarshal(e.Payload, &p); err != nil {
			w.t.Fatal(err)
		}
		events += strings.TrimSpace(e.Name + " " + p.Error)
	}
	reply, _ := out.Reply.(*protocol.ReplaySession)
	return reply, events, nil
}

// start starts a recording in the channel lounge.
func (w *world) start() (*protocol.ReplaySession, error) {
	w.t.Helper()
	r, events, err := w.complete(w.begin(turn.Turn{Now: now}, &protocol.BeginReplay{Channel: lounge, Community: home, Video: "TR_v"}))
	if events != "" {
		w.t.Errorf("unexpected events: %s", events)
	}
	return r, err
}

// The id of LiveKit Egress is in the reply, is stored, and is used to stop the recording. Another node can continue the
// recording.
func TestEgressID(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.egress = "EG_lk"
	r, err := w.start()
	if err != nil || r.EgressID != "EG_lk" {
		t.Fatalf("start: %+v, %v", r, err)
	}
	stored, err := w.db.ActiveReplay(t.Context(), alice)
	if err != nil || stored == nil || stored.ID != r.SessionID || stored.EgressID != "EG_lk" {
		t.Errorf("stored: %+v, %v", stored, err)
	}
	if moved, err := w.db.MoveReplay(t.Context(), r.SessionID, "n2", "n3"); err != nil || moved {
		t.Errorf("moved from another node: %v, %v", moved, err)
	}
	if moved, err := w.db.MoveReplay(t.Context(), r.SessionID, "n1", "n3"); err != nil || !moved {
		t.Errorf("moved: %v, %v", moved, err)
	}
	nodes, err := w.db.NodesOfReplays(t.Context(), []protocol.AnyID{r.SessionID, {9}})
	if err != nil || len(nodes) != 1 || nodes[r.SessionID] != "n3" {
		t.Errorf("nodes: %v, %v", nodes, err)
	}
	w.calls = nil
	if r, _, err := w.complete(w.stop(turn.Turn{Now: now}, protocol.None{})); err != nil || r.EgressID != "EG_lk" || !slices.Equal(w.calls, []string{"stop EG_lk"}) {
		t.Errorf("stop: %+v, %v, %v", r, err, w.calls)
	}
	if left, err := w.db.ActiveReplay(t.Context(), alice); err != nil || left != nil {
		t.Errorf("after the stop: %+v, %v", left, err)
	}
}

// The job that runs every minute lists all active recordings in pages.
func TestActiveRecordingsAreListed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, err := w.start(); err != nil {
		t.Fatal(err)
	}
	list, err := w.db.ActiveReplays(t.Context(), protocol.AnyID{}, 10)
	if err != nil || len(list) != 1 || list[0].User != alice {
		t.Fatalf("%+v, %v", list, err)
	}
	if more, err := w.db.ActiveReplays(t.Context(), list[0].ID, 10); err != nil || len(more) != 0 {
		t.Errorf("page after the last: %+v, %v", more, err)
	}
}

// rows returns the states of all recordings, the oldest first.
func (w *world) rows() (list []string) {
	w.t.Helper()
	rows, err := w.db.Pool().Query(w.t.Context(), `SELECT status || coalesce(': ' || error, '') FROM egress_session ORDER BY started_at, status`)
	if err != nil {
		w.t.Fatal(err)
	}
	defer rows.Close()
	for rows.Next() {
		var s string
		if err := rows.Scan(&s); err != nil {
			w.t.Fatal(err)
		}
		list = append(list, s)
	}
	return list
}

// wantState compares the calls since the last check, and the states of all recordings.
func (w *world) wantState(what string, calls, rows []string) {
	w.t.Helper()
	if got := w.rows(); !slices.Equal(w.calls, calls) || !slices.Equal(got, rows) {
		w.t.Errorf("%s: recorders %q, rows %q", what, w.calls, got)
	}
	w.calls = nil
}

func TestStartAndStop(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	first, err := w.start()
	if err != nil || first.Status != "active" || first.EgressID != "EG_"+first.SessionID.String() {
		t.Fatalf("start: %+v, %v", first, err)
	}
	w.wantState("start", []string{"start at n1"}, []string{"active"})
	second, err := w.start()
	if err != nil || second.SessionID == first.SessionID {
		t.Fatalf("start again: %+v, %v", second, err)
	}
	w.wantState("start again", []string{"stop", "start at n1"}, []string{"active", "stopped"})
	if _, err := w.actorOf(bob).start(); err == nil || err.Error() != protocol.ErrReplayFull.Error() {
		t.Errorf("more recordings than MaxPerCommunity: %v", err)
	}
	stopped, events, err := w.complete(w.stop(turn.Turn{Now: now}, protocol.None{}))
	if err != nil || events != "" || stopped.SessionID != second.SessionID || stopped.Status != "stopped" {
		t.Errorf("stop: %+v, %s, %v", stopped, events, err)
	}
	if _, _, err := w.complete(w.stop(turn.Turn{Now: now}, protocol.None{})); err == nil || err.Error() != protocol.ErrNoReplay.Error() {
		t.Errorf("stop without a recording: %v", err)
	}
}

func TestStartIsRefused(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.fails["start at n1"] = protocol.BadRequest(protocol.ReasonBadRequest, "no such codec")
	if _, err := w.start(); err == nil || !strings.Contains(err.Error(), "no such codec") {
		t.Errorf("a recorder that refuses: %v", err)
	}
	w.wantState("a recorder that refuses", []string{"start at n1", "stop"}, []string{"failed: bad_request: no such codec"})
	w.fails["start at n1"] = errors.New("secret")
	if _, err := w.start(); err == nil || err.Error() != protocol.ErrReplayStart.Error() {
		t.Errorf("a recorder that fails: %v", err)
	}
	w.calls, w.inCall = nil, nil
	if _, err := w.start(); !errors.Is(err, errNotInCall) || len(w.calls) != maxRechecks {
		t.Errorf("a user who is not in the call: %v, %q", err, w.calls)
	}
	w.mediaOutage = true
	if _, err := w.start(); err == nil || err.Error() != protocol.ErrReplayStart.Error() {
		t.Errorf("a user who may be in the call: %v", err)
	}
	if _, err := w.db.Pool().Exec(t.Context(), `UPDATE app_user SET storage_quota_bytes = 0`); err != nil {
		t.Fatal(err)
	}
	var full *protocol.Error
	if _, err := w.start(); !errors.As(err, &full) || full.Code != protocol.CodeFileTooLarge {
		t.Errorf("a user without storage: %v", err)
	}
}

func TestEndOfRecording(t *testing.T) {
	t.Parallel()
	other := protocol.AnyID{7}
	for name, c := range map[string]struct {
		msg     any   // a Session that is zero stands for the recording
		stopErr error // of Recorders.Stop
		events  string
		row     string
		want    error
	}{
		"user left":                           {msg: protocol.UserLeftCall{Channel: lounge}, events: "replayBufferStopped", row: "stopped"},
		"user left another call":              {msg: protocol.UserLeftCall{Channel: protocol.ChannelID{9, 2}}, row: "active"},
		"user left after the node failed":     {msg: protocol.UserLeftCall{Channel: lounge}, stopErr: protocol.ErrNoReplay, row: "active"},
		"maximum time":                        {msg: protocol.ExpireReplay{}, events: "replayBufferStopped", row: "stopped"},
		"recorder lost":                       {msg: protocol.ExpireReplay{Reason: "lost"}, events: "replayBufferFailed lost", row: "failed: lost"},
		"maximum time of another recording":   {msg: protocol.ExpireReplay{Recording: other, Reason: "lost"}, row: "active"},
		"cannot be stopped":                   {msg: protocol.ExpireReplay{}, stopErr: errors.New("away"), row: "active", want: errStop},
		"screen share ended":                  {msg: protocol.RecorderReport{}, events: "replayBufferStopped", row: "stopped"},
		"the recorder failed":                 {msg: protocol.RecorderReport{Error: "disk"}, events: "replayBufferFailed disk", row: "failed: disk"},
		"first segment":                       {msg: protocol.RecorderReport{HasFirstSegment: true}, events: "egressSegmentsReady", row: "active"},
		"first segment of an older recording": {msg: protocol.RecorderReport{Recording: other, HasFirstSegment: true}, row: "active"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			s, err := w.start()
			if err != nil {
				t.Fatal(err)
			}
			w.fails["stop"], w.fails["stop if it runs"] = c.stopErr, c.stopErr
			handle := func() (events string, err error) {
				at := turn.Turn{Now: now}
				switch m := c.msg.(type) {
				case protocol.UserLeftCall:
					_, events, err = w.complete(w.endAfterUserLeft(at, &m))
				case protocol.ExpireReplay:
					m.Recording = cmp.Or(m.Recording, s.SessionID)
					_, events, err = w.complete(w.expire(at, &m))
				case protocol.RecorderReport:
					m.Recording = cmp.Or(m.Recording, s.SessionID)
					_, events, err = w.complete(w.recorderReported(at, &m))
				}
				return events, err
			}
			if events, err := handle(); !errors.Is(err, c.want) || events != c.events {
				t.Errorf("events %q, %v", events, err)
			}
			if rows := w.rows(); !slices.Equal(rows, []string{c.row}) {
				t.Errorf("rows %q", rows)
			}
			if c.row == "active" {
				return
			}
			if events, err := handle(); err != nil || events != "" {
				t.Errorf("repeated message: events %q, %v", events, err)
			}
		})
	}
}
