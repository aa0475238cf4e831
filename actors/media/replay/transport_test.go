package replay

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const transportFrameRate = 30 // frames per second

// makeTransportSegments makes MPEG-TS segments of one second each, like those of LiveKit Egress. It
// returns the files and the hashes of all frames.
func makeTransportSegments(t *testing.T, seconds int, more ...string) (files []string, frames []string) {
	t.Helper()
	mediatest.RequireFFmpeg(t)
	dir := t.TempDir()
	args := []string{
		"-v", "error", "-f", "lavfi", "-i", fmt.Sprintf("testsrc2=size=320x180:rate=%d:duration=%d", transportFrameRate, seconds),
		"-f", "lavfi", "-i", fmt.Sprintf("sine=frequency=440:sample_rate=48000:duration=%d", seconds),
		"-c:v", "libx264", "-preset", "ultrafast", "-profile:v", "baseline", "-pix_fmt", "yuv420p", "-threads", "1", "-g", fmt.Sprint(transportFrameRate),
		"-sc_threshold", "0", "-ac", "2", "-c:a", "aac", "-b:a", "128k",
	}
	args = append(append(args, more...), "-f", "hls", "-hls_time", "1", "-hls_list_size", "0", filepath.Join(dir, "playlist.m3u8"))
	mediatest.Run(t, "ffmpeg", args...)
	files, err := filepath.Glob(filepath.Join(dir, "*.ts"))
	if err != nil || len(files) != seconds {
		t.Fatalf("%d segments, %v", len(files), err)
	}
	slices.SortStableFunc(files, func(a, b string) int { return len(a) - len(b) }) // playlist10.ts comes after playlist2.ts
	return files, mediatest.FrameHashes(t, filepath.Join(dir, "playlist.m3u8"), "-allowed_extensions", "ALL")
}

