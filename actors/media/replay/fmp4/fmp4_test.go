package fmp4_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/pion/rtp/codecs"
	"github.com/pion/webrtc/v4/pkg/media/h264reader"
	"github.com/pion/webrtc/v4/pkg/media/oggreader"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	frameDuration  = fmp4.VideoRate / mediatest.FrameRate // in VideoRate
	packetDuration = fmp4.AudioRate / 50                  // in AudioRate
)

var (
	testSPS = [][]byte{{0x67, 0x42, 0xc0, 0x1f, 0xda, 0x01, 0x40, 0x16, 0xe9, 0xb8, 0x08, 0x08, 0x0a, 0x00}}
	testPPS = [][]byte{{0x68, 0xce, 0x3c, 0x80}}
)

// readFrames splits a file of H.264 into RTP payloads and returns the frames that a Depacketizer makes of them.
func readFrames(t *testing.T, path string) (list []fmp4.Frame) {
	t.Helper()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	reader, err := h264reader.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	var payloader codecs.H264Payloader
	depacketizer := fmp4.Depacketizer{MaxSize: 1 << 20}
	add := func(f *fmp4.Frame, lost bool) {
		if lost {
			t.Error("a frame was lost")
		}
		if f != nil {
			list = append(list, *f)
		}
	}
	timestamp := uint32(0xffffff00) // it wraps around
	for {
		nal, err := reader.NextNAL()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, payload := range payloader.Payload(1200, nal.Data) {
			add(depacketizer.Push(timestamp, payload))
		}
		if nal.UnitType == h264reader.NalUnitTypeCodedSliceIdr || nal.UnitType == h264reader.NalUnitTypeCodedSliceNonIdr {
			timestamp += frameDuration
		}
	}
	add(depacketizer.Flush())
	return list
}

// readAudio returns the packets of a file of Opus in Ogg.
func readAudio(t *testing.T, path string) (list []fmp4.Sample) {
	t.Helper()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	reader, _, err := oggreader.NewWith(file)
	if err != nil {
		t.Fatal(err)
	}
	for {
		page, _, err := reader.ParseNextPage()
		if errors.Is(err, io.EOF) {
			return list
		}
		if err != nil {
			t.Fatal(err)
		}
		if bytes.HasPrefix(page, []byte("Opus")) { // the headers OpusHead and OpusTags
			continue
		}
		list = append(list, fmp4.Sample{Data: page, Duration: packetDuration, IsKey: true})
	}
}

// writeSegment writes a segment and reads its index.
func writeSegment(t *testing.T, init *fmp4.Init, number uint32, video, audio fmp4.TrackRun) (src fmp4.ClipSource, file []byte) {
	t.Helper()
	var b bytes.Buffer
	size, err := fmp4.WriteSegment(&b, number, video, audio)
	if err != nil || size != int64(b.Len()) {
		t.Fatalf("wrote %d bytes, reported %d, %v", b.Len(), size, err)
	}
	f, err := fmp4.ReadSegmentIndex(mediatest.Write(t, "segment.m4s", b.Bytes()))
	if err != nil {
		t.Fatal(err)
	}
	if f.Sequence != number || f.Video.Start != video.Start || len(f.Video.Samples) != len(video.Samples) || len(f.Audio.Samples) != len(audio.Samples) {
		t.Fatalf("segment %d reads as %+v", number, f)
	}
	return fmp4.ClipSource{Init: init, Index: f}, b.Bytes()
}

// writeRecording writes a recording in segments of two seconds. start is its time in VideoRate, and late is by how many
// packets the audio starts later. writeRecording returns the segments, and all of them in one file.
func writeRecording(t *testing.T, list []fmp4.Frame, packets []fmp4.Sample, late int, start uint64) (sources []fmp4.ClipSource, whole []byte) {
	t.Helper()
	p, err := fmp4.NewParameters(list[0].SPS, list[0].PPS)
	if err != nil {
		t.Fatal(err)
	}
	init := &fmp4.Init{Video: p}
	if packets != nil {
		init.Channels = 2
	}
	whole = init.Bytes()
	read, err := fmp4.ParseInit(whole)
	if err != nil || !read.Video.Equal(&p) || read.Channels != init.Channels || read.Video.Width != p.Width {
		t.Fatalf("init reads as %+v, %v", read, err)
	}
	for number, part := range slices.Collect(slices.Chunk(list, 2*mediatest.FrameRate)) {
		video := fmp4.TrackRun{Start: start + uint64(number*2*fmp4.VideoRate), Samples: videoSamples(part)}
		audio := fmp4.TrackRun{}
		if packets != nil {
			const packetsPerSegment = 2 * fmp4.AudioRate / packetDuration
			first := number*packetsPerSegment - late // negative while there is no audio
			audio.Start = start*fmp4.AudioRate/fmp4.VideoRate + uint64(max(first, 0)+late)*packetDuration
			audio.Samples = packets[min(max(first, 0), len(packets)):min(max(first+packetsPerSegment, 0), len(packets))]
		}
		src, b := writeSegment(t, init, uint32(number+1), video, audio)
		sources = append(sources, src)
		whole = append(whole, b...)
	}
	return sources, whole
}

