package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// watchPeers keeps a page's peer connections in `peers`. audioPath() describes the selected candidate pair of the
// one that has received a second of audio, if any.
const watchPeers = `(() => {
	globalThis.peers = new Set();
	const { setRemoteDescription } = RTCPeerConnection.prototype;
	RTCPeerConnection.prototype.setRemoteDescription = function (...args) { peers.add(this); return setRemoteDescription.apply(this, args); };
	globalThis.audioPath = async () => {
		for (const peer of peers) {
			if (peer.connectionState !== "connected") continue;
			const stats = await peer.getStats();
			const audio = [...stats.values()].find((s) => s.type === "inbound-rtp" && s.packetsReceived > 50 && s.totalAudioEnergy > 0);
			const pair = audio && stats.get(stats.get(audio.transportId).selectedCandidatePairId);
			if (!pair) continue;
			const local = stats.get(pair.localCandidateId), remote = stats.get(pair.remoteCandidateId);
			return local.relayProtocol ? local.url : remote.protocol + " " + remote.port;
		}
	};
	return true;
})()`

// TestCallThroughFirewall has two users hear each other on the best path that a firewall leaves open.
// TestFailedCallSaysWhy is the control, in which no path is open.
func TestCallThroughFirewall(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server, firewall := webtest.StartBehindFirewall(t)
	window := webtest.Window{Width: 900, Height: 600}
	bea := server.NewVisitor(t, window)
	bea.SetUp("bea", "Heron & Hull")
	people := []*webtest.Person{bea, server.Join(t, window, "oskar", bea.Invite())}
	for _, p := range people {
		webtest.Eval[bool](p, fakeMicrophone)
		webtest.Eval[bool](p, watchPeers)
	}
	for _, network := range []struct {
		open []string
		path string
	}{
		{[]string{"tcp 443", "tcp 7881", "udp 7882"}, "udp 7882"},
		{[]string{"tcp 443", "tcp 7881"}, "tcp 7881"},
		{[]string{"tcp 443"}, "turns:chat.test:443?transport=tcp"},
	} {
		t.Log("open:", network.open)
		firewall.Allow(t, network.open...)
		for _, p := range people {
			p.Click("voice-chat")
		}
		for _, p := range people {
			p.Until(fmt.Sprintf(`await audioPath() === %q`, network.path))
		}
		for _, p := range people {
			p.Click("Leave")
			p.Until(`[...peers].every((peer) => peer.connectionState === "closed")`)
		}
	}
}
