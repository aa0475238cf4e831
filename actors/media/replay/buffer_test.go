package replay

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestTimesCountFromThePlaylist: the times of a range count from the start of the playlist that the
// viewer got last, even if segments have expired since.
func TestTimesCountFromThePlaylist(t *testing.T) {
	t.Parallel()
	s := newFakeSender()
	s.send(25*40+1, keyFrameEvery(25)) // 40 segments of a second
	b := newBuffer(t.TempDir(), 10*time.Second)
	next := 0
	record := func(seconds int) {
		t.Helper()
		for range seconds {
			if _, err := b.add(&s.segments[next]); err != nil {
				t.Fatal(err)
			}
			next++
		}
	}
	// clipStart returns where a clip starts in the recording that a viewer selects from the first
	// second on; -1: it has expired.
	clipStart := func() time.Duration {
		t.Helper()
		clip, err := b.Capture(Range{From: time.Second, To: 2 * time.Second})
		if errors.Is(err, fmp4.ErrRange) {
			return -1
		}
		if err != nil {
			t.Fatal(err)
		}
		defer clip.Close()
		return toDuration(clip.Start)
	}
	for _, step := range []struct {
		seconds int           // that are recorded
		show    func()        // to a viewer afterwards
		first   uint32        // segment that the Buffer then has
		start   time.Duration // wanted result of clipStart
	}{
		{15, func() {}, 6, 6 * time.Second}, // nobody has seen anything: times count from the first segment
		{0, func() { b.Info(true) }, 6, 6 * time.Second},
		{2, func() {}, 6, 6 * time.Second}, // segments that a viewer has seen are kept
		{0, func() { _, _ = b.Playlist("") }, 6, 6 * time.Second},
		{2, func() { b.Info(true) }, 6, 6 * time.Second}, // the viewer still has the playlist
		{2, func() {}, 7, 6 * time.Second},               // but only for half a window longer
		{2, func() {}, 9, -1},
		{10, func() {}, 24, -1}, // then the window is the usual one
		{0, func() { b.Info(true) }, 24, 24 * time.Second},
		{1, func() { _, _ = b.Playlist("") }, 24, 24 * time.Second},
	} {
		record(step.seconds)
		step.show()
		if got := clipStart(); b.segments[0].Number != step.first || got != step.start {
			t.Errorf("after %d s the first segment is %d, want %d, and a clip starts at %v, want %v", next, b.segments[0].Number, step.first, got, step.start)
		}
	}
	if list, err := b.Playlist("x/"); err != nil || !strings.Contains(list, "x/segment_00024.m4s\n") {
		t.Errorf("%v\n%s", err, list)
	}
}

// A recording announces an audio track only if the screen is shared with sound.
func TestAudioTrackIsAnnounced(t *testing.T) {
	t.Parallel()
	s := newFakeSender()
	s.send(26, keyFrameEvery(25))
	for _, opus := range []bool{false, true} {
		b := newBuffer(t.TempDir(), 10*time.Second)
		b.hasOpus = opus
		if _, err := b.add(&s.segments[0]); err != nil {
			t.Fatal(err)
		}
		init, err := readInit(filepath.Join(b.dir, initName(1)))
		if err != nil || (init.Channels > 0) != opus {
			t.Errorf("sound is shared: %v, channels: %d, %v", opus, init.Channels, err)
		}
	}
}

// TestFullDisk: users may read the error of a full disk, so it must not contain a path. No part of the segment remains.
func TestFullDisk(t *testing.T) {
	t.Parallel()
	if _, err := os.Stat("/dev/full"); err != nil {
		testenv.Missing(t, "/dev/full")
	}
	s := newFakeSender()
	s.send(25*3+1, keyFrameEvery(25))
	b := newBuffer(t.TempDir(), 10*time.Second)
	if err := os.Symlink("/dev/full", filepath.Join(b.dir, "segment_00001.m4s.part")); err != nil {
		t.Fatal(err)
	}
	if _, err := b.add(&s.segments[0]); !errors.Is(err, syscall.ENOSPC) || strings.Contains(err.Error(), "/") {
		t.Errorf("a full disk: %v", err)
	}
	if left, err := filepath.Glob(filepath.Join(b.dir, "segment*")); err != nil || len(left) > 0 || b.Info(false).Segments != 0 {
		t.Errorf("files remain: %v, %v", left, err)
	}
}

// TestDamagedInit: segments whose initialisation segment is damaged are left out. With another one they could not be
// decoded.
func TestDamagedInit(t *testing.T) {
	t.Parallel()
	s := newFakeSender()
	s.send(25*4+1, keyFrameEvery(25))
	b := newBuffer(t.TempDir(), 10*time.Second)
	for i := range s.segments {
		if i >= 2 {
			changed := *s.segments[i].params
			changed.PPS = [][]byte{{0x68, 0xce, 0x3c, 0x81}}
			s.segments[i].params = &changed
		}
		if _, err := b.add(&s.segments[i]); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(b.dir, initName(3)), []byte("garbage"), 0o600); err != nil {
		t.Fatal(err)
	}
	recovered, err := Recover(b.dir)
	if err != nil || recovered.Info(false).Segments != 2 {
		t.Errorf("recovered %+v, %v, want the two segments before the damage", recovered, err)
	}
}
