package servertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const snapshotPath = "/api/livekit/replay/preview/snapshot"

// TestSnapshot previews a recording and cuts clips from the preview, like a client of Semaphore Chat, through both nodes.
func TestSnapshot(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	database := pgtest.URL(t)
	s := newStudio(t, startCluster(t, database, 2, "--livekit-url", "", "--voice", "on",
		"--replay-segment-length", "1s", "--files", t.TempDir()), screenVideo())
	s.start(t)
	s.awaitRecorded(t, 3)
	var snapshot protocol.Snapshot
	err := s.sharer.api.Call(within(t), "POST", snapshotPath, nil, &snapshot)
	if err != nil || snapshot.Seconds < 3 || snapshot.Began == 0 {
		t.Fatalf("got %+v, %v, want a snapshot of at least 3 s", snapshot, err)
	}
	s.awaitRecorded(t, snapshot.Seconds+1)
	preview := s.playSnapshot(t, snapshot)
	s.checkSnapshotDownloads(t, snapshot, preview)
	s.checkBackgroundCaptures(t, database, snapshot, preview)

	_, bob := s.member(t, "bob", s.nodes[0])
	s.expectNoSnapshot(t, "of another user", bob, snapshot)
	if err := s.sharer.api.Call(within(t), "POST", snapshotPath, nil, nil); err != nil {
		t.Fatal(err)
	}
	s.expectNoSnapshot(t, "that was replaced", s.token, snapshot)
	expectCleanLogs(t, s.nodes...)
}

// playSnapshot returns the checksums of a snapshot's frames.
func (s *studio) playSnapshot(t *testing.T, snapshot protocol.Snapshot) []string {
	t.Helper()
	url := snapshotPath + "/" + snapshot.ID.String()
	_, whole := fetchAsPlayer(t, s.nodes[0], s.token, url, "")
	path := mediatest.Write(t, "snapshot.mp4", whole)
	if seconds := mediaSeconds(t, path); seconds < snapshot.Seconds-0.01 || seconds > snapshot.Seconds+0.01 {
		t.Errorf("the snapshot plays for %f s, want %f", seconds, snapshot.Seconds)
	}
	for _, n := range s.nodes {
		res, part := fetchAsPlayer(t, n, s.token, url, "bytes=100-999999999")
		wantRange := fmt.Sprintf("bytes 100-%d/%d", len(whole)-1, len(whole))
		if res.StatusCode != http.StatusPartialContent || res.Header.Get("Content-Range") != wantRange || !bytes.Equal(part, whole[100:]) {
			t.Errorf("a range: got %d %v, want %s", res.StatusCode, res.Header, wantRange)
		}
	}
	return mediatest.FrameHashes(t, path)
}

func (s *studio) checkSnapshotDownloads(t *testing.T, snapshot protocol.Snapshot, preview []string) {
	t.Helper()
	url := "/api/livekit/replay/stream?snapshotId=" + snapshot.ID.String()
	for query, want := range map[string][]string{
		"&startSeconds=1&endSeconds=2":    preview[mediatest.FrameRate : 2*mediatest.FrameRate],
		"&startSeconds=0&endSeconds=9999": preview, // without what was recorded since
	} {
		_, body := fetchAsPlayer(t, s.nodes[0], s.token, url+query, "")
		if got := mediatest.FrameHashes(t, mediatest.Write(t, "download.mp4", body)); !slices.Equal(got, want) {
			t.Errorf("%s: got %d frames, want %d of the preview", query, len(got), len(want))
		}
		await(t, "the download is closed", func() bool {
			res, _ := fetchAsPlayer(t, s.nodes[0], s.token, url+"&startSeconds=9998&endSeconds=9999", "")
			return res.StatusCode == http.StatusBadRequest
		})
	}
	for _, query := range []string{"1", "2&endSeconds=1", "-1&endSeconds=1", "NaN&endSeconds=1", "0&endSeconds=NaN"} {
		if res, body := fetchAsPlayer(t, s.nodes[0], s.token, url+"&startSeconds="+query, ""); res.StatusCode != http.StatusBadRequest {
			t.Errorf("startSeconds=%s: got %d %.200s, want 400", query, res.StatusCode, body)
		}
	}
}

