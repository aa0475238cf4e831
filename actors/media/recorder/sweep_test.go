package recorder

import (
	"errors"
	"log/slog"
	"os"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// stoppable is a backend that only counts how often it is stopped.
type stoppable struct{ stops int }

func (s *stoppable) Stop() error   { s.stops++; return nil }
func (s *stoppable) Release() bool { return true }

// A node stops LiveKit Egress for an ended recording even if another node has already deleted its directory.
func TestSweepStopsRecordingWithoutDirectory(t *testing.T) {
	t.Parallel()
	r := New(Config{DB: pgtest.New(t), Egress: &Egress{Dir: t.TempDir()}, Log: slog.New(slog.DiscardHandler)})
	egress := &stoppable{}
	withoutRow := &recording{started: make(chan struct{}), backend: egress}
	close(withoutRow.started)
	r.running[protocol.AnyID{1}] = withoutRow
	if err := r.sweep(); err != nil || egress.stops != 1 || len(r.running) != 0 {
		t.Errorf("stopped %d times, %d recordings run, error %v", egress.stops, len(r.running), err)
	}
}

func TestSweepSparesRecordingOfAnotherDatabase(t *testing.T) {
	t.Parallel()
	r := New(Config{DB: pgtest.New(t), Egress: &Egress{Dir: t.TempDir()}, Log: slog.New(slog.DiscardHandler)})
	running, abandoned, yesterday := protocol.AnyID{1}, r.directory(protocol.AnyID{2}), time.Now().AddDate(0, 0, -1)
	err := errors.Join(os.Mkdir(r.directory(running), 0o700), os.Mkdir(abandoned, 0o700), os.Chtimes(abandoned, yesterday, yesterday))
	if err := errors.Join(err, r.sweep()); err != nil {
		t.Fatal(err)
	}
	if left, err := r.recordingsOnDisk(); err != nil || len(left) != 1 || left[0] != running {
		t.Errorf("%v are left, %v", left, err)
	}
}
