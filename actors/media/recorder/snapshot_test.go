package recorder

import (
	"bytes"
	"errors"
	"io"
	"log/slog"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/protocol"
)

// snapshotScene is a recording of ten seconds with a snapshot.
type snapshotScene struct {
	*Recorder
	recording, id protocol.AnyID
}

func newSnapshotScene(t *testing.T) snapshotScene {
	t.Helper()
	s := snapshotScene{New(Config{Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler)}), protocol.AnyID{1}, protocol.AnyID{2}}
	s.recovered[s.recording] = writeRecording(t, s.directory(s.recording))
	s.take(t, s.id)
	t.Cleanup(func() { s.deleteDirectory(s.recording) })
	return s
}

func (s snapshotScene) take(t *testing.T, id protocol.AnyID) {
	t.Helper()
	got, err := s.takeSnapshot(&protocol.TakeSnapshot{ID: id, Recording: s.recording})
	if taken, ok := got.(*protocol.Snapshot); err != nil || !ok || taken.ID != id || taken.Seconds != 10 {
		t.Fatalf("got %+v, %v, want a snapshot of 10 s", got, err)
	}
}

func (s snapshotScene) read() error {
	_, err := s.readSnapshot(&protocol.ReadSnapshot{ID: s.id, Recording: s.recording})
	return err
}

func contentOf(clip *fmp4.Clip) ([]byte, error) {
	return io.ReadAll(io.NewSectionReader(clip, 0, clip.Size))
}

func TestClipsOfSnapshot(t *testing.T) {
	t.Parallel()
	const second = time.Second
	s := newSnapshotScene(t)
	cut := func(part protocol.ReplayRange) []byte {
		t.Helper()
		clip, err := s.newClip(s.recording, part)
		if err != nil {
			t.Fatalf("%+v: %v", part, err)
		}
		defer clip.Close()
		content, err := contentOf(clip)
		if err != nil {
			t.Fatalf("%+v: %v", part, err)
		}
		return content
	}
	parts := []protocol.ReplayRange{
		{From: 2 * second, To: 5 * second}, {From: 8 * second, To: time.Hour}, {Last: second}, {Last: time.Minute},
	}
	var want [][]byte
	for _, part := range parts {
		want = append(want, cut(part))
	}
	if err := os.RemoveAll(s.directory(s.recording)); err != nil { // as if all segments had expired
		t.Fatal(err)
	}
	for i, part := range parts {
		if part.Snapshot = &s.id; !bytes.Equal(cut(part), want[i]) {
			t.Errorf("%+v differs from the same part of the recording", part)
		}
	}
	_, err := s.newClip(s.recording, protocol.ReplayRange{From: 10 * second, To: 11 * second, Snapshot: &s.id})
	if !errors.Is(err, protocol.ErrReplayRange) {
		t.Errorf("a range after the end: %v", err)
	}
}

func TestEndsOfSnapshot(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*testing.T, snapshotScene){
		"replaced": func(t *testing.T, s snapshotScene) { s.take(t, protocol.AnyID{3}) },
		"expired":  func(*testing.T, snapshotScene) { synctest.Sleep(time.Second) },
		"recording stopped": func(t *testing.T, s snapshotScene) {
			if err := s.stop(&protocol.StopRecording{Recording: s.recording}); err != nil {
				t.Fatal(err)
			}
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newSnapshotScene(t)
			synctest.Sleep(protocol.SnapshotLifetime - time.Second)
			s.take(t, s.id) // a retry changes nothing
			clip, err := s.newClip(s.recording, protocol.ReplayRange{Last: time.Minute, Snapshot: &s.id})
			if err := errors.Join(err, s.read()); err != nil {
				t.Fatalf("before it is %s: %v", name, err)
			}
			end(t, s)
			if err := s.read(); !errors.Is(err, protocol.ErrNoSnapshot) {
				t.Errorf("%s: reading it gives %v", name, err)
			}
			if _, err := contentOf(clip); err != nil {
				t.Errorf("%s: a clip that is being stored fails: %v", name, err)
			}
			clip.Close()
			if _, err := contentOf(clip); !errors.Is(err, os.ErrClosed) {
				t.Errorf("%s: the segments are still open: %v", name, err)
			}
		})
	}
}