// TestTransport converts MPEG-TS segments, and cuts a clip from them that is exact to the frame.
func TestTransport(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	files, frames := makeTransportSegments(t, 6)
	b := newBuffer(t.TempDir(), DefaultWindow)
	r := newTransportConverter(0)
	began := time.Unix(1e9, 0)
	for i, name := range files {
		p := convertFile(t, r, name, began.Add(time.Duration(i)*time.Second))
		s, err := b.add(p)
		if err != nil {
			t.Fatal(err)
		}
		if !s.StartsWithKeyFrame || s.Discontinuous || s.Init != 1 || s.Length() != time.Second {
			t.Errorf("segment %+v", s)
		}
	}
	list, err := b.Playlist("")
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(b.dir, "list.m3u8")
	if err := os.WriteFile(path, []byte(list), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := mediatest.FrameHashes(t, path, "-allowed_extensions", "ALL"); !slices.Equal(got, frames) {
		t.Errorf("the playlist shows %d frames of %d, or others", len(got), len(frames))
	}
	checkClip := func(b *Buffer) {
		path := writeClip(t, b, Range{From: 1500 * time.Millisecond, To: 3500 * time.Millisecond})
		if got, want := mediatest.FrameHashes(t, path), frames[45:105]; !slices.Equal(got, want) {
			t.Errorf("the clip shows %d frames, want %d; or others", len(got), len(want))
		}
		p := mediatest.Probe(t, path)
		if len(p.Streams) != 2 || p.Streams[1].Codec != "aac" || p.Streams[1].Channels != 2 || p.Format.Duration != "2.000000" {
			t.Errorf("the clip: %+v", p)
		}
	}
	checkClip(b)
	recovered, err := Recover(b.dir)
	if err != nil {
		t.Fatal(err)
	}
	checkClip(recovered)
}

// writeClip writes a clip to a file and checks that it can be decoded.
func writeClip(t *testing.T, b *Buffer, r Range) (path string) {
	t.Helper()
	clip, err := b.Capture(r)
	if err != nil {
		t.Fatal(err)
	}
	defer clip.Close()
	var out bytes.Buffer
	if _, err := io.Copy(&out, io.NewSectionReader(clip, 0, clip.Size)); err != nil {
		t.Fatal(err)
	}
	path = mediatest.Write(t, "clip.mp4", out.Bytes())
	mediatest.Decode(t, path)
	return path
}

// TestTransportOfGStreamer converts two segments that the GStreamer elements of LiveKit Egress have
// written: splitmuxsink, mpegtsmux, x264enc and avenc_aac.
func TestTransportOfGStreamer(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	b := newBuffer(t.TempDir(), DefaultWindow)
	r := newTransportConverter(0)
	var frames []string
	for i, name := range []string{"testdata/egress-0.ts", "testdata/egress-1.ts"} {
		p := convertFile(t, r, name, time.Time{})
		s, err := b.add(p)
		if err != nil {
			t.Fatal(err)
		}
		off := s.Start - int64(i)*fmp4.VideoRate + s.Duration - fmp4.VideoRate // not 0, because times in MPEG-TS are rounded
		const minPackets = fmp4.AudioRate / aacPacketSamples                   // of AAC in a second
		if !s.StartsWithKeyFrame || s.Discontinuous || s.Init != 1 || off < -2 || off > 2 || len(p.video.Samples) != transportFrameRate || len(p.audio.Samples) < minPackets {
			t.Errorf("segment %+v: %d frames, %d audio packets", s, len(p.video.Samples), len(p.audio.Samples))
		}
		frames = append(frames, mediatest.FrameHashes(t, name)...)
	}
	path := writeClip(t, b, Range{From: 500 * time.Millisecond, To: 1500 * time.Millisecond})
	if got, want := mediatest.FrameHashes(t, path), frames[15:45]; !slices.Equal(got, want) {
		t.Errorf("the clip shows %d frames, want %d; or others", len(got), len(want))
	}
	if p := mediatest.Probe(t, path); p.Format.Duration != "1.000000" || len(p.Streams) != 2 || p.Streams[1].Channels != 1 {
		t.Errorf("the clip: %+v", p)
	}
}

func convertFile(t *testing.T, r *transportConverter, name string, began time.Time) *pendingSegment {
	t.Helper()
	file, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	p, err := r.convert(file, began)
	if err != nil {
		t.Fatalf("%s: %v", filepath.Base(name), err)
	}
	return p
}

// TestTransportDiscontinuities: where a segment is missing, or where the clock starts again, the
// recording continues after a discontinuity.
func TestTransportDiscontinuities(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	files, _ := makeTransportSegments(t, 4)
	r := newTransportConverter(0)
	var end, audioEnd uint64
	for i, row := range []struct {
		name          string
		discontinuous bool
	}{{files[0], false}, {files[1], false}, {files[3], true}, {files[0], true}, {files[1], false}} {
		if i == 2 {
			r.afterGap = true
		}
		p := convertFile(t, r, row.name, time.Time{})
		if p.discontinuous != row.discontinuous || p.video.Start != end || len(p.video.Samples) != transportFrameRate {
			t.Errorf("segment %d: starts at %d, want %d; discontinuous: %v", i, p.video.Start, end, p.discontinuous)
		}
		for _, v := range p.video.Samples {
			end += uint64(v.Duration)
		}
		if p.audio.Start < audioEnd {
			t.Errorf("segment %d: audio starts at %d, before %d", i, p.audio.Start, audioEnd)
		}
		audioEnd = p.audio.Start
		for _, a := range p.audio.Samples {
			audioEnd += uint64(a.Duration)
		}
		if slip := int64(audioEnd) - int64(end)*fmp4.AudioRate/fmp4.VideoRate; slip > 4*aacPacketSamples || slip < -4*aacPacketSamples {
			t.Errorf("segment %d: audio ends %d samples from the video", i, slip)
		}
	}
}

func TestTransportRefusals(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	files, _ := makeTransportSegments(t, 1)
	good, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}
	encodedWith := func(args ...string) []byte {
		files, _ := makeTransportSegments(t, 1, args...)
		b, err := os.ReadFile(files[0])
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	for name, b := range map[string][]byte{
		"nothing":               nil,
		"no MPEG-TS":            bytes.Repeat([]byte("x"), 10*188),
		"no frames":             good[:3*188],
		"frames in other order": encodedWith("-profile:v", "main", "-bf", "2"),
		"audio of another rate": encodedWith("-ar", "44100"),
	} {
		r := newTransportConverter(0)
		if _, err := r.convert(bytes.NewReader(b), time.Time{}); !errors.Is(err, ErrTransport) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestMissingSegment: when a listed segment does not exist, the next one is discontinuous.
func TestMissingSegment(t *testing.T) {
	t.Parallel()
	b := newBuffer(t.TempDir(), DefaultWindow)
	for name, file := range map[string]string{"a.ts": "testdata/egress-0.ts", "c.ts": "testdata/egress-1.ts"} {
		path, err := filepath.Abs(file)
		if err := errors.Join(err, os.Symlink(path, filepath.Join(b.dir, name))); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(b.dir, listName), []byte("a.ts\nmissing.ts\nc.ts\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	e := newEgress(Config{Log: slog.New(slog.DiscardHandler)}, b, func(Event) {})
	for range skipAfter {
		if err := e.importSegments(); err != nil {
			t.Fatal(err)
		}
	}
	if len(b.segments) != 2 || b.segments[0].Discontinuous || !b.segments[1].Discontinuous {
		t.Errorf("segments: %+v", b.segments)
	}
}

// TestListedSegments: LiveKit Egress may be writing a list while it is read.
func TestListedSegments(t *testing.T) {
	t.Parallel()
	const text = "#EXTM3U\n#EXT-X-VERSION:4\n#EXT-X-PROGRAM-DATE-TIME:2026-11-25T12:00:00.5Z\n#EXTINF:10\n" +
		"a-segment_00000.ts\n#EXTINF:10\n../a-segment_00001.ts\n/tmp/x.ts\nreadme.txt\na-segment_00000.ts\na-segment_00002.ts\n#EXTINF:10\na-segment_0000"
	began := map[string]time.Time{}
	names := appendListed(nil, []byte(text), began)
	if want := []string{"a-segment_00000.ts", "a-segment_00002.ts"}; !slices.Equal(names, want) {
		t.Errorf("listed: %q", names)
	}
	if at := began["a-segment_00000.ts"]; !at.Equal(time.Date(2026, 11, 25, 12, 0, 0, 5e8, time.UTC)) || !began["a-segment_00002.ts"].IsZero() {
		t.Errorf("began: %v", began)
	}
	if names = appendListed(names, []byte("a-segment_00002.ts\na-segment_00003.ts\n"), began); len(names) != 3 {
		t.Errorf("after the second list: %q", names)
	}
}

// FuzzTransport: any input gives an error or a segment that can be read back.
func FuzzTransport(f *testing.F) {
	f.Add([]byte{0x47})
	sample, err := os.ReadFile("testdata/egress-0.ts")
	if err != nil {
		f.Fatal(err)
	}
	f.Add(sample)
	f.Fuzz(func(t *testing.T, b []byte) {
		r := newTransportConverter(0)
		p, err := r.convert(bytes.NewReader(b), time.Time{})
		if err != nil {
			if !errors.Is(err, ErrTransport) {
				t.Fatal(err)
			}
			return
		}
		var out bytes.Buffer
		if _, err := fmp4.WriteSegment(&out, 1, p.video, p.audio); err != nil {
			t.Fatal(err)
		}
		if _, err := fmp4.ReadSegmentIndex(mediatest.Write(t, "segment.m4s", out.Bytes())); err != nil {
			t.Fatal(err)
		}
	})
}