// writeClip writes a clip to a file.
func writeClip(t *testing.T, sources []fmp4.ClipSource, from, to int64) (path string) {
	t.Helper()
	c, err := fmp4.NewClip(sources, from, to)
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if n, err := io.Copy(&b, io.NewSectionReader(c, 0, c.Size)); err != nil || n != c.Size {
		t.Fatalf("read %d of %d bytes: %v", n, c.Size, err)
	}
	return mediatest.Write(t, "clip.mp4", b.Bytes())
}

// checkClip checks which frames a player shows, by their hashes, and how long the clip lasts.
func checkClip(t *testing.T, path string, want []string, duration string) mediatest.Probed {
	t.Helper()
	if got := mediatest.FrameHashes(t, path); !slices.Equal(got, want) {
		t.Errorf("%d frames are shown, want %d; the first is number %d of those", len(got), len(want), slices.Index(want, got[0]))
	}
	p := mediatest.Probe(t, path)
	if p.Format.Duration != duration {
		t.Errorf("lasts %s, want %s", p.Format.Duration, duration)
	}
	return p
}

// TestClips cuts clips from a recording. Each must show exactly the frames of its range.
func TestClips(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	file := mediatest.Video(t, 10, 320, 180)
	all := mediatest.FrameHashes(t, file)
	list, packets := readFrames(t, file), readAudio(t, mediatest.Audio(t, 10))
	if len(list) != 250 || len(all) != 250 {
		t.Fatalf("%d frames of %d", len(list), len(all))
	}
	sources, whole := writeRecording(t, list, packets, 0, 0)
	if got := mediatest.FrameHashes(t, mediatest.Write(t, "whole.mp4", whole)); !slices.Equal(got, all) {
		t.Errorf("the segments show %d frames", len(got))
	}
	for name, row := range map[string]struct {
		from, to int64 // frames
		shift    int64 // of both times, in VideoRate
		duration string
	}{
		"all":                     {0, 250, 0, "10.000000"},
		"more than all":           {-10, 1000, 0, "10.000000"},
		"between":                 {33, 98, 0, "2.600000"},
		"a single frame":          {60, 61, 0, "0.040000"},
		"shortly before frames":   {33, 98, -300, "2.600000"},
		"in the middle of frames": {33, 98, 1500, "2.600000"},
		"from the last segment":   {249, 250, 0, "0.040000"},
	} {
		t.Run(name, func(t *testing.T) {
			path := writeClip(t, sources, row.from*frameDuration+row.shift, row.to*frameDuration+row.shift)
			p := checkClip(t, path, all[max(row.from, 0):min(row.to, 250)], row.duration)
			mediatest.Decode(t, path)
			if len(p.Streams) != 2 || p.Streams[0].Codec != "h264" || p.Streams[0].Width != 320 || p.Streams[1].Codec != "opus" || p.Streams[1].Channels != 2 {
				t.Errorf("streams: %+v", p.Streams)
			}
			for _, s := range p.Streams {
				if s.Duration != row.duration || s.Start != "0.000000" {
					t.Errorf("%s starts at %s and lasts %s", s.Codec, s.Start, s.Duration)
				}
			}
		})
	}
	for _, r := range [][2]int64{{5, 5}, {900000, 990000}, {100, 0}} {
		if _, err := fmp4.NewClip(sources, r[0], r[1]); !errors.Is(err, fmp4.ErrRange) {
			t.Errorf("range %v: %v", r, err)
		}
	}
}

// TestLateAudio: audio that starts after 1.5 s also does so in a clip.
func TestLateAudio(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	list, packets := readFrames(t, mediatest.Video(t, 6, 320, 180)), readAudio(t, mediatest.Audio(t, 4))
	sources, _ := writeRecording(t, list, packets, 75, 0)
	path := writeClip(t, sources, 0, 6*fmp4.VideoRate)
	mediatest.Decode(t, path)
	p := mediatest.Probe(t, path)
	if len(p.Streams) != 2 || p.Streams[1].Start != "1.500000" {
		t.Errorf("streams: %+v", p.Streams)
	}
}

func TestWithoutAudio(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	file := mediatest.Video(t, 4, 320, 180)
	sources, _ := writeRecording(t, readFrames(t, file), nil, 0, 0)
	path := writeClip(t, sources, frameDuration, 3*fmp4.VideoRate)
	checkClip(t, path, mediatest.FrameHashes(t, file)[1:75], "2.960000")
}

