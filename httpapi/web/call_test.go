package web_test

import (
	"os"
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// fakeMicrophone gives a page a microphone with a continuous tone. The beeps of the browser's fake device
// are too short to count as speech.
const fakeMicrophone = `(() => {
	const devices = navigator.mediaDevices, real = devices.getUserMedia.bind(devices);
	devices.getUserMedia = async (wanted) => {
		if (!wanted.audio) return real(wanted);
		const context = new AudioContext(), tone = new OscillatorNode(context), output = context.createMediaStreamDestination();
		tone.connect(output);
		tone.start();
		return output.stream;
	};
	return true;
})()`

// TestCall has two users speak in a voice channel. One turns the camera on, and leaves. The test is not
// parallel, because browsers that encode video use all processors of a small machine.
func TestCall(t *testing.T) {
	server := webtest.StartWithCalls(t)
	window := webtest.Window{Width: 900, Height: 600}
	bea := server.NewVisitor(t, window)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, window, "oskar", bea.Invite())
	for _, p := range []*webtest.Person{bea, oskar} {
		webtest.Eval[bool](p, fakeMicrophone)
		p.Click("voice-chat")
	}
	bea.See("oskar is speaking")
	oskar.See("bea is speaking")
	oskar.Click("Turn camera on")
	bea.Click("voice-chat") // shows the call
	bea.See("bea (you)")
	if _, err := os.Stat(axe); err == nil { // else the packages of the client are not installed
		loadAxe(t, bea)
		checkAccessibility(t, bea, screen{name: "call"})
	}
	bea.Until(`document.querySelector("video")?.getVideoPlaybackQuality().totalVideoFrames > 10`)
	oskar.Click("Leave")
	bea.See("No one else is here yet")
}
