package browsertest

import (
	"bytes"
	"image"
	"image/png"
	"net/http"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// expiringTokens makes the server refuse the tokens in `expired`. The page keeps that of its last hello in `token`, and
// its first renewals get the answers of a busy server and of a captive portal.
const expiringTokens = `{
	const { send } = WebSocket.prototype, { fetch } = globalThis;
	Object.assign(globalThis, { expired: [], answers: [new Response("", { status: 503 }), new Response("<html>")] });
	WebSocket.prototype.send = function (text) {
		globalThis.token = JSON.parse(text).d?.token ?? globalThis.token;
		send.call(this, expired.reduce((text, token) => text.replace(token, "expired"), text));
	};
	globalThis.fetch = async (path, options) => (path === "/api/auth/refresh" && answers.shift()) || fetch(path, options);
}`

func TestTabRenewsItsToken(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	var hasCookieExpired atomic.Bool
	server := webtest.Start(t)
	proxy := server.NewProxy(t, func(r *http.Request) {
		if r.URL.Path == "/api/auth/refresh" {
			hasCookieExpired.Store(false)
		} else if hasCookieExpired.Load() {
			r.Header.Del("Cookie")
		}
	})
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := proxy.Front.Join(t, webtest.Desktop, "oskar", bea.Invite())
	oskar.RunOnLoad(expiringTokens)
	oskar.StartOpening("/")
	oskar.Until(`globalThis.answers?.length === 0`)
	bea.Say("Before the nap") // only now: the page shows stored messages before it has a token
	oskar.See("Before the nap")

	oskar.Until(`expired.push(token), answers.push(new Response("", { status: 429, headers: { "Retry-After": 1 } }))`)
	proxy.Stop()
	bea.Say("During the nap")
	proxy.Start()
	oskar.See("During the nap")

	// The socket can also outlast the cookie for images.
	var pixel bytes.Buffer
	if err := png.Encode(&pixel, image.NewGray(image.Rect(0, 0, 1, 1))); err != nil {
		t.Fatal(err)
	}
	id := bea.Upload("pixel.png", "image/png", pixel.Bytes())
	webtest.Ask[any](bea, "POST", "/api/messages", map[string]any{
		"channelId": path.Base(oskar.PathOf("announcements")), "attachments": []string{id},
		"spans": []map[string]string{{"type": "PLAINTEXT", "text": "An image"}},
	})
	hasCookieExpired.Store(true)
	oskar.Until(`new Promise((onerror) => document.body.append(
		globalThis.image = Object.assign(new Image(), { onerror, src: "/api/file/` + id + `" }))).then(Boolean)`)
	oskar.Until(`Date.now = ((now) => () => now() + 3600_000)(Date.now), document.dispatchEvent(new Event("visibilitychange"))`)
	oskar.Until(`image.naturalWidth > 0`)
}

// listenToCall makes hears() say whether the voice that the page has received last is audible.
const listenToCall = `(() => {
	const { play } = HTMLMediaElement.prototype, context = new AudioContext(), ear = new AnalyserNode(context, { fftSize: 16384 });
	Audio.prototype.play = function () {
		if (this.srcObject?.active) (globalThis.source = context.createMediaStreamSource(this.srcObject)).connect(ear);
		context.resume();
		return play.call(this);
	};
	const samples = new Float32Array(ear.fftSize);
	globalThis.hears = () => (ear.getFloatTimeDomainData(samples), samples.some((sample) => sample > 0.05));
	return true;
})()`

// TestMicrophoneDuringOutage compares what oskar's client says with what bea hears, while only his media gets through.
func TestMicrophoneDuringOutage(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	var hasCallTokenExpired atomic.Bool
	server := webtest.StartWithCalls(t)
	proxy := server.NewProxy(t, func(r *http.Request) {
		if hasCallTokenExpired.Load() && r.URL.Query().Has("access_token") {
			r.URL.RawQuery = strings.Replace(r.URL.RawQuery, "access_token=", "access_token=expired", 1)
			hasCallTokenExpired.Store(!strings.HasSuffix(r.URL.Path, "/validate")) // there the library learns the reason
		}
		if r.URL.Path == "/api/auth/logout" {
			<-r.Context().Done()
		}
	})
	window := webtest.Window{Width: 900, Height: 600}
	bea := server.NewVisitor(t, window)
	bea.SetUp("bea", "Heron & Hull")
	oskar := proxy.Front.Join(t, window, "oskar", bea.Invite())
	for _, p := range []*webtest.Person{bea, oskar} {
		p.Until(fakeMicrophone + "&&" + listenToCall + "&&" + watchTimers)
		p.Click("voice-chat")
	}
	const heard, silent, released = `hears()`, `!hears()`, `microphones.every((track) => track.readyState === "ended")`
	bea.Until(heard)
	oskar.Until(heard)

	proxy.Stop()
	oskar.Until(`expire(30_000), sees("others in the call may still hear you")`)
	oskar.Screenshot("call-stalled")
	oskar.Click("Mute")
	oskar.See("Your microphone is muted")
	bea.Until(silent)
	oskar.Click("Unmute")
	bea.Until(heard)
	oskar.Press("Escape")
	oskar.Click("Deafen")
	bea.Until(silent)
	oskar.Until(silent)

	hasCallTokenExpired.Store(true)
	oskar.Until(`delete globalThis.source`)
	proxy.Start()
	oskar.Until(`!!globalThis.source`) // he has joined again, with a new token
	oskar.SeeNot("Reconnecting…")
	if webtest.Eval[bool](bea, heard) || webtest.Eval[bool](oskar, heard) {
		t.Error("reconnecting has ended the deafening")
	}
	oskar.Click("Undeafen")
	bea.Until(heard)
	oskar.Until(heard)

	oskar.Click("voice-chat")
	oskar.Click("Devices")
	oskar.Click("Push to talk")
	oskar.Press("Escape")
	talkKey := func(event string) {
		oskar.Until(`document.body.dispatchEvent(new KeyboardEvent("` + event + `", { key: "F8", code: "F8", bubbles: true }))`)
	}
	proxy.Stop()
	for range 2 {
		talkKey("keyup")
		bea.Until(silent)
		talkKey("keydown")
		bea.Until(heard)
	}
	oskar.Click("Leave")
	oskar.Until(released)
	bea.Until(silent)

	// Without the call, the tab still shows what another one does with the microphone.
	oskar.Until(`localStorage.muted = "yes", dispatchEvent(new StorageEvent("storage", { key: "muted" }))`)
	oskar.Click("Unmute")

	proxy.Start()
	oskar.Resize(webtest.Desktop)
	oskar.Click("general")
	oskar.Click("voice-chat")
	oskar.Until("!" + released)
	oskar.Go("/settings/profile")
	talkKey("keydown")
	bea.Until(heard)
	oskar.Click("Log out") // the proxy never passes it on
	oskar.Until(released)
	bea.Until(silent)
}