// TestAudioGap: a gap in the audio has the same length in the clip.
func TestAudioGap(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	list, packets := readFrames(t, mediatest.Video(t, 6, 320, 180)), readAudio(t, mediatest.Audio(t, 6))
	sources, _ := writeRecording(t, list, packets, 0, 0)
	src, _ := writeSegment(t, sources[1].Init, 2, fmp4.TrackRun{Start: 2 * fmp4.VideoRate, Samples: videoSamples(list[50:100])}, fmp4.TrackRun{})
	sources[1] = src
	path := writeClip(t, sources, 0, 6*fmp4.VideoRate)
	mediatest.Decode(t, path)
	if p := mediatest.Probe(t, path); p.Streams[1].Duration != "6.000000" {
		t.Errorf("streams: %+v", p.Streams)
	}
}

func videoSamples(list []fmp4.Frame) (samples []fmp4.Sample) {
	for _, f := range list {
		samples = append(samples, fmp4.Sample{Data: f.Data, IsKey: f.IsKey, Duration: frameDuration})
	}
	return samples
}

// TestSizeChanges cuts a clip from a recording whose frames become larger after two seconds.
func TestSizeChanges(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	small, large := mediatest.Video(t, 2, 320, 180), mediatest.Video(t, 4, 640, 360)
	first, _ := writeRecording(t, readFrames(t, small), nil, 0, 0)
	second, _ := writeRecording(t, readFrames(t, large), nil, 0, 2*fmp4.VideoRate)
	path := writeClip(t, slices.Concat(first, second), 10*frameDuration, 100*frameDuration)
	if p := mediatest.Probe(t, path); p.Format.Duration != "3.600000" {
		t.Errorf("lasts %s", p.Format.Duration)
	}
	mediatest.Decode(t, path)
	// ffmpeg scales all frames to the size of the first one, so only the hashes before the change are known.
	if got, want := mediatest.FrameHashes(t, path), mediatest.FrameHashes(t, small)[10:]; len(got) != 90 || !slices.Equal(got[:40], want) {
		t.Errorf("%d frames", len(got))
	}
	// Players that read only the first sample description find the parameter sets before the first
	// frame that needs them.
	firstLarge := readFrames(t, large)[0]
	sps, pps := firstLarge.SPS[0], firstLarge.PPS[0]
	sets := slices.Concat([]byte{0, 0, 0, byte(len(sps))}, sps, []byte{0, 0, 0, byte(len(pps))}, pps)
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(file, append(sets, firstLarge.Data[:100]...)) {
		t.Error("no parameter sets stand before the first frame of another size")
	}
	// A clip that starts at the change has only one size.
	path = writeClip(t, slices.Concat(first, second), 50*frameDuration, 100*frameDuration)
	checkClip(t, path, mediatest.FrameHashes(t, large)[:50], "2.000000")
}

func TestParameters(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	for _, row := range []struct {
		profile, format string
		width, height   int
	}{{"baseline", "yuv420p", 1920, 1080}, {"high", "yuv420p", 646, 364}, {"high422", "yuv422p", 320, 180}, {"high444", "yuv444p", 642, 362}} {
		file := t.TempDir() + "/one.h264"
		mediatest.Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", fmt.Sprintf("color=size=%dx%d:rate=25", row.width, row.height), "-frames:v", "1",
			"-c:v", "libx264", "-threads", "1", "-preset", "ultrafast", "-profile:v", row.profile, "-pix_fmt", row.format, "-f", "h264", file)
		frames := readFrames(t, file)
		if len(frames) != 1 || !frames[0].IsKey {
			t.Fatalf("%v: frames %+v", row, frames)
		}
		p, err := fmp4.NewParameters(frames[0].SPS, frames[0].PPS)
		if err != nil || p.Width != row.width || p.Height != row.height {
			t.Errorf("%v: %dx%d, %v", row, p.Width, p.Height, err)
		}
	}
	for _, bad := range [][][]byte{nil, {{0x67}}, {{0x67, 0x42, 0, 0}}, {make([]byte, 5000)}, {{0x67, 0x42, 0, 0, 0, 0, 0, 0, 0, 0}}} {
		if _, err := fmp4.NewParameters(bad, [][]byte{{0x68, 0xce}}); !errors.Is(err, fmp4.ErrParameters) {
			t.Errorf("%x: %v", bad, err)
		}
	}
}

