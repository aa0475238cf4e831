package browsertest

import (
	"encoding/binary"
	"math"
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// hornWAV returns a WAV file that is too long and too large for the server: half a second of 3,000 Hz, and then 1,500 Hz.
func hornWAV() []byte {
	const rate, seconds = 16000, 35
	file := binary.LittleEndian.AppendUint32([]byte("RIFF"), 36+2*rate*seconds)
	file = append(file, "WAVEfmt \x10\x00\x00\x00\x01\x00\x01\x00\x80\x3e\x00\x00\x00\x7d\x00\x00\x02\x00\x10\x00data"...)
	file = binary.LittleEndian.AppendUint32(file, 2*rate*seconds)
	for i := range rate * seconds {
		hertz := 1500.0
		if i < rate/2 {
			hertz = 3000
		}
		file = binary.LittleEndian.AppendUint16(file, uint16(int16(16000*math.Sin(2*math.Pi*hertz*float64(i)/rate))))
	}
	return file
}

// listenToStreams analyzes the streams that a page plays, and keeps them in `streams`. `elementWith(hertz)` returns the
// audio element that is playing a tone, and `heardStart` says whether any has played the first tone of hornWAV.
const listenToStreams = `(() => {
	const { play } = HTMLMediaElement.prototype, context = new AudioContext(), fftSize = 32768, levels = new Float32Array(fftSize / 2);
	globalThis.streams = [];
	Audio.prototype.play = function () {
		if (this.srcObject) {
			const source = context.createMediaStreamSource(this.srcObject);
			streams.push({ element: this, source, analyser: source.connect(new AnalyserNode(context, { fftSize, smoothingTimeConstant: 0 })) });
			context.resume();
		}
		return play.call(this);
	};
	globalThis.elementWith = (hertz) => streams.find(({ element, analyser }) =>
		(analyser.getFloatFrequencyData(levels), !element.paused && levels[Math.round(hertz * fftSize / context.sampleRate)] > -60))?.element;
	return !!setInterval(() => globalThis.heardStart ||= !!elementWith(3000), 100);
})()`

// TestSoundboard has the owner upload a sound, which a member on a phone plays for her. He has no permission for a camera,
// and both have muted their microphones.
func TestSoundboard(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartWithCalls(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	type object = map[string]any
	channel := path.Base(bea.PathOf("voice-chat"))
	webtest.Ask[any](bea, "PUT", "/api/channels/"+channel+"/overwrites",
		object{"preset": "CUSTOM", "overwrites": []object{{"targetType": "EVERYONE", "allow": []string{}, "deny": []string{"VIDEO"}}}})

	settings := "/c/" + webtest.Eval[string](bea, `localStorage.getItem("community")`) + "/settings/soundboard"
	bea.Go(settings)
	bea.Attach("Upload sounds", "notes.mp3", []byte("<html>Not found</html>"))
	bea.See("Couldn't read notes.mp3 as audio.")
	bea.Attach("Upload sounds", "Große_Tröte (1).wav", hornWAV())
	bea.See("This file is longer than 30 seconds.")
	bea.Click("Preview")
	bea.Click("Stop sound")
	bea.Click("Add emoji")
	bea.Click("grinning face")
	bea.See("Remove emoji")
	bea.Screenshot("sound-upload")
	bea.Click("Add sound")
	bea.See("😀 Große Tröte")
	bea.Screenshot("sound-settings")

	bea.Go(bea.PathOf("general"))
	oskar.Resize(webtest.Desktop)
	for _, p := range []*webtest.Person{bea, oskar} {
		webtest.Eval[bool](p, listenToStreams)
		p.Click("Mute")
		p.Click("voice-chat")
		p.Until(`find("control", "Soundboard")`)
		p.Go("/call")
	}
	bea.Until(`find("control", "Options for oskar")`)
	oskar.Resize(webtest.Phone)
	oskar.Screenshot("sound-call-phone")
	oskar.Click("Soundboard")
	oskar.Click("Große Tröte")
	for _, p := range []*webtest.Person{bea, oskar} {
		p.Until(`globalThis.heardStart && !!elementWith(1500)`)
	}
	const showsSpeaker = `[...document.querySelectorAll("figure")].some((tile) => getComputedStyle(tile, "::after").boxShadow !== "none")`
	bea.Until(showsSpeaker)
	oskar.Screenshot("soundboard-phone")
	oskar.Click("Stop sound")
	if !webtest.Eval[bool](oskar, `!document.querySelector("dialog:modal [aria-pressed=true]")`) {
		t.Error("the sound is still playing")
	}
	bea.Until(`!elementWith(1500) && !` + showsSpeaker)

	bea.Click("Soundboard")
	setField(bea, "Soundboard volume", "50")
	bea.Screenshot("soundboard")
	checkAccessibility(t, bea, screen{name: "soundboard"})
	bea.Press("Escape")
	oskar.Click("Große Tröte")
	bea.Until(`elementWith(1500)?.volume === 0.5`)
	bea.Click("Deafen")
	bea.Until(`!streams[0].source.mediaStream.getAudioTracks()[0].enabled`)
	bea.Click("Undeafen")

	bea.Click("Options for oskar")
	bea.Click("Mute for everyone")
	oskar.See("You can't play sounds while you aren't allowed to speak.")
	bea.Until(`streams.every(({ element }) => element.paused)`) // only the media server removes the track
	bea.Click("Options for oskar")
	bea.Click("Allow to speak")
	oskar.SeeNot("You can't play sounds")
	oskar.Click("Große Tröte")
	bea.Until(`elementWith(1500)?.volume === 0.5`)

	bea.Go(settings)
	bea.Click("Edit Große Tröte")
	bea.Fill("Sound name", "Horn")
	bea.Click("Save sound")
	oskar.See("Horn")
	bea.Click("Delete Horn")
	bea.Click("Delete sound")
	oskar.See("No sounds yet.")
	bea.Click("Undo")
	oskar.SeeNot("No sounds yet.")
}
