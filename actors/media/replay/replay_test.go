package replay_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/livekit/protocol/livekit"
	protologger "github.com/livekit/protocol/logger"
	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/actors/media/replay"
	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

const (
	key    = "rookery"
	secret = "a-secret-of-more-than-thirty-two-characters"
	room   = "room"
)

// TestMain runs the tests. In processes that tests start, it runs as a recorder that a test kills.
func TestMain(m *testing.M) {
	lksdk.SetLogger(protologger.GetDiscardLogger())
	if os.Getenv("ROOKERY_REPLAY_TEST") == "recorder" {
		_, err := replay.Start(context.Background(), replay.Config{
			URL: os.Args[1], Key: key, Secret: secret, Dir: os.Args[2], SegmentLength: time.Second,
		}, replay.Source{Room: room, Identity: "ada", Video: os.Args[3], Audio: os.Args[4]}, func(e replay.Event) { fmt.Println(e.Kind) })
		if err != nil {
			fmt.Println(err)
			os.Exit(1)
		}
		select {}
	}
	m.Run()
	if err := testenv.CheckWatched(); err != nil {
		log.Fatal(err)
	}
}

// within returns a context that ends a test that hangs.
func within(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

// startServer starts a media server by a command, and returns the URL of its API.
func startServer(t *testing.T, command ...string) string {
	t.Helper()
	s, err := sfu.Start(sfu.Config{Key: key, Secret: secret, Command: command, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Stop)
	url, err := s.AwaitReady(within(t))
	if err != nil {
		t.Fatal(err)
	}
	return url
}

// sharer is a participant who shares a screen.
type sharer struct {
	room  *lksdk.Room
	video *lksdk.LocalTrackPublication
	audio *lksdk.LocalTrackPublication
	seen  chan string // identities of participants who have joined
}

// shareScreen joins the room and publishes files as tracks. Source is that of the video.
func shareScreen(t *testing.T, url, identity, video, audio string, source livekit.TrackSource) *sharer {
	t.Helper()
	s := &sharer{seen: make(chan string, 16)}
	cb := lksdk.NewRoomCallback()
	cb.OnParticipantConnected = func(p *lksdk.RemoteParticipant) { s.seen <- p.Identity() }
	var err error
	s.room, err = lksdk.ConnectToRoom(url, lksdk.ConnectInfo{APIKey: key, APISecret: secret, RoomName: room, ParticipantIdentity: identity}, cb)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.room.Disconnect)
	publish := func(path string, source livekit.TrackSource, opts ...lksdk.ReaderSampleProviderOption) *lksdk.LocalTrackPublication {
		track, err := lksdk.NewLocalFileTrack(path, opts...)
		if err != nil {
			t.Fatal(err)
		}
		pub, err := s.room.LocalParticipant.PublishTrack(track, &lksdk.TrackPublicationOptions{Source: source})
		if err != nil {
			t.Fatal(err)
		}
		return pub
	}
	s.video = publish(video, source, lksdk.ReaderTrackWithFrameDuration(time.Second/mediatest.FrameRate))
	if audio != "" {
		s.audio = publish(audio, livekit.TrackSource_SCREEN_SHARE_AUDIO)
	}
	return s
}

// recording is a Participant with its events.
type recording struct {
	*replay.Participant
	dir    string
	events chan replay.Event
}

// record starts to record the screen that ada shares.
func record(t *testing.T, url string, ada *sharer, cfg replay.Config) *recording {
	t.Helper()
	r := &recording{dir: filepath.Join(t.TempDir(), "session"), events: make(chan replay.Event, 100)}
	cfg.URL, cfg.Key, cfg.Secret, cfg.Dir = url, key, secret, r.dir
	src := replay.Source{Room: room, Identity: "ada", Video: ada.video.SID()}
	if ada.audio != nil {
		src.Audio = ada.audio.SID()
	}
	var err error
	if r.Participant, err = replay.Start(within(t), cfg, src, func(e replay.Event) { r.events <- e }); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Release() })
	return r
}

// next waits for an event of a kind and skips others.
func (r *recording) next(t *testing.T, kind replay.Kind) replay.Event {
	t.Helper()
	for {
		select {
		case e := <-r.events:
			if e.Kind == kind {
				return e
			}
			if e.Kind == replay.Failed {
				t.Fatalf("the recording failed: %v", e.Err)
			}
			if e.Kind == replay.Stopped {
				t.Fatal("the recording stopped")
			}
		case <-within(t).Done():
			t.Fatalf("no event %d", kind)
		}
	}
}