// TestDepacketizer pushes payloads. The wanted texts have for each frame its timestamp, "key" if it is a key frame, the
// numbers of its parameter sets (SPS and PPS) and the size of its data.
func TestDepacketizer(t *testing.T) {
	t.Parallel()
	const first, last = 0x80, 0x40
	fragment := func(flags byte, body string) []byte { return append([]byte{0x7c, flags | 5}, body...) } // FU-A of a key frame
	for name, row := range map[string]struct {
		do   func(push func(timestamp uint32, payload []byte), d *fmp4.Depacketizer)
		want string
	}{
		"parameter sets before the frame": {func(push func(uint32, []byte), _ *fmp4.Depacketizer) {
			push(1, []byte("\x67sps"))
			push(1, []byte("\x68pps"))
			push(1, []byte("\x06sei"))
			push(1, []byte("\x65key"))
			push(2, []byte("\x41delta"))
		}, "1 key 1 1 8, 2 0 0 10"},
		"in fragments": {func(push func(uint32, []byte), _ *fmp4.Depacketizer) {
			push(1, fragment(first, "ab"))
			push(1, fragment(0, "cd"))
			push(1, nil)
			push(1, fragment(last, "ef"))
		}, "1 key 0 0 11"},
		"a missing packet damages both frames": {func(push func(uint32, []byte), d *fmp4.Depacketizer) {
			push(1, []byte("\x41delta"))
			push(2, fragment(first, "ab"))
			d.PacketsLost()
			push(3, fragment(last, "ef"))
			push(4, []byte("\x41delta"))
		}, "1 0 0 10, lost, lost, 4 0 0 10"},
		"too large": {func(push func(uint32, []byte), _ *fmp4.Depacketizer) {
			for range 100 {
				push(1, fragment(0, "ab"))
			}
			push(2, []byte("\x65key"))
		}, "lost, 2 key 0 0 8"},
		"garbage": {func(push func(uint32, []byte), _ *fmp4.Depacketizer) {
			push(1, []byte{0xff, 0xff})
			push(2, []byte{0x78, 0xff, 0xff, 0})
		}, "lost, lost"},
		"nothing": {func(func(uint32, []byte), *fmp4.Depacketizer) {}, ""},
	} {
		d := fmp4.Depacketizer{MaxSize: 100}
		var got []string
		describe := func(f *fmp4.Frame, lost bool) {
			if lost {
				got = append(got, "lost")
			}
			if f != nil {
				key := ""
				if f.IsKey {
					key = " key"
				}
				got = append(got, fmt.Sprintf("%d%s %d %d %d", f.Timestamp, key, len(f.SPS), len(f.PPS), len(f.Data)))
			}
		}
		row.do(func(timestamp uint32, payload []byte) { describe(d.Push(timestamp, payload)) }, &d)
		describe(d.Flush())
		if strings.Join(got, ", ") != row.want {
			t.Errorf("%s: %v, want %s", name, got, row.want)
		}
	}
}

func FuzzReadSegmentIndex(f *testing.F) {
	var b bytes.Buffer
	run := fmp4.TrackRun{Samples: []fmp4.Sample{{Data: []byte("abc"), Duration: 1, IsKey: true}, {Data: []byte("d"), Duration: 2}}}
	if _, err := fmp4.WriteSegment(&b, 1, run, run); err != nil {
		f.Fatal(err)
	}
	p, err := fmp4.NewParameters(testSPS, testPPS)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(b.Bytes())
	f.Add(b.Bytes()[:60])
	f.Fuzz(func(t *testing.T, b []byte) {
		index, err := fmp4.ReadSegmentIndex(mediatest.Write(t, "segment.m4s", b))
		if err != nil {
			return
		}
		defer index.File.Close()
		c, err := fmp4.NewClip([]fmp4.ClipSource{{Init: &fmp4.Init{Video: p}, Index: index}}, 0, 1<<40)
		if err == nil {
			_, _ = io.Copy(io.Discard, io.NewSectionReader(c, 0, c.Size))
		}
	})
}

func FuzzParseInit(f *testing.F) {
	p, err := fmp4.NewParameters(testSPS, testPPS)
	if err != nil {
		f.Fatal(err)
	}
	init := fmp4.Init{Video: p, Channels: 2}
	f.Add(init.Bytes())
	f.Fuzz(func(t *testing.T, b []byte) {
		if init, err := fmp4.ParseInit(b); err == nil {
			if _, err := fmp4.ParseInit(init.Bytes()); err != nil {
				t.Errorf("an Init that was read can't be read again: %v", err)
			}
		}
	})
}

func FuzzDepacketizer(f *testing.F) {
	f.Add([]byte("\x67\x42\xc0\x1f\xda\x01"), []byte("\x7c\x85abc"))
	f.Fuzz(func(_ *testing.T, a, b []byte) {
		d := fmp4.Depacketizer{MaxSize: 1000}
		d.Push(1, a)
		if frame, _ := d.Push(2, b); frame != nil {
			_, _ = fmp4.NewParameters(frame.SPS, append(frame.PPS, []byte{1, 2}))
		}
		d.Flush()
	})
}
