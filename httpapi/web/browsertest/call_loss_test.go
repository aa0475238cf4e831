package browsertest

import (
	_ "embed"
	"fmt"
	"os"
	"path"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/loss.js
var lossProbes string

// mediaCounts are WebRTC's statistics of one page.
type mediaCounts struct {
	Captured, Decoded  map[string]int // frames, by source
	Samples, Concealed int
}

// TestCallWithPacketLoss has the web client and Semaphore Chat's library exchange a camera, a screen and sound, while first
// one and then the other loses packets. It isn't parallel, because a busy machine drops frames too.
func TestCallWithPacketLoss(t *testing.T) {
	testenv.Part(t, "browser")
	home := webtest.StartAtHome(t, "--media-address", webtest.PublicAddress)
	home.DNS.Answer(webtest.PublicAddress)
	people := startMixedCall(t, home.Outside, home.Inside)
	seconds := testenv.Size(30, 60) // a stream occasionally skips one second, which is within 5% of this
	for _, link := range []webtest.Link{webtest.OutsideLink, webtest.InsideLink} {
		home.DropMedia(t, link, 4)
		before, after := countMediaFor(people, seconds)
		for viewer, sender := range []int{1, 0} {
			for _, source := range []string{"camera", "screen"} {
				captured := after[sender].Captured[source] - before[sender].Captured[source]
				decoded := after[viewer].Decoded[source] - before[viewer].Decoded[source]
				t.Logf("4%% loss on %s: %d of %d frames of %s's %s", link, decoded, captured, mixedCallClients[sender], source)
				if captured < seconds || decoded*100 < captured*95 {
					t.Error("want 95% of the frames")
				}
			}
		}
	}
	if !testenv.IsSoak() {
		return // a short measurement of speech would depend on chance
	}
	home.DropMedia(t, webtest.OutsideLink, 10)
	before, after := countMediaFor(people, seconds)
	for i, client := range mixedCallClients {
		concealed := 100 * float64(after[i].Concealed-before[i].Concealed) / float64(after[i].Samples-before[i].Samples)
		t.Logf("10%% loss: %s conceals %.1f%% of the samples", client, concealed)
		if !(concealed < 2) { // also without samples
			t.Error("want under 2%")
		}
	}
}

var mixedCallClients = [2]string{"the web client", "Semaphore"}

// startMixedCall returns the people who use mixedCallClients, once each sees both videos of the other.
func startMixedCall(t *testing.T, web, semaphore *webtest.Server) [2]*webtest.Person {
	t.Helper()
	modules := testenv.File(t, "cmd/rookery/servertest/testdata/client/node_modules")
	library, err := os.ReadFile(modules + "/livekit-client/dist/livekit-client.umd.js")
	if err != nil {
		t.Fatal(err)
	}
	bea := web.NewVisitor(t, webtest.Window{Width: 1100, Height: 700})
	bea.SetUp("bea", "Heron & Hull")
	oskar := semaphore.Join(t, webtest.Phone, "oskar", bea.Invite())
	people := [2]*webtest.Person{bea, oskar}
	for _, p := range people {
		p.Until(fakeMicrophone + "&&" + watchPeers)
		webtest.Eval[bool](p, lossProbes)
	}
	oskar.Say("Joining") // a page may play sound only after input
	webtest.Eval[bool](oskar, string(library)+"\n;true")
	webtest.Eval[bool](oskar, fmt.Sprintf("joinAsSemaphore(%q)", path.Base(oskar.PathOf("voice-chat"))))
	bea.Click("voice-chat")
	bea.Until(`[...peers].some((peer) => peer.connectionState === "connected")`)
	bea.Go("/call")
	bea.Click("Watch stream")
	bea.Click("Turn camera on")
	bea.Click("Share screen")
	for _, p := range people {
		p.Until(`countMedia().then(({ decoded }) => decoded.camera > 24 && decoded.screen > 24)`)
	}
	return people
}

// countMediaFor returns the counts at the start and the end of a measurement.
func countMediaFor(people [2]*webtest.Person, seconds int) (before, after [2]mediaCounts) {
	count := func() (counts [2]mediaCounts) {
		for i, p := range people {
			counts[i] = webtest.Eval[mediaCounts](p, "countMedia()")
		}
		return counts
	}
	before = count()
	time.Sleep(time.Duration(seconds) * time.Second)
	return before, count()
}
