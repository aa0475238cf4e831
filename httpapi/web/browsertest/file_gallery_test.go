package browsertest

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"image/jpeg"
	"path"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// uploadPhoto uploads a JPEG that is wider than its thumbnail.
func uploadPhoto(t *testing.T, p *webtest.Person, name string) string {
	t.Helper()
	photo := image.NewRGBA(image.Rect(0, 0, 1200, 800))
	for i := range 1200 * 800 {
		x, y := i%1200, i/1200
		photo.SetRGBA(x, y, color.RGBA{R: byte(x / 5), G: byte(y / 4), B: name[0] * 50, A: 255})
	}
	var b bytes.Buffer
	if err := jpeg.Encode(&b, photo, nil); err != nil {
		t.Fatal(err)
	}
	return p.Upload(name, "image/jpeg", b.Bytes())
}

// sendFiles sends a message to the channel or DM with this path, and returns its ID.
func sendFiles(p *webtest.Person, to, text string, files ...string) string {
	place := "channelId"
	if strings.HasPrefix(to, "/dm/") {
		place = "directMessageGroupId"
	}
	return webtest.Ask[struct{ ID string }](p, "POST", "/api/messages", map[string]any{
		place: path.Base(to), "spans": []any{map[string]string{"type": "PLAINTEXT", "text": text}}, "attachments": files,
	}).ID
}

func thumbnailOf(name string) string {
	return fmt.Sprintf(`document.querySelector("[role=img][aria-label='%s'] img")`, name)
}

// TestMessagePreviews shows one message in the inbox, the saved messages, the pins and the search.
func TestMessagePreviews(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	oskar.Go("/inbox")
	oskar.Until(`document.documentElement.dataset.motion = "less"`)
	idOf := func(name string) string {
		return webtest.Ask[struct{ ID string }](bea, "GET", "/api/users/username/"+name, nil).ID
	}
	var animation bytes.Buffer
	if err := gif.Encode(&animation, image.NewGray(image.Rect(0, 0, 30, 20)), nil); err != nil {
		t.Fatal(err)
	}
	general, spoiler := bea.PathOf("general"), uploadPhoto(t, bea, "SPOILER_winner.jpg")
	id := webtest.Ask[struct{ ID string }](bea, "POST", "/api/messages", map[string]any{
		"channelId": path.Base(general),
		"spans": []any{
			map[string]string{"type": "USER_MENTION", "userId": idOf("oskar"), "text": "@oskar"},
			map[string]string{"type": "PLAINTEXT", "text": " The regatta went to ||the winner||"},
		},
		"attachments": []string{
			uploadPhoto(t, bea, "start.jpg"), spoiler, bea.Upload("wave.gif", "image/gif", animation.Bytes()),
			bea.Upload("results.txt", "text/plain", []byte("1. Heron")),
		},
	}).ID
	check := func(name string) {
		t.Helper()
		oskar.Until(thumbnailOf("start.jpg") + `?.naturalWidth === 320`)
		oskar.Until(thumbnailOf("wave.gif") + `?.src.startsWith("data:")`)
		oskar.Until(`document.querySelector("[role=img][aria-label=Spoiler]") && sees("results.txt")`)
		if webtest.Eval[bool](oskar, `performance.getEntriesByType("resource").some(({ name }) => name.includes("`+spoiler+`"))`) {
			t.Errorf("%s: the spoiler was loaded", name)
		}
		if name != "pins" && webtest.Eval[bool](oskar, thumbnailOf("start.jpg")+`.closest("li").innerHTML.includes("winner")`) {
			t.Errorf("%s gives the spoiler away", name)
		}
		checkAccessibility(t, oskar, screen{name: name, part: pane})
		oskar.Screenshot("preview-" + name)
	}
	check("new-notification")
	oskar.Open("/inbox")
	oskar.Until(`document.documentElement.dataset.motion = "less"`)
	oskar.Go("/saved")
	webtest.Ask[any](oskar, "PUT", "/api/saved-messages/"+id, map[string]any{})
	check("saved")
	oskar.Go("/inbox")
	oskar.See("mentioned you")
	check("inbox")

	webtest.Ask[any](bea, "POST", "/api/moderation/pin/"+id, map[string]any{})
	oskar.Go(general)
	oskar.Click("Pinned messages")
	check("pins")
	oskar.Press("Ctrl+Shift+F")
	oskar.Fill("Search messages", "regatta")
	oskar.See("1 message")
	check("search")

	server.ExecSQL(t, `UPDATE community SET audience = 'OPEN'`)
	dm := webtest.Ask[struct{ ID string }](bea, "POST", "/api/direct-messages", map[string]any{"userIds": []string{idOf("oskar")}}).ID
	oskar.Go("/inbox")
	sendFiles(bea, "/dm/"+dm, "Look", uploadPhoto(t, bea, "unasked.jpg"))
	oskar.Until(`document.querySelector("[role=img][aria-label^='From a stranger']") && !` + thumbnailOf("unasked.jpg"))

	oskar.Go("/saved")
	oskar.See("The regatta")
	webtest.Ask[any](oskar, "POST", "/api/users/block/"+idOf("bea"), nil)
	oskar.Until(`sees("Blocked message") && !sees("The regatta") && !` + thumbnailOf("start.jpg"))
}