// playlist writes the playlist to a file next to the segments.
func (r *recording) playlist(t *testing.T) (path, text string) {
	t.Helper()
	text, err := r.Playlist("")
	if err != nil {
		t.Fatal(err)
	}
	path = filepath.Join(r.dir, "list.m3u8")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path, text
}

// capture writes a clip to a file.
func capture(t *testing.T, b *replay.Buffer, r replay.Range) (*fmp4.Clip, string) {
	t.Helper()
	c, err := b.Capture(r)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	var out bytes.Buffer
	if n, err := io.Copy(&out, io.NewSectionReader(c, 0, c.Size)); err != nil || n != c.Size {
		t.Fatalf("read %d bytes of %d: %v", n, c.Size, err)
	}
	return c, mediatest.Write(t, "clip.mp4", out.Bytes())
}

// TestRecording records a screen. The playlist and clips must show exactly the frames that were shared, and the
// participant must not notice the recorder.
func TestRecording(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	video, audio := mediatest.Video(t, 20, 640, 360), mediatest.Audio(t, 20) // some seconds pass before the recorder has joined
	url := startServer(t, testenv.MediaServer(t))
	ada := shareScreen(t, url, "ada", video, audio, livekit.TrackSource_SCREEN_SHARE)
	r := record(t, url, ada, replay.Config{SegmentLength: 2 * time.Second, Window: 6 * time.Second})
	if _, err := r.Playlist(""); !errors.Is(err, replay.ErrEmpty) {
		t.Errorf("a playlist of nothing: %v", err)
	}
	if _, err := r.Capture(replay.Range{Last: time.Second}); !errors.Is(err, replay.ErrEmpty) {
		t.Errorf("a clip of nothing: %v", err)
	}
	ready := r.next(t, replay.SegmentAdded)
	if ready.Segment.Number != 1 || ready.Segment.Length() <= 0 {
		t.Errorf("first segment: %+v", ready.Segment)
	}
	for r.next(t, replay.SegmentAdded).Segment.Number < 5 {
	}
	if err := r.Stop(); err != nil {
		t.Fatal(err)
	}
	info := r.Info(false)
	if info.Duration < 6*time.Second || info.Began.IsZero() || info.Ended.Before(info.Began) {
		t.Errorf("info: %+v", info)
	}
	if _, err := os.Stat(filepath.Join(r.dir, "segment_00001.m4s")); !os.IsNotExist(err) {
		t.Errorf("the first segment was not deleted: %v", err)
	}
	path, text := r.playlist(t)
	for _, want := range []string{"#EXT-X-VERSION:7", "#EXT-X-MAP:URI=\"init-1.mp4\"", "#EXT-X-MEDIA-SEQUENCE:", "#EXTINF:2.00000,", "#EXT-X-ENDLIST"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %s in\n%s", want, text)
		}
	}
	shown := mediatest.FrameHashes(t, path, "-allowed_extensions", "ALL")
	source := mediatest.FrameHashes(t, video)
	first := slices.Index(source, shown[0])
	if first < 0 || !slices.Equal(source[first:first+len(shown)], shown) {
		t.Errorf("the segments show %d frames from %d on, not as they were shared", len(shown), first)
	}
	_, path = capture(t, r.Buffer, replay.Range{Last: 4 * time.Second})
	probed := mediatest.Probe(t, path)
	if probed.Format.Duration != "4.000000" || len(probed.Streams) != 2 || probed.Streams[1].Duration < "3.8" {
		t.Errorf("the last 4 s: %+v", probed)
	}
	mediatest.Decode(t, path)
	if got := mediatest.FrameHashes(t, path); !slices.Equal(got, shown[len(shown)-4*mediatest.FrameRate:]) {
		t.Errorf("the last 4 s show %d frames", len(got))
	}
	from, to := 33*time.Second/mediatest.FrameRate, 98*time.Second/mediatest.FrameRate
	_, path = capture(t, r.Buffer, replay.Range{From: from, To: to})
	if got := mediatest.FrameHashes(t, path); !slices.Equal(got, shown[33:98]) {
		t.Errorf("a range shows %d frames", len(got))
	}
	for name, want := range map[string]error{"init-1.mp4": nil, "segment_00001.m4s": fs.ErrNotExist, "index.json": fs.ErrNotExist, "../x": fs.ErrNotExist, "init-1.mp4\n": fs.ErrNotExist} {
		file, err := r.Open(name)
		if !errors.Is(err, want) {
			t.Errorf("%q: %v", name, err)
		}
		if err == nil {
			_ = file.Close()
		}
	}
	rooms := lksdk.NewRoomServiceClient(url, key, secret)
	ctx := within(t)
	pgtest.Eventually(t, "the recorder has left the room", func() bool {
		list, err := rooms.ListParticipants(ctx, &livekit.ListParticipantsRequest{Room: room})
		if err != nil {
			t.Fatal(err)
		}
		return len(list.Participants) == 1
	})
	select {
	case who := <-ada.seen:
		t.Errorf("the participant sees the recorder %s", who)
	default:
	}
	r.next(t, replay.Stopped)
}

