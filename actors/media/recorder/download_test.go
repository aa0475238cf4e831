package recorder

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay"
	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/protocol"
)

// writeRecording writes a recording of ten segments, each of one second.
func writeRecording(t *testing.T, dir string) *replay.Buffer {
	t.Helper()
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	sps := []byte{0x67, 0x42, 0xc0, 0x1f, 0xda, 0x01, 0x40, 0x16, 0xe9, 0xb8, 0x08, 0x08, 0x0a, 0x00}
	pps := []byte{0x68, 0xce, 0x3c, 0x80}
	video, err := fmp4.NewParameters([][]byte{sps}, [][]byte{pps})
	if err != nil {
		t.Fatal(err)
	}
	init := fmp4.Init{Video: video, Channels: 2}
	if err := os.WriteFile(filepath.Join(dir, "init-1.mp4"), init.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	for n := uint32(1); n <= 10; n++ {
		segment := replay.Segment{Number: n}
		f, err := os.Create(filepath.Join(dir, segment.Name()))
		if err != nil {
			t.Fatal(err)
		}
		run := fmp4.TrackRun{Start: uint64(n-1) * fmp4.VideoRate, Samples: []fmp4.Sample{{Data: []byte{0, 0, 0, 1, 0x65}, Duration: fmp4.VideoRate, IsKey: true}}}
		_, err = fmp4.WriteSegment(f, n, run, fmp4.TrackRun{})
		if err := errors.Join(err, f.Close()); err != nil {
			t.Fatal(err)
		}
	}
	b, err := replay.Recover(dir)
	if err != nil || b.Info(false).Segments != 10 {
		t.Fatalf("%+v, %v", b.Info(false), err)
	}
	return b
}

// TestDownloads: a download ends when it is closed, after a minute without a read, and after half an hour, and not
// before. It continues when the recording is deleted.
func TestDownloads(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	recordingID := protocol.AnyID{1}
	r := New(Config{Dir: dir, Log: slog.New(slog.DiscardHandler)})
	r.recovered[recordingID] = writeRecording(t, r.directory(recordingID))
	request := func(n byte) *protocol.OpenReplay {
		return &protocol.OpenReplay{ID: protocol.AnyID{2, n}, Recording: recordingID, User: protocol.UserID{n}, Range: protocol.ReplayRange{Last: time.Minute}}
	}
	synctest.Test(t, func(t *testing.T) {
		open := func(n byte) (id protocol.AnyID, size int64) {
			t.Helper()
			got, err := r.openDownload(request(n))
			opened, ok := got.(*protocol.OpenedReplay)
			if err != nil || !ok || opened.Size == 0 {
				t.Fatalf("open: %+v, %v", got, err)
			}
			return request(n).ID, opened.Size
		}
		read := func(id protocol.AnyID) int {
			got, err := r.readDownload(&protocol.ReadReplay{ID: id})
			if part, ok := got.(*protocol.ReplayPart); err == nil && ok {
				return len(part.Data)
			}
			return 0
		}
		checkClosed := func(when string, id protocol.AnyID) {
			t.Helper()
			if len(r.downloads) > 0 || read(id) > 0 {
				t.Errorf("%s: the download is open", when)
			}
		}

		closed, _ := open(1)
		if read(closed) == 0 {
			t.Error("a new download can't be read")
		}
		r.closeDownload(closed)
		checkClosed("after the end", closed)

		idle, _ := open(1)
		for range 3 { // each read starts a new minute
			time.Sleep(idleDownloadTimeout - time.Second)
			if read(idle) == 0 {
				t.Fatal("a download was closed although it is read")
			}
		}
		time.Sleep(idleDownloadTimeout + time.Second)
		synctest.Wait()
		checkClosed("after a minute", idle)

		long, _ := open(1)
		for range int(maxDownloadTime / (idleDownloadTimeout / 2)) {
			if read(long) == 0 {
				t.Fatal("a download was closed before half an hour")
			}
			time.Sleep(idleDownloadTimeout / 2)
		}
		time.Sleep(time.Second)
		if read(long) > 0 {
			t.Error("a download can be read after half an hour")
		}
		time.Sleep(idleDownloadTimeout)
		synctest.Wait()
		checkClosed("after half an hour", long)

		for n := byte(1); n <= maxCuts; n++ {
			open(n)
		}
		open(1) // a repeated request
		another := request(1)
		another.ID = protocol.AnyID{3}
		if _, err := r.openDownload(another); !errors.Is(err, protocol.ErrReplayCutting) {
			t.Errorf("a second download of a user: %v", err)
		}
		if _, err := r.openDownload(request(99)); !errors.Is(err, protocol.ErrReplayCutsFull) {
			t.Errorf("one download too many: %v", err)
		}
		r.deleteDirectory(recordingID)
		for n := byte(1); n <= maxCuts; n++ {
			id, size := open(n)
			if int64(read(id)) != size {
				t.Errorf("download %d can't be read after the recording was deleted", n)
			}
			r.closeDownload(id)
		}
	})
}
