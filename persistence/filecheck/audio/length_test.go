package audio

import (
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestSeconds(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	testenv.Program(t, "ffmpeg")
	encodings := map[string]string{
		"mono.wav": "-ar 8000", "24bit.wav": "-ar 8000 -ac 2 -c:a pcm_s24le",
		"constant.mp3": "-metadata title=Horn", "variable.mp3": "-q:a 7 -id3v2_version 0", "mpeg2.mp3": "-ar 22050", "mpeg25.mp3": "-ar 11025",
		"vorbis.ogg": "-c:a libvorbis", "opus.ogg": "-c:a libopus", "opus.webm": "", "recorded.webm": "-live 1",
		"stream.aac": "-ar 16000", "aac.m4a": "-ar 16000",
	}
	dir, args := t.TempDir(), strings.Fields("-v error -f lavfi -i sine=duration=6")
	for name, options := range encodings {
		args = append(append(args, strings.Fields(options)...), filepath.Join(dir, name))
	}
	if out, err := exec.CommandContext(t.Context(), "ffmpeg", args...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for name := range encodings {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				t.Fatal(err)
			}
			whole := Seconds(file)
			if math.Abs(whole-6) > 0.25 {
				t.Errorf("%.2f seconds, want 6", whole)
			}
			testenv.Check(t, func(t *rapid.T) {
				part := slices.Clone(file[:rapid.IntRange(1, len(file)).Draw(t, "size")])
				if got := Seconds(part); got > whole {
					t.Errorf("a part has %.2f seconds, and the whole file %.2f", got, whole)
				}
				part[rapid.IntRange(0, len(part)-1).Draw(t, "offset")] = rapid.Byte().Draw(t, "damage")
				expectFiniteLength(t, part)
			})
		})
	}
}

func FuzzSeconds(f *testing.F) {
	for _, start := range []string{"RIFF....WAVEfmt ", "OggS", "\x1a\x45\xdf\xa3\x80\xa3\x84", "....ftypmvhd", "ID3", "\xff\xfb\x90", "\xff\xf1\x50"} {
		f.Add(append([]byte(start), make([]byte, 40)...))
	}
	f.Fuzz(func(t *testing.T, file []byte) { expectFiniteLength(t, file) })
}

func expectFiniteLength(t rapid.TB, file []byte) {
	if got := Seconds(file); got < 0 || math.IsNaN(got) || math.IsInf(got, 0) {
		t.Errorf("%v seconds", got)
	}
}