// concatenate writes the contents of files to one file and returns its path.
func concatenate(t *testing.T, paths ...string) string {
	t.Helper()
	var all []byte
	for _, p := range paths {
		b, err := os.ReadFile(p)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, b...)
	}
	return mediatest.Write(t, "joined.h264", all)
}

// TestPauseAndResize: the shared window is resized, and the share is muted and unmuted.
func TestPauseAndResize(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	video := concatenate(t, mediatest.Video(t, 5, 320, 180), mediatest.Video(t, 20, 640, 360))
	url := startServer(t, testenv.MediaServer(t))
	ada := shareScreen(t, url, "ada", video, mediatest.Audio(t, 25), livekit.TrackSource_SCREEN_SHARE)
	r := record(t, url, ada, replay.Config{SegmentLength: time.Second})
	for {
		s := r.next(t, replay.SegmentAdded).Segment
		if s.Init > 1 {
			break
		}
	}
	muted := make(chan struct{}, 1)
	cb := lksdk.NewRoomCallback()
	cb.OnTrackMuted = func(lksdk.TrackPublication, lksdk.Participant) { muted <- struct{}{} }
	watcher, err := lksdk.ConnectToRoom(url, lksdk.ConnectInfo{APIKey: key, APISecret: secret, RoomName: room, ParticipantIdentity: "watcher"}, cb)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(watcher.Disconnect)
	ada.video.SetMuted(true)
	select {
	case <-muted:
	case <-within(t).Done():
		t.Fatal("participants do not get to know that the share is muted")
	}
	ada.video.SetMuted(false)
	for !r.next(t, replay.SegmentAdded).Segment.Discontinuous {
	}
	r.next(t, replay.SegmentAdded)
	ada.room.Disconnect()
	r.next(t, replay.Stopped)
	_, text := r.playlist(t)
	if strings.Count(text, "#EXT-X-DISCONTINUITY\n") < 2 || strings.Count(text, "#EXT-X-MAP") != 2 {
		t.Errorf("playlist:\n%s", text)
	}
	var segments []replay.Segment
	index, err := os.ReadFile(filepath.Join(r.dir, "index.json"))
	if err := errors.Join(err, json.Unmarshal(index, &segments)); err != nil || len(segments) < 3 {
		t.Fatalf("%d segments: %v", len(segments), err)
	}
	for i, s := range segments {
		if i > 0 && s.Start != segments[i-1].Start+segments[i-1].Duration {
			t.Errorf("segment %d starts at %d", s.Number, s.Start)
		}
	}
	c, path := capture(t, r.Buffer, replay.Range{Last: time.Hour})
	mediatest.Decode(t, path)
	if info := r.Info(false); c.Duration != info.Duration {
		t.Errorf("a clip of %v, of %v", c.Duration, info.Duration)
	}
}

