package browsertest

import (
	"fmt"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

const newPublicAddress = "203.0.113.6"

// watchHomeCall needs watchPeers. hearsFrom() returns the announced address, or "TURN", from which sound arrives now.
const watchHomeCall = `(() => {
	async function sample() {
		const stats = await [...peers].findLast((peer) => peer.connectionState === "connected")?.getStats();
		const audio = [...stats?.values() ?? []].findLast((s) => s.type === "inbound-rtp" && s.totalAudioEnergy > 0);
		const pair = audio && stats.get(stats.get(audio.transportId).selectedCandidatePairId);
		if (!pair) return {};
		const local = stats.get(pair.localCandidateId), remote = stats.get(pair.remoteCandidateId);
		return { packets: audio.packetsReceived, from: local.relayProtocol ? "TURN" : remote.candidateType === "host" && remote.address };
	}
	globalThis.hearsFrom = async () => {
		const before = await sample();
		await new Promise((resolve) => setTimeout(resolve, 200));
		const after = await sample();
		return after.packets > before.packets + 3 && after.from;
	};
	Object.assign(globalThis, { callSockets: new Set(), chatSockets: new Set() });
	const { send } = WebSocket.prototype;
	WebSocket.prototype.send = function (data) { (this.protocol ? chatSockets : callSockets).add(this); send.call(this, data); };
	return true;
})()`

// showsAddressWarning closes the warning about this machine's disk, if there is one, because the bar shows only the first.
const showsAddressWarning = `[...document.querySelectorAll("p[role=status]:has(+ button + button)")]
	.find((warning) => /disk/i.test(warning.textContent))?.parentElement.lastElementChild.click(),
	sees("Calls from the internet may not connect")`

// startHomeCall has bea join from the LAN while DNS fails, and then oskar from the internet.
func startHomeCall(t *testing.T, home *webtest.Home) (bea, oskar *webtest.Person) {
	t.Helper()
	window := webtest.Window{Width: 900, Height: 600}
	bea = home.Inside.NewVisitor(t, window)
	bea.SetUp("bea", "Heron & Hull")
	bea.Until(showsAddressWarning)
	bea.Until(fakeMicrophone + "&&" + watchPeers + "&&" + watchHomeCall)
	bea.Click("voice-chat")
	bea.See("No one else is here yet")

	home.DNS.Answer(webtest.PublicAddress)
	oskar = home.Outside.Join(t, window, "oskar", bea.Invite())
	oskar.Until(`new Promise((resolve) => setTimeout(resolve, 500)) // stays below the rate limit
		.then(() => ask("GET", "/api/voice/diagnostics/media-address")).then((check) => !check.warning)`)
	oskar.Until(fakeMicrophone + "&&" + watchPeers + "&&" + watchHomeCall)
	oskar.Click("voice-chat")
	return bea, oskar
}

func awaitHomeAudio(t *testing.T, after string, inside, outside *webtest.Person, outsidePath string) {
	t.Helper()
	began := time.Now()
	outside.Until(fmt.Sprintf(`await hearsFrom() === %q`, outsidePath))
	inside.Until(fmt.Sprintf(`await hearsFrom() === %q`, webtest.LANAddress))
	audioAfter := time.Since(began)
	outside.SeeNot("Reconnecting…")
	t.Logf("after %s: audio in %.1f s, shown as connected in %.1f s", after, audioAfter.Seconds(), time.Since(began).Seconds())
}

// TestCallAtHome keeps a call between the LAN and the internet going while both ends change their address.
func TestCallAtHome(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	home := webtest.StartAtHome(t, "--media-address", "chat.test")
	bea, oskar := startHomeCall(t, home)
	awaitHomeAudio(t, "joining", bea, oskar, webtest.PublicAddress)
	bea.Until(`[...chatSockets][0].close(), chatSockets.size === 2`)

	home.DNS.Answer("")
	oskar.Until(`setInterval(() => { globalThis.wasTold ||= sees("Reconnecting…"); }, 250), true`)
	home.ChangeOutsideNetwork(t)
	awaitHomeAudio(t, "a change of networks", bea, oskar, webtest.PublicAddress)
	oskar.Until(`wasTold && chatSockets.size > 1`)

	home.Forward(t, newPublicAddress, "443, 7881, 7882")
	home.DNS.Answer(newPublicAddress)
	awaitHomeAudio(t, "a new public address", bea, oskar, newPublicAddress)
	if n := webtest.Eval[int](bea, `callSockets.size`); n != 1 {
		t.Errorf("bea's call has connected %d times, although only her chat was interrupted", n)
	}
}

func TestTURNAtHome(t *testing.T) {
	testenv.Part(t, "long")
	t.Parallel()
	home := webtest.StartAtHome(t, "--media-address", "chat.test", "--domain", "chat.test")
	home.Forward(t, webtest.PublicAddress, "443")
	bea, oskar := startHomeCall(t, home)
	awaitHomeAudio(t, "joining", bea, oskar, "TURN")
	home.Forward(t, newPublicAddress, "443")
	home.DNS.Answer(newPublicAddress)
	awaitHomeAudio(t, "a new public address", bea, oskar, "TURN")
}

func TestOldAddressAtHome(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	home := webtest.StartAtHome(t, "--media-address", webtest.PublicAddress)
	home.Forward(t, newPublicAddress, "443, 7881, 7882")
	home.DNS.Answer(newPublicAddress)
	bea := home.Outside.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Click("voice-chat")
	bea.See("203.0.113.5, seems to be wrong or out of date")
	bea.Press("Escape")
	bea.Click("View details")
	bea.See("Calls use 203.0.113.5, but the server's public URL leads to 203.0.113.6")
	bea.See("but the public URL leads to 203.0.113.6") // from doctor
	bea.Resize(webtest.Phone)
	bea.Screenshot("address-warning")
	bea.Click("Ignore warning")
	bea.SeeNot("Calls from the internet may not connect")
}
