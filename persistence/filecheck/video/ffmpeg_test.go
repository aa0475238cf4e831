package video

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestRecordings checks that files made by ffmpeg lose the position, and keep their content, rotation and colors.
func TestRecordings(t *testing.T) {
	testenv.Part(t, "media")
	testenv.Program(t, "ffmpeg")
	dir := t.TempDir()
	run := func(t *testing.T, program, args string) string {
		t.Helper()
		cmd := exec.Command(program, strings.Fields("-v error "+args)...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s %s: %v\n%s", program, args, err, out)
		}
		return string(out)
	}
	write := func(t *testing.T, name string, content []byte) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(t, "log.srt", []byte("1\n00:00:00,000 --> 00:00:00,500\n"+position+"\n"))
	const harmless = "Harmless"
	write(t, "words.srt", []byte("1\n00:00:00,100 --> 00:00:00,500\n<i>"+harmless+"</i> words\n"))
	write(t, "book.txt", []byte(";FFMETADATA1\nalbum="+harmless+"\n[CHAPTER]\nTIMEBASE=1/10\nSTART=0\nEND=9\ntitle="+harmless+"\n"))
	write(t, "log.nmea", []byte("$GPRMC,"+position))
	run(t, "ffmpeg", "-f lavfi -i testsrc2=s=64x48:r=10:d=1 -f lavfi -i sine=d=1:r=48000 -ac 2 -c:v libx264 -g 3 source.mp4")
	const (
		tag       = " -metadata location=" + position + " -metadata comment=" + position
		appleTag  = " -movflags use_metadata_tags -metadata com.apple.quicktime.location.ISO6709=" + position
		subtitles = "-i log.srt -c copy -c:s mov_text "
		movie     = "-i words.srt -i log.srt -map 0 -map 1 -map 2 -c copy -c:s mov_text -metadata title=" + harmless
		data      = "-f data -i log.nmea -map 0 -map 1 -c copy "
		hdr       = "-c:v libx265 -x265-params log-level=none -pix_fmt yuv420p10le -color_primaries bt2020 -color_trc arib-std-b67 "
		camcorder = "-c:v libx264 -bsf:v h264_metadata=sei_user_data=17ee8c60-f84d-11d9-8cd6-0800200c9a66+MDPM\x04.." + position
	)
	for name, args := range map[string]string{
		"upright.mov":     "-c copy -metadata:s:v rotate=90 -timecode 01:00:00:00" + appleTag,
		"hdr.mov":         hdr + appleTag,
		"index-first.mp4": "-c copy -movflags faststart" + tag,
		"phone.3gp":       "-c copy" + tag,
		"memo.m4a":        "-vn -c copy" + tag,
		"book.m4b":        "-i book.txt -map_metadata 1 -vn -c copy" + tag,
		"movie.mp4":       movie + tag,
		"movie.mov":       movie + tag,
		"streamed.mp4":    movie + " -movflags frag_keyframe+empty_moov",
		"font.mkv":        "-c copy -attach log.nmea -attach words.srt -metadata:s:t mimetype=text/plain -metadata:s:t:1 mimetype=font/ttf",
		"drone.mp4":       subtitles,
		"fragments.mp4":   subtitles + "-movflags frag_keyframe",
		"relative.mp4":    subtitles + "-movflags frag_keyframe+empty_moov+default_base_moof",
		"consecutive.mp4": subtitles + "-movflags frag_keyframe+empty_moov+omit_tfhd_offset",
		"pcm.mov":         subtitles + "-c:a pcm_s16le",
		"pcm24.mov":       subtitles + "-c:a pcm_s24le -ar 96000",
		"adpcm.mov":       subtitles + "-c:a adpcm_ima_qt",
		"camcorder.mp4":   camcorder,
		"camcorder.m2ts":  camcorder + " -c:a ac3",
		"dash-cam.ts":     data,
		"dash-cam.avi":    data + "-c:v mjpeg -c:a pcm_s16le" + tag,
		"attachment.mkv":  "-c copy -attach log.nmea -metadata:s:t mimetype=text/plain" + tag,
		"live.webm":       "-c:v libvpx -live 1" + tag,
	} {
		t.Run(name, func(t *testing.T) {
			play := func() string {
				return run(t, "ffmpeg", "-i "+name+" -map 0:v? -map 0:a -f framemd5 -") + run(t, "ffprobe",
					"-select_streams v -show_entries stream=pix_fmt,color_transfer,color_primaries:stream_side_data:format=duration"+
						":format_tags=title,album -show_chapters "+name)
			}
			run(t, "ffmpeg", "-i source.mp4 "+args+" "+name)
			original, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil || !bytes.Contains(original, []byte(position)) {
				t.Fatalf("the original has no position: %v", err)
			}
			want, cleaned := play(), clean(t, string(original))
			if strings.Contains(cleaned, position) || strings.Contains(cleaned, "loci") {
				t.Error("the position is still there")
			}
			if strings.Count(cleaned, harmless) != bytes.Count(original, []byte(harmless)) {
				t.Error("a subtitle, chapter, tag or font is gone")
			}
			if clean(t, cleaned) != cleaned {
				t.Error("a clean file was changed, so its download wouldn't match its checksum")
			}
			write(t, name, []byte(cleaned))
			if got := play(); got != want {
				t.Errorf("it plays as\n%s\nwant\n%s", got, want)
			}
		})
	}
}
