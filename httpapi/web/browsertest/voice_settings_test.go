package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// audioInterface gives a page a stereo microphone at 44.1 kHz with a tone on its right channel only. The page keeps the
// tracks that it gets in `tracks`, each with what it had `wanted`. While `unplugged` is set, it gets none.
const audioInterface = `{
	const devices = navigator.mediaDevices, real = devices.getUserMedia.bind(devices), Context = AudioContext;
	let stereo;
	const microphone = () => {
		if (!stereo) {
			stereo = new Context({ sampleRate: 44100 }).createChannelMerger(2);
			const tone = stereo.context.createOscillator();
			tone.connect(new GainNode(stereo.context, { gain: 0.1 })).connect(stereo, 0, 1);
			tone.start();
		}
		return stereo.connect(stereo.context.createMediaStreamDestination()).stream;
	};
	globalThis.tracks = [];
	devices.getUserMedia = async (wanted) => {
		if (globalThis.unplugged || wanted.audio?.deviceId.exact === "gone") throw new DOMException("", "NotFoundError");
		const stream = wanted.audio ? microphone() : await real(wanted);
		tracks.push(Object.assign(stream.getTracks()[0], { wanted: wanted.audio }));
		return stream;
	};
}`

// listenToTest keeps the loudest sample that the microphone test has played in the left ear in `peak`, and the client's
// audio contexts in `contexts`.
const listenToTest = `(() => {
	const { play } = HTMLMediaElement.prototype, Context = AudioContext;
	Object.assign(globalThis, { peak: 0, contexts: [], ears: new Map() });
	globalThis.AudioContext = class extends Context { constructor(options) { contexts.push(super(options)); } };
	Audio.prototype.play = function () {
		if (!ears.has(this)) {
			const context = contexts.at(-1), ear = context.createScriptProcessor(4096);
			ear.onaudioprocess = ({ inputBuffer }) => (peak = Math.max(peak, ...inputBuffer.getChannelData(0)));
			ears.set(this, [context.createMediaStreamSource(this.srcObject), ear]);
			ears.get(this)[0].connect(ear).connect(context.destination);
		}
		return play.call(this);
	};
	return true;
})()`

const showsInputLevel = `document.querySelector("[role=meter]")?.getAttribute("aria-valuenow") > 40`

// TestVoiceSettings has a user try their devices outside a call, with the preferences that an earlier release stored.
func TestVoiceSettings(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.StartWithCalls(t).NewVisitor(t, webtest.Phone)
	bea.RunOnLoad(audioInterface + listenToTest + `;
		localStorage.call = '{"audioinput":"gone","mode":"key","key":"KeyV","threshold":80,"noiseSuppression":false,"volumes":{}}'`)
	bea.SetUp("bea", "Heron & Hull")
	bea.Go("/settings/voice")
	bea.Click("Start test")
	bea.See("Using the system default instead")
	bea.Until(showsInputLevel + ` && !tracks[0].wanted.noiseSuppression`)

	// Nothing gets past push to talk while the suppressor fails or loads, or the microphone changes.
	setField(bea, "Microphone", `""`)
	bea.Block("*://*:*/assets/*.wasm")
	bea.Click("Enhanced")
	bea.See("Using standard instead")
	bea.Until(`tracks.at(-1).wanted.noiseSuppression`)
	bea.Block()
	bea.Click("Standard")
	bea.Click("Enhanced")
	bea.Until(`!tracks.at(-1).wanted.noiseSuppression`)
	bea.See("Nothing gets through")
	if peak := webtest.Eval[float64](bea, `peak`); peak != 0 {
		t.Errorf("a sample of %v got through before the user pushed to talk", peak)
	}
	bea.HoldUntil("Hold to talk", `peak > 0`)
	bea.See("Nothing gets through")
	bea.SeeNot("Push-to-talk key")
	bea.Screenshot("voice-settings-phone")

	bea.Click("Standard")
	bea.Click("Voice activity")
	bea.Until(showsInputLevel + ` && sees("Nothing gets through")`)
	setField(bea, "Input sensitivity", "(peak = 0, 40)")
	bea.Until(`peak > 0.04`)
	setField(bea, "Input volume", "200")
	bea.Until(`peak > 0.09`)
	bea.Click("Echo cancellation")
	bea.Until(`tracks.at(-1).wanted.echoCancellation === false && tracks.at(-1).wanted.autoGainControl`)
	bea.Click("Automatic gain control")
	bea.Until(`tracks.at(-1).wanted.autoGainControl === false`)
	bea.Click("Automatic sensitivity")
	bea.SeeNot("Input sensitivity")

	bea.Until(`unplugged = true, tracks.at(-1).dispatchEvent(new Event("ended"))`)
	bea.See("Couldn't start your microphone")
	webtest.Eval[bool](bea, `unplugged = false`)
	bea.Resize(webtest.Desktop)
	bea.Click("Start test")
	bea.Until(showsInputLevel)
	bea.Click("Test speaker")
	bea.Click("Start preview")
	bea.Until(`document.querySelector("video")?.videoWidth > 0`)
	bea.Screenshot("voice-settings")
	bea.Click("Push to talk")
	bea.Click("Push-to-talk key: V")
	bea.Press("B")
	bea.Until(`find("control", "Push-to-talk key: B")`)

	bea.Go("/settings/profile")
	bea.Until(`tracks.every((track) => track.readyState === "ended") && contexts.every((context) => context.state === "closed")`)
}