// TestRefusals: Start returns an error for tracks that it must not record, or cannot.
func TestRefusals(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	video := mediatest.Video(t, 20, 320, 180)
	vp8 := filepath.Join(t.TempDir(), "x.ivf")
	mediatest.Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=size=320x180:rate=25:duration=3", "-c:v", "libvpx", "-deadline", "realtime", "-cpu-used", "8", vp8)
	url := startServer(t, testenv.MediaServer(t))
	ada := shareScreen(t, url, "ada", video, "", livekit.TrackSource_SCREEN_SHARE)
	bob := shareScreen(t, url, "bob", video, "", livekit.TrackSource_CAMERA)
	// A foreign media server has no H.264, so it allows all clients to publish VP8.
	foreign := startServer(t, "/bin/sh", "-c", `{ read -r line; echo "$line" | sed s,video/h264,video/vp8,; cat; } | "$0"`,
		testenv.MediaServer(t))
	eve := shareScreen(t, foreign, "eve", vp8, "", livekit.TrackSource_SCREEN_SHARE)
	var codec replay.CodecError
	for name, row := range map[string]struct {
		src  replay.Source
		want func(error) bool
	}{
		"a camera":       {replay.Source{Identity: "bob", Video: bob.video.SID()}, func(err error) bool { return errors.Is(err, replay.ErrNoScreen) }},
		"another's":      {replay.Source{Identity: "bob", Video: ada.video.SID()}, func(err error) bool { return errors.Is(err, replay.ErrNoTrack) }},
		"nobody's":       {replay.Source{Identity: "zoe", Video: ada.video.SID()}, func(err error) bool { return errors.Is(err, replay.ErrNoTrack) }},
		"video as audio": {replay.Source{Identity: "ada", Video: ada.video.SID(), Audio: ada.video.SID()}, func(err error) bool { return errors.Is(err, replay.ErrNoScreen) }},
		"another codec": {replay.Source{Identity: "eve", Video: eve.video.SID()}, func(err error) bool {
			return errors.As(err, &codec) && strings.Contains(strings.ToLower(err.Error()), "vp8")
		}},
	} {
		dir := filepath.Join(t.TempDir(), "session")
		row.src.Room = room
		at := url
		if row.src.Identity == "eve" {
			at = foreign
		}
		_, err := replay.Start(within(t), replay.Config{URL: at, Key: key, Secret: secret, Dir: dir}, row.src, func(replay.Event) {})
		if !row.want(err) {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := os.Stat(dir); !os.IsNotExist(err) {
			t.Errorf("%s: the directory still exists", name)
		}
	}
}

// TestKilledRecorder recovers the recording of a killed process, with and without index.json, among damaged files.
func TestKilledRecorder(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	video := mediatest.Video(t, 20, 320, 180)
	url := startServer(t, testenv.MediaServer(t))
	ada := shareScreen(t, url, "ada", video, mediatest.Audio(t, 20), livekit.TrackSource_SCREEN_SHARE)
	dir := filepath.Join(t.TempDir(), "session")
	cmd := exec.Command(os.Args[0], url, dir, ada.video.SID(), ada.audio.SID())
	cmd.Env = append(os.Environ(), "ROOKERY_REPLAY_TEST=recorder")
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	segmentAdded := fmt.Sprint(replay.SegmentAdded)
	for range 3 {
		if !lines.Scan() {
			t.Fatal("the recorder ended")
		}
		if text := lines.Text(); text != segmentAdded {
			t.Fatalf("the recorder says %s", text)
		}
	}
	_ = cmd.Process.Kill()
	_ = cmd.Wait()
	for name, text := range map[string]string{"segment_00099.m4s.part": "half", "segment_00050.m4s": "garbage", "init-7.mp4": ""} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, hasIndex := range []bool{true, false} {
		if !hasIndex {
			if err := os.Remove(filepath.Join(dir, "index.json")); err != nil {
				t.Fatal(err)
			}
		}
		b, err := replay.Recover(dir)
		if err != nil {
			t.Fatal(err)
		}
		info := b.Info(false)
		if info.Segments < 3 || info.Began.IsZero() == hasIndex {
			t.Errorf("recovered %+v", info)
		}
		_, path := capture(t, b, replay.Range{From: 40 * time.Millisecond, To: 1040 * time.Millisecond})
		mediatest.Decode(t, path)
		if p := mediatest.Probe(t, path); p.Format.Duration != "1.000000" || len(p.Streams) != 2 {
			t.Errorf("a clip of %+v", p)
		}
	}
	if _, err := replay.Recover(filepath.Join(dir, "no")); err == nil {
		t.Error("a directory that is not there is recovered")
	}
}

func TestNoServer(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "session")
	cfg := replay.Config{URL: "http://127.0.0.1:1", Key: key, Secret: secret, Dir: dir}
	if _, err := replay.Start(within(t), cfg, replay.Source{Room: room, Identity: "ada", Video: "TR_x"}, func(replay.Event) {}); err == nil {
		t.Error("a recording without a server")
	}
	if _, err := os.Stat(dir); !os.IsNotExist(err) {
		t.Errorf("the directory still exists: %v", err)
	}
}
