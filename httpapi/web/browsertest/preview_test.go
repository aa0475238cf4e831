package browsertest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/service/gif/giftest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestPreviewsAndGIFs lets a preview arrive above the visible messages, which must not move. Then its author removes it
// and sends a GIF, on a phone.
func TestPreviewsAndGIFs(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	api := giftest.Start(t)
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `<html><meta property="og:title" content="How to plank a hull"><meta property="og:site_name" content="Boat Notes">
			<meta property="og:description" content="Steam the larch for an hour per inch, and have every clamp ready before you open the box.">
			<meta property="og:image" content="%s/media/3/600/a.gif">`, strings.TrimSuffix(api, "/v2"))
	}))
	t.Cleanup(site.Close)
	server := webtest.Start(t, "--link-previews", "on", "--outbound-allow", "127.0.0.1", "--outbound-deny", "0.0.0.0/0,::/0",
		"--gif-api-url", api, "--gif-api-key", giftest.Key)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUpInstance("bea", "Heron & Hull")
	channel := bea.PathOf("general")
	bea.Open(channel)
	bea.Until(`document.querySelector("textarea") !== null`)
	bea.Post(channel, "Read this")
	for n := range 8 {
		bea.Post(channel, fmt.Sprintf("Plank %d%s", n, strings.Repeat("\nand a rivet", 9)))
	}
	bea.See("Plank 7")
	webtest.Eval[bool](bea, listScript)
	first := webtest.Eval[string](bea, `rows().find((row) => row.innerText.includes("Read this")).dataset.message`)
	webtest.Eval[float64](bea, `moves(() => scrollList(-200))`)
	webtest.Eval[bool](bea, `(globalThis.moved = moves(async () => {
		while (!view.querySelector("article")) await new Promise(requestAnimationFrame);
	}), true)`)
	webtest.Ask[any](bea, "PATCH", "/api/messages/"+first, map[string]any{
		"spans": []any{map[string]any{"type": "PLAINTEXT", "text": "Read this: " + site.URL}},
	})
	if moved := webtest.Eval[float64](bea, `moved`); moved > 1 {
		t.Errorf("the visible messages moved by %g px", moved)
	}
	webtest.Eval[bool](bea, `(view.scrollTop = 0, true)`)
	bea.Until(`view.querySelector("article img").naturalWidth === 600`)
	bea.Screenshot("preview")
	bea.Resize(webtest.Phone)
	bea.Until(`document.querySelector("article").getBoundingClientRect().right < innerWidth`)
	bea.Screenshot("preview-phone")

	bea.Click("Remove preview")
	bea.See("Remove preview?")
	bea.ClickOn(`[...document.querySelectorAll("dialog[open] button")].at(-1)`)
	bea.SeeNot("How to plank a hull")
	bea.Until(fmt.Sprintf(`document.activeElement.dataset.message === %q`, first))

	bea.Click("More tools")
	bea.Click("Send GIF")
	bea.Until(`document.querySelector("[aria-label='featured 0'] img")?.naturalWidth > 0`)
	bea.Fill("Search GIFs", "heron")
	bea.Until(`document.querySelector("[aria-label='heron 1'] img")?.naturalWidth > 0`)
	bea.Screenshot("gifs")
	bea.Click("heron 1")
	bea.Until(`document.querySelector("[data-message] img[alt^='Image from']")?.naturalWidth === 320`)
	bea.SeeNot("a.gif")
	bea.Screenshot("gif-sent")
}
