package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// fakeMicrophone gives a page a microphone with a continuous tone. The beeps of the browser's fake device
// are too short to count as speech. The page keeps the tracks that it gets in `microphones` and `cameras`.
const fakeMicrophone = `(() => {
	const devices = navigator.mediaDevices, real = devices.getUserMedia.bind(devices);
	Object.assign(globalThis, { microphones: [], cameras: [] });
	devices.getUserMedia = async (wanted) => {
		if (!wanted.audio) return real(wanted).then((stream) => (cameras.push(...stream.getTracks()), stream));
		const context = new AudioContext(), tone = new OscillatorNode(context), output = context.createMediaStreamDestination();
		// The volume varies, because the media server reports only changes, and only to those who have subscribed.
		const volume = new GainNode(context, { gain: 0.8 }), swell = new OscillatorNode(context, { frequency: 0.25 });
		swell.connect(new GainNode(context, { gain: 0.2 })).connect(volume.gain);
		swell.start();
		tone.connect(volume).connect(output);
		tone.start();
		globalThis.microphoneTone = tone;
		microphones.push(...output.stream.getTracks());
		return output.stream;
	};
	return true;
})()`

// startSyllables interrupts the tone of fakeMicrophone in the rhythm of speech. An oscillator is silent at its highest frequency.
const startSyllables = `globalThis.syllables = setInterval(({ frequency }) => {
	frequency.value = frequency.value === 440 ? frequency.maxValue : 440;
}, 250, microphoneTone)`

// lockVolume makes a page report, as on iOS, that media elements ignore their volume. The page keeps the element that
// plays a voice in `voice`, and the newest gain of an audio context in `gain`.
const lockVolume = `(() => {
	const { supports } = CSS, { matches } = Element.prototype, { play } = HTMLMediaElement.prototype, { createGain } = AudioContext.prototype;
	CSS.supports = (...condition) => condition[0].includes(":volume-locked") || supports(...condition);
	Audio.prototype.matches = function (selector) { return selector === ":volume-locked" || matches.call(this, selector); };
	Audio.prototype.play = function () { globalThis.voice = this; return play.call(this); };
	AudioContext.prototype.createGain = function () { const node = createGain.call(this); globalThis.gain = node.gain; return node; };
	return true;
})()`

// setField sets the value of a list or a slider, as the browser does when the user changes it. value is an expression
// that may use `field`.
func setField(p *webtest.Person, label, value string) {
	p.Until(fmt.Sprintf(`((field) => field && (field.value = %s, ["input", "change"].map((name) =>
		field.dispatchEvent(new Event(name, { bubbles: true })))))(find("field", %q))`, value, label))
}

// TestCall has two users speak in a voice channel. They use the camera, volumes and push to talk.
func TestCall(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartWithCalls(t)
	window := webtest.Window{Width: 900, Height: 600}
	bea := server.NewVisitor(t, window)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, window, "oskar", bea.Invite())
	webtest.Eval[bool](bea, lockVolume)
	for _, p := range []*webtest.Person{bea, oskar} {
		webtest.Eval[bool](p, fakeMicrophone)
		p.Click("voice-chat")
	}
	bea.See("oskar is speaking")
	oskar.See("bea is speaking")
	oskar.Click("Turn camera on")
	bea.Click("voice-chat") // shows the call
	bea.See("bea (you)")
	checkAccessibility(t, bea, screen{name: "call"})
	bea.Until(`document.querySelector("video")?.getVideoPlaybackQuality().totalVideoFrames > 10`)

	oskar.Click("voice-chat")
	oskar.Click("Devices")
	oskar.Until(`find("field", "Camera")?.options.length > 1`) // the browser lists its devices a moment later
	setField(oskar, "Camera", "field.options[1].value")
	oskar.Until(`cameras.length === 2`)
	setField(oskar, "Camera", `""`) // the system's default
	oskar.Until(`cameras[2]?.readyState === "live"`)
	oskar.Click("Push to talk")
	oskar.Press("Escape")
	oskar.Click("Turn camera off")
	bea.SeeNot("oskar is speaking")
	// Another microphone takes over from one that is unplugged.
	oskar.Until(`microphones.length === 1 && microphones[0].dispatchEvent(new Event("ended"))`)
	oskar.Until(`microphones.length === 2`)
	oskar.Until(`document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "F8", code: "F8", bubbles: true }))`)
	bea.See("oskar is speaking")
	oskar.Click("Devices")
	oskar.Click("Start test")
	bea.SeeNot("oskar is speaking")
	oskar.Screenshot("voice-settings-in-call")
	oskar.Press("Escape")
	bea.See("oskar is speaking")

	// Another tab mutes and unmutes.
	oskar.Until(`localStorage.muted = "yes", dispatchEvent(new StorageEvent("storage", { key: "muted" }))`)
	bea.SeeNot("oskar is speaking")
	oskar.Until(startSyllables)
	oskar.See("You're muted. Unmute to be heard.")
	oskar.Until(`clearInterval(syllables), microphoneTone.frequency.value = 440`)
	oskar.Until(`localStorage.muted = "no", dispatchEvent(new StorageEvent("storage", { key: "muted" }))`)
	bea.See("oskar is speaking")

	bea.Click("general")
	bea.Click("Voice message")
	oskar.SeeNot("bea is speaking")
	bea.Click("Finish recording")
	oskar.See("bea is speaking")
	bea.Click("voice-chat")

	bea.Click("Options for oskar")
	setField(bea, "oskar's volume", "50")
	bea.Until(`voice.muted && Math.abs(gain.value - 0.5) < 0.01`)
	bea.Press("Escape")
	bea.Click("Devices")
	setField(bea, "Output volume", "50")
	bea.Until(`voice.muted && Math.abs(gain.value - 0.25) < 0.01`)
	bea.Press("Escape")
	bea.Click("Deafen")
	bea.Until(`!voice.srcObject.getAudioTracks()[0].enabled`)
	bea.Click("Undeafen")
	bea.Until(`voice.srcObject.getAudioTracks()[0].enabled`)

	oskar.Click("Leave")
	oskar.Until(`microphones.length === 2 && microphones.every((track) => track.readyState === "ended")`)
	bea.See("No one else is here yet")
}
