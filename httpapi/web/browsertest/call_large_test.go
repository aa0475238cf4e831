package browsertest

import (
	_ "embed"
	"fmt"
	"path"
	"slices"
	"testing"

	"github.com/livekit/protocol/livekit"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/gallery.js
var galleryProbes string

// TestLargeCall has a user join more members than fit on a page. Those who joined last have their cameras on.
func TestLargeCall(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	size, cameras, frame := testenv.Size(30, 50), testenv.Size(10, 30), keyFrame(t)
	server := webtest.StartWithCalls(t)
	bea := server.NewVisitor(t, webtest.Window{Width: 1366, Height: 768})
	bea.SetUpInstance("bea", "Heron & Hull")
	server.ExecSQL(t, members)
	server.Kill() // the server may have cached the members of the community
	server.Launch(t)
	channel := bea.PathOf("voice-chat")
	crowd, hasVideo := make([]participant, size), map[string]bool{"member1's screen": true}
	for i := range crowd {
		crowd[i] = joinAsMember(t, server, path.Base(channel), i+1)
		if i >= size-cameras {
			crowd[i].sendVideo(t, livekit.TrackSource_CAMERA, frame)
			hasVideo[fmt.Sprint("member", i+1)] = true
		}
	}
	// A viewer counts once, and only as themselves.
	streamer := crowd[0].LocalParticipant.Identity()
	crowd[1].LocalParticipant.SetMetadata(fmt.Sprintf(`{"watching":[%q,%[1]q],"id":%q}`, streamer, crowd[2].LocalParticipant.Identity()))
	crowd[2].LocalParticipant.SetMetadata(`{"watching":7}`)

	bea.RunOnLoad(`localStorage.muted = "yes";` + streamProbes + galleryProbes)
	bea.Open(channel)
	bea.Click("Join call")
	bea.See("Page 1 of")
	bea.Until(fmt.Sprintf(`!document.querySelector("[data-tile]:nth-child(-n + %d):not(:has(video))")`, cameras))
	checkPages(t, bea, "laptop", size+1, hasVideo)

	before, n := webtest.Eval[[]string](bea, `tiles()`), size-cameras
	for slices.Contains(before, fmt.Sprint("member", n)) {
		n--
	}
	speaker := fmt.Sprint("member", n)
	crowd[n-1].speak(t)
	bea.Until(fmt.Sprintf(`tiles().includes(%q)`, speaker))
	after, want := webtest.Eval[[]string](bea, `tiles()`), slices.Clone(before)
	want[slices.Index(after, speaker)] = speaker
	if !slices.Equal(after, want) {
		t.Errorf("the first page changed from %q to %q, want %s to replace one tile", before, after, speaker)
	}

	crowd[0].sendVideo(t, livekit.TrackSource_SCREEN_SHARE, frame)
	bea.Click("Watch stream")
	bea.Click("2 viewers")
	bea.Until(`[...document.querySelectorAll("[role=menuitem] bdi")].map((name) => name.innerText).join() === "member2,bea"`)
	bea.Screenshot("large-call-viewers")
	bea.Press("Escape")
	crowd[1].Disconnect()
	bea.Until(`!!find("control", "1 viewer")`)
	checkPages(t, bea, "laptop-stream", size+1, hasVideo)
	checkAccessibility(t, bea, screen{name: "large call", part: "[data-stage]"})
	bea.Click("Full screen")
	bea.Until(`receivesVisible(1)`)
	webtest.Eval[bool](bea, `document.exitFullscreen().then(() => true)`)

	bea.Click("general")
	bea.Until(`receivesVisible(0)`)
	bea.Resize(webtest.Phone)
	bea.Go("/call")
	if testenv.IsSoak() {
		checkPages(t, bea, "phone-stream", size+1, hasVideo)
	}
	bea.Click("Enlarge member1's screen")
	bea.Until(`document.activeElement.ariaLabel === "Enlarge member1's screen" && document.activeElement.ariaPressed === "false"`)
	checkPages(t, bea, "phone", size+1, hasVideo)
}

// checkPages turns all pages by keyboard. Together they must show every tile, and each must receive only its own videos.
func checkPages(t *testing.T, p *webtest.Person, layout string, wantTiles int, hasVideo map[string]bool) {
	t.Helper()
	p.Until(`select(find("control", "Next page"))`)
	seen := map[string]bool{}
	for page := 1; page == 1 || !p.Sees("Page 1 of"); page++ {
		p.Until(`tiles().length === document.querySelectorAll("[data-tile]").length && !tiles().includes("")`)
		names, videos := webtest.Eval[[]string](p, `tiles()`), 0
		for _, name := range names {
			seen[name] = true
			if hasVideo[name] {
				videos++
			}
		}
		p.Until(fmt.Sprintf(`receivesVisible(%d)`, videos))
		t.Logf("%s, page %d: %d tiles, %d videos received", layout, page, len(names), videos)
		if page == 1 {
			p.Screenshot("large-call-" + layout)
		}
		p.Press("Enter")
	}
	if len(seen) != wantTiles {
		t.Errorf("%s: the pages show %d tiles, want %d: %v", layout, len(seen), wantTiles, seen)
	}
}
