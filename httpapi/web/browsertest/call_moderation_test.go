package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// recordPlayback makes a page keep the audio elements that it plays in `played`.
const recordPlayback = `(() => {
	const { play } = HTMLMediaElement.prototype;
	globalThis.played = [];
	Audio.prototype.play = function () { played.push(this); return play.call(this); };
	return true;
})()`

const hearsSomeone = `played.some((audio) => audio.srcObject?.getAudioTracks().some((track) => track.readyState === "live" && !track.muted))`

// hearsTone measures what the page plays.
const hearsTone = `played.some((audio) => {
	if (!audio.srcObject?.active) return false;
	if (!audio.meter) {
		const context = new AudioContext();
		audio.meter = context.createMediaStreamSource(audio.srcObject).connect(context.createAnalyser());
	}
	const samples = new Float32Array(audio.meter.fftSize);
	audio.meter.getFloatTimeDomainData(samples);
	return Math.max(...samples) > 0.1;
})`

// leftJustNow makes a page resume its call, however long the media server took to notice that the previous page had gone.
const leftJustNow = `sessionStorage.call &&= JSON.stringify({ ...JSON.parse(sessionStorage.call), left: Date.now() });`

// TestCallModeration has bea run a stage, and then deafen, move and disconnect oskar.
func TestCallModeration(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartWithCalls(t)
	window := webtest.Window{Width: 1100, Height: 700}
	bea := server.NewVisitor(t, window)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, window, "oskar", bea.Invite())
	bea.Click("Heron & Hull: menu")
	bea.Click("Create channel")
	bea.See("Channel name")
	bea.Click("Voice")
	bea.Click("Stage")
	setField(bea, "User limit", `"1"`)
	bea.Fill("Channel name", "town-hall")
	bea.Screenshot("new-stage")
	bea.Press("Enter")
	for _, p := range []*webtest.Person{oskar, bea} { // a moderator can exceed the limit
		webtest.Eval[bool](p, fakeMicrophone)
		p.Click("town-hall")
		p.Go("/call")
		oskar.See("You're in the audience.")
	}
	oskar.Click("Raise hand")
	bea.See("Raised hands")
	oskar.See("Your hand is raised")
	setLimit := func(users int) {
		webtest.Ask[any](bea, "PATCH", "/api/channels/"+path.Base(bea.PathOf("town-hall")), map[string]int{"userLimit": users})
	}
	setLimit(2)   // his seat is held for only 15 seconds
	oskar.Leave() // a slow reload
	bea.SeeNot("Raised hands")
	oskar.RunOnLoad(leftJustNow + alertProbes + recordPlayback + ";" + fakeMicrophone)
	oskar.Open("/call")
	bea.See("Raised hands")
	checkAccessibility(t, bea, screen{name: "raised hands"})
	oskar.Screenshot("hand-raised")
	bea.Click("Invite to speak: oskar")
	bea.Until(`!document.querySelector("[aria-label^='Invite to speak']") && document.activeElement !== document.body`)
	oskar.See("Unmute when you're ready")
	if !webtest.Eval[bool](oskar, `microphones.length === 0`) {
		t.Error("the microphone has opened by itself")
	}
	oskar.Click("Unmute")
	bea.See("oskar is speaking")

	choose := func(entries ...string) {
		bea.Click("Options for oskar")
		for _, entry := range entries {
			bea.Click(entry)
		}
	}
	oskar.Until(hearsSomeone)
	oskar.Until(`hasPlayed("allowed")`)
	choose("Deafen member")
	oskar.Until(`hasPlayed("restricted")`)
	oskar.See("A moderator deafened you")
	oskar.Until("!" + hearsSomeone)
	bea.Until(`[...document.querySelectorAll("figcaption")].some((name) => name.textContent.includes("Deafened by a moderator"))`)
	choose("Move to")
	bea.Until(`document.activeElement.matches("[role=menuitem]") && document.activeElement.textContent === "voice-chat"`)
	bea.Press("Enter")
	oskar.See("A moderator moved you to voice-chat")
	oskar.Until(`hasPlayed("moved")`)
	bea.See("No one else is here yet")
	oskar.Until(`document.querySelector("[aria-label='In voice-chat']")`)
	setLimit(1)
	oskar.Click("town-hall")
	oskar.See("This voice channel is full") // and he stays in his call
	webtest.Eval[bool](bea, recordPlayback)
	bea.Click("voice-chat")
	bea.Until(hearsTone)
	bea.Go(path.Dir(bea.PathOf("general")) + "/settings/bans")
	bea.Click("Undeafen member")
	oskar.See("You can hear and see the others again")
	oskar.Until(`hasPlayed("allowed")`)
	oskar.Until(hearsSomeone)

	bea.Go("/call")
	oskar.Go(oskar.PathOf("general"))
	choose("Mute for everyone")
	oskar.See("A moderator muted you")
	oskar.Until(`hasPlayed("restricted")`)
	choose("Disconnect")
	oskar.Until(`hasPlayed("end")`)
	oskar.See("A moderator disconnected you")
	bea.See("No one else is here yet")
}