// listenAsSemaphore connects the sharer as a current client of Semaphore Chat. awaitResult decodes the next event about a clip.
func (s *studio) listenAsSemaphore(t *testing.T) (awaitResult func(name string, payload any)) {
	t.Helper()
	results := make(chan receivedEvent, 8)
	onEvent := func(name string, payload json.RawMessage) {
		if strings.HasPrefix(name, "replayClip") {
			results <- receivedEvent{name, slices.Clone(payload)}
		}
	}
	socket, err := load.Dial(within(t), s.nodes[0].addr, load.Options{Token: s.token, Protocol: 2, OnEvent: onEvent})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(socket.Close)
	return func(name string, payload any) {
		t.Helper()
		select {
		case got := <-results:
			if err := json.Unmarshal(got.payload, payload); err != nil || got.name != name {
				t.Fatalf("got %s %s, %v, want %s", got.name, got.payload, err, name)
			}
		case <-within(t).Done():
			t.Fatalf("no %s", name)
		}
	}
}

func (s *studio) checkBackgroundCaptures(t *testing.T, database string, snapshot protocol.Snapshot, preview []string) {
	t.Helper()
	awaitResult := s.listenAsSemaphore(t)
	capture := func() (job protocol.CaptureJob) {
		t.Helper()
		body := map[string]any{
			"destination": "channel", "targetChannelId": s.owner.General, "name": " 1/2 final ",
			"snapshotId": snapshot.ID, "startSeconds": 1, "endSeconds": 3,
		}
		if err := s.sharer.api.Call(within(t), "POST", "/api/livekit/replay/capture-async", body, &job); err != nil {
			t.Fatal(err)
		}
		return job
	}
	job := capture()
	var ready protocol.ClipReady
	awaitResult("replayClipReady", &ready)
	if ready.JobID != job.JobID || ready.Seconds != 2 || ready.Requested != 2 || ready.MessageID == nil {
		t.Fatalf("got %+v, want a posted clip of 2 s for %+v", ready, job)
	}
	path := s.downloadClip(t, s.nodes[1], protocol.CapturedReplay{URL: ready.URL, Size: ready.Size})
	if !slices.Equal(mediatest.FrameHashes(t, path), preview[mediatest.FrameRate:3*mediatest.FrameRate]) {
		t.Error("the clip has other frames than the preview")
	}
	s.checkClipName(t, ready.ClipID)

	s.setQuota(t, database, "storage_used_bytes + 10")
	job = capture()
	var failed protocol.ClipFailed
	awaitResult("replayClipFailed", &failed)
	if failed.JobID != job.JobID || failed.ClipID != nil || !strings.Contains(failed.Error, "storage quota") {
		t.Errorf("beyond the quota: got %+v for %+v", failed, job)
	}
}

func (s *studio) checkClipName(t *testing.T, id protocol.AnyID) {
	t.Helper()
	for _, step := range []struct {
		change map[string]any
		want   string
	}{
		{map[string]any{"isPublic": true}, "1/2 final"},
		{map[string]any{"name": "Goal"}, "Goal"},
		{map[string]any{"name": ""}, "none"},
	} {
		var clip protocol.Clip
		err := s.sharer.api.Call(within(t), "PUT", "/api/livekit/clips/"+id.String(), step.change, &clip)
		if name := protocol.ValueOr(clip.Name, "none"); err != nil || name != step.want || clip.Filename != "1-2 final.mp4" {
			t.Errorf("after %v: got %q in the file %q, %v, want %q", step.change, name, clip.Filename, err, step.want)
		}
	}
}

func (s *studio) expectNoSnapshot(t *testing.T, what, token string, snapshot protocol.Snapshot) {
	t.Helper()
	id := snapshot.ID.String()
	for _, path := range []string{snapshotPath + "/" + id, "/api/livekit/replay/stream?durationMinutes=1&snapshotId=" + id} {
		if res, _ := fetchAsPlayer(t, s.nodes[1], token, path, ""); res.StatusCode != http.StatusNotFound {
			t.Errorf("a snapshot %s: %s gives %d, want 404", what, path, res.StatusCode)
		}
	}
	for _, path := range []string{"/api/livekit/replay/capture", "/api/livekit/replay/capture-async"} {
		body := map[string]any{"destination": "library", "snapshotId": id}
		if err := s.nodes[0].api().WithToken(token).Call(within(t), "POST", path, body, nil); !failedWith(err, 404, "") {
			t.Errorf("a snapshot %s: %s gives %v, want 404", what, path, err)
		}
	}
}
