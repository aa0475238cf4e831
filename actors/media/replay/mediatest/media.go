package mediatest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// FrameRate is the number of frames per second of Video.
const FrameRate = 25

// RequireFFmpeg ends a test if ffmpeg is not installed.
func RequireFFmpeg(t testing.TB) {
	t.Helper()
	testenv.Program(t, "ffmpeg")
	testenv.Program(t, "ffprobe")
}

// Video makes a raw H.264 file (Annex B format) and returns its path. All frames differ. There is a key frame each second.
func Video(t testing.TB, seconds, width, height int) string {
	t.Helper()
	RequireFFmpeg(t)
	path := filepath.Join(t.TempDir(), fmt.Sprintf("%dx%d.h264", width, height))
	testPattern := fmt.Sprintf("testsrc2=size=%dx%d:rate=%d:duration=%d", width, height, FrameRate, seconds)
	Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", testPattern, "-c:v", "libx264", "-preset", "ultrafast",
		"-tune", "zerolatency", "-profile:v", "baseline", "-pix_fmt", "yuv420p", "-threads", "1", "-bf", "0", // no B-frames
		"-g", fmt.Sprint(FrameRate), "-keyint_min", fmt.Sprint(FrameRate), // frames from one key frame to the next
		"-b:v", "1M", "-bsf:v", "h264_mp4toannexb", "-f", "h264", path)
	return path
}

// Audio makes a file of Opus in Ogg and returns its path. Each Ogg page has one Opus packet of 20 ms.
func Audio(t testing.TB, seconds int) string {
	t.Helper()
	RequireFFmpeg(t)
	path := filepath.Join(t.TempDir(), "tone.ogg")
	Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", fmt.Sprintf("sine=frequency=440:sample_rate=48000:duration=%d", seconds),
		"-ac", "2", "-c:a", "libopus", "-b:a", "64k", "-page_duration", "20000" /* µs */, path)
	return path
}

// Run runs a program and returns its standard output. Output to its standard error fails the test.
func Run(t testing.TB, name string, args ...string) []byte {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), name, args...)
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil || stderr.Len() > 0 {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, stderr.String())
	}
	return out
}

// FrameHashes returns a hash of each frame in the first video track of a file or playlist. Warnings fail the test.
// inputOptions are ffmpeg options for reading the file, such as "-allowed_extensions", "ALL".
func FrameHashes(t testing.TB, path string, inputOptions ...string) (sums []string) {
	t.Helper()
	args := append([]string{"-v", "warning", "-threads", "1"}, inputOptions...)
	args = append(args, "-i", path, "-map", "0:v:0", "-fps_mode", "passthrough", "-f", "framemd5", "-")
	for line := range strings.Lines(string(Run(t, "ffmpeg", args...))) {
		if !strings.HasPrefix(line, "#") { // "#" begins a header line; every other line is a frame, with its hash last
			fields := strings.Split(line, ",")
			sums = append(sums, strings.TrimSpace(fields[len(fields)-1]))
		}
	}
	return sums
}

// Decode decodes all tracks of a file. Warnings fail the test. inputOptions are as for FrameHashes.
func Decode(t testing.TB, path string, inputOptions ...string) {
	t.Helper()
	args := append([]string{"-v", "warning", "-threads", "1"}, inputOptions...)
	Run(t, "ffmpeg", append(args, "-i", path, "-f", "null", "-")...)
}

// Probed is the output of ffprobe.
type Probed struct {
	Format struct {
		Duration string `json:"duration"`
	} `json:"format"`
	Streams []struct {
		Codec    string `json:"codec_name"`
		Width    int    `json:"width"`
		Channels int    `json:"channels"`
		Start    string `json:"start_time"`
		Duration string `json:"duration"`
	} `json:"streams"`
}

// Probe runs ffprobe.
func Probe(t testing.TB, path string) (p Probed) {
	t.Helper()
	if err := json.Unmarshal(Run(t, "ffprobe", "-v", "warning", "-of", "json", "-show_format", "-show_streams", path), &p); err != nil {
		t.Fatal(err)
	}
	return p
}

// Write writes a file to a temporary directory and returns its path.
func Write(t testing.TB, name string, content []byte) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}
