package browsertest

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// slowScreen makes a page share its screen with few pixels and frames, which saves CPU time.
const slowScreen = `(() => {
	const devices = navigator.mediaDevices, real = devices.getDisplayMedia.bind(devices);
	devices.getDisplayMedia = () => real({ video: { height: 180, frameRate: 5 } });
})();`

// TestCallResumes takes the choices of two users through a reload and an upgrade.
func TestCallResumes(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	const showsPing = `document.querySelector("main [aria-label*='connection, ping']")?.checkVisibility()`
	server := webtest.StartWithCalls(t)
	var isUpgraded atomic.Bool
	proxy := server.NewProxy(t, func(r *http.Request) {
		if isUpgraded.Load() && strings.HasPrefix(r.URL.Path, "/assets/") {
			t.Log("gone after the upgrade:", r.URL.Path)
			r.URL.Path = "/assets/gone.js"
		}
	})
	oskar := server.NewVisitor(t, webtest.Window{Width: 900, Height: 600})
	oskar.SetUp("oskar", "Heron & Hull")
	bea := proxy.Front.Join(t, webtest.Window{Width: 1100, Height: 600}, "bea", oskar.Invite())
	bea.RunOnLoad(alertProbes + slowScreen)
	bea.Open("/")
	bea.Click("Deafen")
	for _, p := range []*webtest.Person{bea, oskar} {
		p.Click("voice-chat")
	}
	oskar.Resize(webtest.Phone)
	oskar.Until(showsPing)
	oskar.Screenshot("call-ping-strip")
	oskar.Go("/call")
	bea.Go("/call")
	bea.Until(showsPing)
	bea.Click("Share screen")
	bea.Click("Start replay")
	bea.See("Recording your screen")
	oskar.Click("Watch stream")
	oskar.Click("Enlarge oskar")
	oskar.Open("/call")
	oskar.Until(`document.querySelector("[data-tile]")?.textContent.includes("oskar (you)")`)
	oskar.Until(`find("control", "Stop watching")`)
	oskar.Screenshot("call-ping-phone")

	bea.Click("Turn camera on")
	bea.Open("/call")
	bea.See("Your screen share and replay stopped")
	bea.Screenshot("share-interrupted")
	bea.Click("Turn camera off")
	bea.Click("Share again")
	bea.See("Your replay restarted")
	bea.Click("Dismiss message")

	server.Kill()
	isUpgraded.Store(true)
	bea.See("Lost the connection to the call")
	bea.Until(`hasPlayed("lost")`)
	server.Launch(t)
	bea.See("You're back in the call")
	bea.Until(`hasPlayed("restored")`)
	bea.See("Your replay restarted")

	// The server has none of the page's code anymore. A page older than this reloads for it, but not in a call.
	bea.Until(`performance.now() > 10_000`)
	bea.Go("/friends")
	bea.See("Reloading will briefly interrupt your call")
	bea.Go("/settings/voice")
	bea.See("Noise suppression")
	bea.Go("/call")
	webtest.Eval[bool](bea, fakeMicrophone)
	webtest.Eval[bool](oskar, recordPlayback)
	bea.Click("Undeafen") // opens the microphone for the first time
	oskar.Until(hearsTone)
	bea.See("Create clip")
	bea.Click("Create clip")
	bea.See("New clip")
}

// TestCallSendsNothingUnexpected covers another tab's settings, a slow reload and a device that sleeps.
func TestCallSendsNothingUnexpected(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	const skipSeconds = `(seconds => { const now = Date.now; Date.now = () => now() + 1000 * seconds; })`
	const showsCamera = `document.querySelector("[data-tile] video")?.videoWidth > 0`
	oskar := webtest.StartWithCalls(t).NewVisitor(t, webtest.Window{Width: 1100, Height: 600})
	oskar.SetUp("oskar", "Heron & Hull")
	oskar.Click("voice-chat")
	oskar.Go("/settings/voice")
	webtest.Eval[bool](oskar, `dispatchEvent(new StorageEvent("storage", { key: "call", newValue: '{"mode":"key"}' }))`)
	oskar.See("Release delay")

	oskar.Go("/call")
	oskar.Click("Turn camera on")
	oskar.Until(showsCamera)
	oskar.RunOnLoad(skipSeconds + `(21)`)
	oskar.Open("/call")
	oskar.Until(`find("control", "Unmute")`)
	oskar.Click("Turn camera on")
	oskar.Until(showsCamera)

	webtest.Eval[bool](oskar, `window.camera = document.querySelector("[data-tile] video").srcObject.getTracks()[0], true`)
	webtest.Eval[bool](oskar, skipSeconds+`(121), true`)
	oskar.See("You're no longer in the call")
	oskar.Until(`camera.readyState === "ended"`)
}
