package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestConsole has the owner watch a cluster of two nodes while one of them fails. Other people do not get the page.
func TestConsole(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	holm, skerry := webtest.StartCluster(t, "Holm", "Skerry")
	bea := holm.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	community := strings.Split(general, "/")[2]
	channels := []string{general}
	write := func() {
		for _, channel := range channels {
			bea.Post(channel, "The kettle is on")
		}
	}
	for hasSkerryChannels := false; !hasSkerryChannels; { // which node gets a channel is random
		name := fmt.Sprint("channel-", len(channels))
		webtest.Ask[any](bea, "POST", "/api/channels", map[string]any{"name": name, "communityId": community, "type": "TEXT", "isPrivate": false})
		channels = append(channels, bea.PathOf(name))
		write()
		hasSkerryChannels = webtest.Eval[bool](bea, `ask("GET", "/api/instance/console").then(({ nodes }) =>
			nodes.some(({ name, figures }) => name === "Skerry" && figures.actors.channel > 0))`)
	}

	bea.Go("/instance/overview")
	bea.Click("Open live view")
	bea.See("All 2 nodes are up")
	bea.Until(`document.querySelector("aside").innerText.includes("general")`) // the owner may see the names of channels
	bea.Click("Skerry: ")
	bea.See("Started")
	bea.Press("Escape") // closes only the node
	bea.Until(`find("control", "Skerry: ")?.getAttribute("aria-pressed") === "false"`)
	bea.Screenshot("console")

	skerry.Kill()
	bea.See("Skerry failed")
	write()
	bea.See("Holm took over")
	bea.Resize(webtest.Phone)
	bea.See("Holm took over")
	bea.Screenshot("console-phone")
	bea.Press("Escape")
	bea.See("This machine")

	noor := holm.Join(t, webtest.Desktop, "noor", bea.Invite())
	noor.Go("/instance/console")
	noor.See("You don't have permission to do that.")
	if status := webtest.Eval[int](noor, `ask("GET", "/api/instance/console").then(() => 200, (reason) => Number(/\d{3}/.exec(reason.message)?.[0]))`); status != 403 {
		t.Errorf("a member gets status %d, want 403", status)
	}
}
