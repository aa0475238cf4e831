package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// blockSignaling sends the WebSockets of calls to a path that doesn't upgrade them, as a badly configured proxy does.
const blockSignaling = `globalThis.WebSocket = class extends WebSocket {
	constructor(url, protocols) { super(String(url).replace("/rtc", "/healthz"), protocols); }
}, true`

// watchTimers lets a test run the page's pending timers of a given length early, with expire(ms).
const watchTimers = `(() => {
	const timers = new Map(), { setTimeout, clearTimeout } = globalThis;
	globalThis.setTimeout = (callback, ms, ...args) => {
		const run = () => (globalThis.clearTimeout(id), callback(...args)), id = setTimeout(run, ms);
		timers.set(id, { ms, run });
		return id;
	};
	globalThis.clearTimeout = (id) => (timers.delete(id), clearTimeout(id));
	globalThis.expire = (ms) => [...timers.values()].filter((timer) => timer.ms === ms).map(({ run }) => run()).length > 0;
	return true;
})()`

// TestConnectionTest closes one port after the other, and expects the test to name it.
func TestConnectionTest(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server, firewall := webtest.StartBehindFirewall(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Go("/instance/calls")
	bea.Until(`navigator.mediaDevices.getUserMedia = () => console.error("the test asked for a microphone"), true`)

	firewall.Allow(t, "tcp 443", "udp 7882")
	bea.Click("Test connection")
	bea.See("UDP: working")
	bea.See("Allow incoming TCP port 7881")

	firewall.Allow(t, "tcp 443", "tcp 7881")
	bea.Click("Test connection")
	bea.See("Allow incoming UDP port 7882")
	bea.See(webtest.PublicAddress + ":7882")
	bea.See("TCP: working")
	bea.See("TURN over TLS: working")
	bea.Screenshot("connection-test")
}

// TestFailedCallSaysWhy removes one obstacle after the other until a call connects, and then cuts the call off.
func TestFailedCallSaysWhy(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server, firewall := webtest.StartBehindFirewall(t, "--media-turn", "off")
	server.ExpectRateLimit("voice.reportFailure") // the first two attempts can fail within one second
	firewall.Allow(t, "tcp 443")
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Until(`globalThis.real = { RTCPeerConnection, WebSocket }, delete globalThis.webkitRTCPeerConnection, delete globalThis.RTCPeerConnection`)
	bea.Until(blockSignaling)
	bea.Click("voice-chat")
	bea.See("Calls need WebRTC")

	bea.Until(`globalThis.RTCPeerConnection = real.RTCPeerConnection, true`)
	bea.Click("Try again")
	bea.See("blocking the call's WebSocket connection")

	bea.Until(`globalThis.WebSocket = real.WebSocket, true`)
	bea.Click("Try again")
	bea.See("Audio and video can't get through")
	bea.Screenshot("call-failed")
	bea.Resize(webtest.Phone)
	bea.Click("Test connection")
	bea.See("TURN over TLS: not set up")
	bea.Screenshot("call-failed-test")
	bea.Until(`navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }, true`)
	bea.Click("Copy result")
	bea.Until(`["UDP port 7882", "TCP port 7881", "--media-turn"].every((part) => globalThis.copied?.includes(part))`)
	bea.Press("Escape")
	bea.Resize(webtest.Desktop)

	firewall.Allow(t, "tcp 443", "udp 7882")
	bea.Click("Try again")
	bea.See("No one else is here yet")

	bea.Until(watchTimers)
	firewall.Allow(t, "tcp 443")
	bea.See("Reconnecting…")
	bea.Settle()
	bea.Until(`expire(30_000)`)
	bea.See("Your call has connection problems")
	firewall.Allow(t, "tcp 443", "udp 7882")
	bea.SeeNot("Your call has connection problems")
	bea.See("No one else is here yet")
}
