package browsertest

import (
	"os"
	"path"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestFilesFromPhones shows a HEIC photo, and offers downloads for what Chromium can't play without a graphics card.
func TestFilesFromPhones(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	photo, err := os.ReadFile("../../../persistence/filecheck/picture/testdata/index-last.heic")
	if err != nil {
		t.Fatal(err)
	}
	encode := func(options string) []byte {
		return mediatest.Run(t, "ffmpeg", strings.Fields("-v error -f lavfi -i sine=d=1 "+options+" -movflags empty_moov -f mp4 -")...)
	}
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	webtest.Ask[any](bea, "POST", "/api/messages", map[string]any{
		"channelId": path.Base(bea.PathOf("general")), "spans": []any{map[string]any{"type": "PLAINTEXT", "text": "From my phone"}},
		"attachments": []string{
			bea.Upload("IMG_1.HEIC", "image/heic", photo),
			bea.Upload("hevc.mp4", "video/mp4", encode("-f lavfi -i color=d=1 -c:v libx265 -x265-params log-level=none -tag:v hvc1")),
			bea.Upload("lossless.m4a", "audio/mp4", encode("-c:a alac")),
			bea.Upload("sound.mp4", "video/mp4", encode("-c:a aac")),
		},
	})
	bea.Until(`document.querySelector("img[alt='IMG_1.HEIC']")?.naturalWidth === 500`)
	for name, notice := range map[string]string{"hevc.mp4": "can't play", "lossless.m4a": "can't play", "sound.mp4": "only play"} {
		bea.Click("Play " + name)
		bea.Until(`document.querySelector("a[download='` + name + `'] [role=alert]")?.textContent.includes("` + notice + `")`)
	}
	bea.Resize(webtest.Phone)
	bea.Screenshot("phone-files")
	bea.ClickOn(`document.querySelector("img[alt='IMG_1.HEIC']")`)
	bea.Until(`document.querySelector("dialog img")?.naturalHeight === 1000`)
}

// TestHEICAsPicture chooses a photo that Chromium can't decode in each kind of field.
func TestHEICAsPicture(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	photo, err := os.ReadFile("../../../persistence/filecheck/picture/testdata/index-last.heic")
	if err != nil {
		t.Fatal(err)
	}
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	settings := path.Dir(bea.PathOf("general")) + "/settings/"
	bea.Open("/settings/profile")
	bea.Attach("Change avatar", "IMG_1.HEIC", photo)
	bea.Until(`document.querySelector("dialog canvas")?.getContext("2d").getImageData(9, 9, 1, 1).data[3] > 0`)
	bea.Click("Use image")
	bea.Until(`document.querySelector("[aria-label='Remove avatar']") !== null`)
	bea.Open(settings + "emoji")
	bea.Attach("", "boat.heic", photo)
	bea.See(":boat:")
	bea.Open(settings + "overview")
	bea.Attach("Choose icon", "misnamed.jpg", photo)
	bea.Until(`document.querySelector("img[src^='blob:']")?.naturalWidth === 500`)
}
