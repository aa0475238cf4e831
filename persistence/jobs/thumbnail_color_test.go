package jobs

import (
	"bytes"
	"image/color"
	"image/jpeg"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestThumbnailColors(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	testenv.Program(t, "ffmpeg")
	w := &thumbnailWorker{FFmpeg: FindFFmpeg()}
	want := color.RGBA{200, 50, 50, 255}
	for name, c := range map[string]struct{ matrix, primaries, transfer, pixels string }{
		"HD":         {"bt709", "bt709", "iec61966-2-1", "yuv420p"},
		"SD":         {"smpte170m", "bt709", "iec61966-2-1", "yuv420p"},
		"Display P3": {"bt709", "smpte432", "iec61966-2-1", "yuv420p"},
		"HLG":        {"bt2020nc", "bt2020", "arib-std-b67", "yuv420p10le"},
		"PQ":         {"bt2020nc", "bt2020", "smpte2084", "yuv420p10le"},
	} {
		dir := t.TempDir()
		video := filepath.Join(dir, "video.mp4")
		convert := "zscale=min=gbr:pin=bt709:tin=iec61966-2-1:rin=pc:npl=203:r=tv:m=" + c.matrix + ":p=" + c.primaries + ":t=" + c.transfer
		out, err := exec.Command(w.FFmpeg, "-v", "error", "-f", "lavfi", "-i", "color=0xC83232:size=64x36:duration=0.1,format=gbrp",
			"-vf", convert+",format="+c.pixels, "-colorspace", c.matrix, "-color_primaries", c.primaries, "-color_trc", c.transfer,
			video).CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v: %s", name, err, out)
		}
		thumbnail, err := w.extractFrame(t.Context(), video, dir)
		m, decodeErr := jpeg.Decode(bytes.NewReader(thumbnail))
		if err != nil || decodeErr != nil {
			t.Fatalf("%s: %v, %v", name, err, decodeErr)
		}
		got := color.RGBAModel.Convert(m.At(100, 100)).(color.RGBA)
		isNear := func(a, b byte) bool { return max(a, b)-min(a, b) <= 5 }
		if !isNear(got.R, want.R) || !isNear(got.G, want.G) || !isNear(got.B, want.B) {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}

func TestOutdatedThumbnailIsReplaced(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	ffmpeg := testenv.Program(t, "ffmpeg")
	db := newDB(t)
	videos := newVideoStore(t, db)
	id := videos.upload(t, makeVideo(t, ffmpeg, "0.4"))
	old := videos.storeBytes(t, []byte("pale"))
	if _, err := db.Pool().Exec(t.Context(), `UPDATE file SET thumbnail_path = $1, thumbnail_tries = 1`, old); err != nil {
		t.Fatal(err)
	}
	startNode(t, Config{DB: db, Thumbnails: &Thumbnails{Blobs: videos.blobs, FFmpeg: ffmpeg}})
	pgtest.Eventually(t, "the video has a new thumbnail", func() bool {
		video, err := db.Video(t.Context(), id)
		return err == nil && video.Thumbnail == blob.ThumbnailPath(id)
	})
	if outdated, err := db.OutdatedThumbnails(t.Context(), 10); len(outdated) != 0 || err != nil {
		t.Errorf("still outdated: %v, %v", outdated, err)
	}
}
