package servertest

import (
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/webrtc/v4"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/cmd/load"
)

// failedWith reports whether a request failed with that status and a body that contains text.
func failedWith(err error, status int, text string) bool {
	var e *load.StatusError
	return errors.As(err, &e) && e.Status == status && strings.Contains(e.Body, text)
}

// fetchAsPlayer fetches a path as a video player does: with the cookie only. byteRange may be empty.
func fetchAsPlayer(t *testing.T, n *node, token, path, byteRange string) (*http.Response, []byte) {
	t.Helper()
	req, err := http.NewRequestWithContext(within(t), http.MethodGet, n.url()+path, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	req.AddCookie(&http.Cookie{Name: "access_token", Value: token})
	if byteRange != "" {
		req.Header.Set("Range", byteRange)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res, body
}

// playReplay fetches the playlist of a recording and all its segments from a node, and decodes them. It
// returns the number of segments.
func playReplay(t *testing.T, n *node, token string) int {
	t.Helper()
	const prefix = "/api/livekit/replay/preview/segment/"
	res, list := fetchAsPlayer(t, n, token, "/api/livekit/replay/preview/playlist.m3u8", "")
	if res.StatusCode != http.StatusOK || res.Header.Get("Content-Type") != "application/vnd.apple.mpegurl" ||
		res.Header.Get("Cache-Control") != "private, no-cache" {
		t.Fatalf("playlist: got %d %v, want 200 with the type of playlists, not cached\n%s", res.StatusCode, res.Header, list)
	}
	dir := t.TempDir()
	segments := 0
	for line := range strings.Lines(string(list)) {
		_, name, found := strings.Cut(strings.TrimSuffix(strings.TrimSpace(line), `"`), prefix)
		if !found {
			continue
		}
		res, body := fetchAsPlayer(t, n, token, prefix+name, "")
		if res.StatusCode != http.StatusOK || res.Header.Get("Content-Type") != "video/mp4" || res.Header.Get("Cache-Control") != "private, no-store" {
			t.Fatalf("%s: got %d %v, want 200 with video/mp4, not stored", name, res.StatusCode, res.Header)
		}
		partial, excerpt := fetchAsPlayer(t, n, token, prefix+name, "bytes=4-7")
		if partial.StatusCode != http.StatusPartialContent || string(excerpt) != string(body[4:8]) {
			t.Errorf("bytes 4-7 of %s: got %d %q, want 206 %q", name, partial.StatusCode, excerpt, body[4:8])
		}
		if err := os.WriteFile(filepath.Join(dir, name), body, 0o600); err != nil {
			t.Fatal(err)
		}
		if strings.HasPrefix(name, "segment_") {
			segments++
		}
	}
	path := filepath.Join(dir, "list.m3u8")
	if err := os.WriteFile(path, []byte(strings.ReplaceAll(string(list), prefix, "")), 0o600); err != nil {
		t.Fatal(err)
	}
	mediatest.Decode(t, path, "-allowed_extensions", "ALL")
	return segments
}

// loopingFile starts again at its end, because a recording gets no segments without new frames.
type loopingFile struct{ *os.File }

func (f loopingFile) Read(p []byte) (int, error) {
	n, err := f.File.Read(p)
	if err != io.EOF {
		return n, err
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return 0, err
	}
	return f.File.Read(p)
}

// newVideoTrack plays a video file. H.264 files repeat, others end.
func newVideoTrack(path string) (*lksdk.LocalTrack, error) {
	rate := lksdk.ReaderTrackWithFrameDuration(time.Second / mediatest.FrameRate)
	if filepath.Ext(path) != ".h264" {
		return lksdk.NewLocalFileTrack(path, rate)
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return lksdk.NewLocalReaderTrack(loopingFile{file}, webrtc.MimeTypeH264, rate)
}

// These return the paths of the files that tests share as a screen and its sound. The first call generates the file.
var (
	screenVideo = sync.OnceValue(func() string { return mediatest.Video(&wholeSuite, 60, 320, 180) })
	screenSound = sync.OnceValue(func() string { return mediatest.Audio(&wholeSuite, 120) })
)

// shareScreen publishes a video file as a shared screen with sound. It returns when the tracks are being sent, because
// the server waits only a few seconds for the tracks of a recording.
func shareScreen(t *testing.T, r *lksdk.Room, video string) (screen, sound *lksdk.LocalTrackPublication) {
	t.Helper()
	publish := func(track *lksdk.LocalTrack, err error, source livekit.TrackSource) *lksdk.LocalTrackPublication {
		if err != nil {
			t.Fatal(err)
		}
		pub, err := r.LocalParticipant.PublishTrack(track, &lksdk.TrackPublicationOptions{Source: source, VideoWidth: 320, VideoHeight: 180})
		if err != nil {
			t.Fatal(err)
		}
		return pub
	}
	videoTrack, err := newVideoTrack(video)
	screen = publish(videoTrack, err, livekit.TrackSource_SCREEN_SHARE)
	audioTrack, err := lksdk.NewLocalFileTrack(screenSound())
	sound = publish(audioTrack, err, livekit.TrackSource_SCREEN_SHARE_AUDIO)
	await(t, "the screen share is connected", func() bool {
		return videoTrack.IsBound() && audioTrack.IsBound() &&
			r.LocalParticipant.GetPublisherPeerConnection().ConnectionState() == webrtc.PeerConnectionStateConnected
	})
	return screen, sound
}