func TestFileGallery(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	bea.Click("Media and files")
	bea.See("No images or videos yet")

	const tiles = `document.querySelectorAll("aside li")`
	clip := mediatest.Run(t, "ffmpeg", strings.Fields("-v error -f lavfi -i testsrc=d=1 -c:v libvpx -f webm -")...)
	dock := uploadPhoto(t, bea, "dock.jpg")
	sendFiles(bea, general, "At the dock", dock, uploadPhoto(t, bea, "SPOILER_end.jpg"), bea.Upload("launch.webm", "video/webm", clip))
	sendFiles(bea, general, "The plan", bea.Upload("plan.txt", "text/plain", []byte("Row.")), uploadPhoto(t, bea, "map.jpg"))
	mistake := sendFiles(bea, general, "Wrong one", uploadPhoto(t, bea, "cat.jpg"))
	bea.Until(tiles + `.length === 5`)
	webtest.Ask[any](bea, "DELETE", "/api/messages/"+mistake, nil)
	bea.Until(tiles + `.length === 4 && ` + thumbnailOf("dock.jpg") + `?.naturalWidth === 320`)

	// The grid has map.jpg, dock.jpg and the spoiler, and the video below them.
	for _, key := range []string{"Tab", "ArrowRight", "ArrowRight", "Enter"} {
		bea.Press(key)
	}
	bea.Until(thumbnailOf("SPOILER_end.jpg") + `?.naturalWidth === 320`)
	bea.Press("ArrowDown")
	bea.Press("Enter")
	bea.Until(`document.querySelector("dialog[open] video")?.videoWidth === 320`)
	bea.Screenshot("gallery-video")
	bea.Press("ArrowRight")
	bea.Until(`document.querySelector("dialog[open] img[alt='map.jpg']")?.naturalWidth === 1200`)
	bea.Press("Escape")
	bea.Until(`document.activeElement.ariaLabel === "launch.webm"`)
	checkAccessibility(t, bea, screen{name: "gallery", part: pane})
	bea.Screenshot("gallery")
	bea.Click("Files")
	bea.Until(tiles + `.length === 1 && document.querySelector("aside a[download='plan.txt']")`)
	checkAccessibility(t, bea, screen{name: "gallery of files", part: pane})
	bea.Screenshot("gallery-files")

	phone := bea.SecondTab(webtest.Phone)
	phone.Open(general)
	phone.See("The plan")
	server.ExecSQL(t, `WITH m AS (
			INSERT INTO message (id, channel_id, seq, sent_at)
			SELECT gen_random_uuid(), $1, 1000 + n, to_timestamp(1e9 + n / 40) FROM generate_series(1, 70) AS n RETURNING id)
		INSERT INTO message_attachment (id, message_id, file_id) SELECT id, id, $2 FROM m`, path.Base(general), dock)
	phone.Click(panelsButton)
	phone.Click("Media and files")
	phone.Until(thumbnailOf("dock.jpg") + `?.naturalWidth === 320`)
	phone.Screenshot("gallery-phone")
	phone.Until(`document.querySelector("aside ul").parentElement.scrollTo(0, 1e6), ` + tiles + `.length === 74 && !sees("Show older")`)
	phone.Until(tiles + `[0].scrollIntoView(), true`)
	phone.ClickOn(tiles + `[0].firstChild`)
	phone.See("1 of 73")
	phone.Screenshot("gallery-viewer-phone")
	phone.Click("Jump to message")
	phone.Until(`!document.querySelector("aside, dialog[open]") && sees("The plan")`)
}
