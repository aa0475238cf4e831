package browsertest

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestMainFlowInWebKit has two users of Safari's engine set up a server, join with an invite, and talk.
func TestMainFlowInWebKit(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewWebKitVisitor(t)
	bea.Open(server.SetupPath(t))
	bea.Fill("Username", "bea")
	bea.Fill("Password", webtest.Password)
	bea.Fill("Community name", "Heron")
	bea.Click("Create Heron")
	bea.See("No messages yet")
	code := bea.Until(`ask("GET", "/api/community/mine")
		.then(([{ id }]) => ask("POST", "/api/invite", { communityIds: [id] })).then(({ code }) => code)`)

	oskar := server.NewWebKitVisitor(t)
	oskar.Open("/join/" + strings.Trim(string(code), `"`))
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.See("general")
	bea.Say("Is the **kettle** on?")
	oskar.See("Is the kettle on?")

	const showsReply = `[...document.querySelectorAll("[data-message]")]
		.some(({ innerText }) => innerText.includes("Is the kettle on?") && innerText.includes("Always."))`
	oskar.Hover(`[...document.querySelectorAll("[data-message]")].find(({ innerText }) => innerText.includes("kettle"))`)
	oskar.Click("Reply")
	oskar.See("Replying to bea")
	oskar.Say("Always.")
	bea.Until(showsReply)

	bea.Click("Create poll")
	bea.Fill("Question", "Which tea?")
	bea.Fill("Answer 1", "Assam")
	bea.Fill("Answer 2", "Mint")
	bea.Press("Enter")
	oskar.Click("Assam")
	bea.See("100%")

	const showsPicture = `document.querySelector("[data-message] img[alt='plan.png']")?.naturalWidth > 0`
	oskar.Attach("Attach files", "plan.png", picture(t))
	oskar.Click("Send")
	bea.Until(showsPicture)

	bea.Open("/")
	bea.Until(showsReply)
	bea.See("100%")
	bea.Until(showsPicture)
	bea.Click("Jump to")
	bea.Fill("Jump to", "p")
	bea.Until(`document.querySelector("dialog [role=listbox]").clientHeight > 60`)
}

// TestWebKitRetriesFailedDownloads exists because WebKit can remember a failed preload, even after a reload.
func TestWebKitRetriesFailedDownloads(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	var requestsForTexts atomic.Int32
	proxy := server.NewProxy(t, func(r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/assets/texts-") && requestsForTexts.Add(1) == 1 {
			r.URL.Path = "/assets/gone.js"
		}
	})
	bea := proxy.Front.NewWebKitVisitor(t)
	bea.Open(server.SetupPath(t))
	bea.Fill("Username", "bea")
	bea.Fill("Password", webtest.Password)
	bea.Fill("Community name", "Heron")
	bea.Click("Create Heron")
	bea.See("No messages yet")

	proxy.Stop()
	bea.Until(`(history.pushState(null, "", "/settings/profile"), dispatchEvent(new PopStateEvent("popstate")))`)
	bea.See("This page will load once you're reconnected.")
	bea.Until(`performance.getEntriesByType("resource").filter(({ name }) => name.includes("account-texts-")).length > 2`)
	proxy.Start()
	bea.See("Display name")
}
