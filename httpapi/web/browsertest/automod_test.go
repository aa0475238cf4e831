package browsertest

import (
	"fmt"
	"net/http"
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestAutoMod has the owner try and save a rule. A member on a phone then reads why a message is blocked, and gets it back.
func TestAutoMod(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open("/join/" + bea.Invite())
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.Say("You old bar**nacle**")
	oskar.Say("Barnacles grow on the hull")
	bea.See("Barnacles grow on the hull")

	bea.Go("/c/" + webtest.Eval[string](bea, `localStorage.getItem("community")`) + "/settings/automod")
	bea.Click("Add rule: Blocked words")
	bea.Fill("Words and phrases", `"bilge rat"; "barnacle"`)
	bea.See("2 entries:")
	bea.Fill("Patterns", "land(lubber")
	bea.Click("Save")
	bea.See("Can't use “land(lubber”")
	bea.Fill("Patterns", "land ?lubber")
	bea.Fill("Explanation", "No insults, please.")
	bea.Click("Start dry run")
	bea.See("Would have caught 1 of")
	bea.See("You old barnacle")
	bea.Screenshot("automod-rule")
	bea.Click("Save")
	bea.See("Block · Alert moderators")
	bea.Screenshot("automod-rules")

	oskar.Say("Ahoy, landlubber")
	oskar.See("Blocked by AutoMod: No insults, please.")
	oskar.Screenshot("automod-blocked")
	oskar.Click("Edit")
	oskar.SeeNot("Blocked by AutoMod")

	bea.Resize(webtest.Phone)
	bea.Click("Edit Blocked words")
	bea.See("Allowed words")
	bea.Screenshot("automod-rule-phone")
	bea.Click("Delete rule")
	bea.See("Delete rule?")
	bea.Click("Delete rule")
	bea.See("No rules yet")
	bea.See("AutoMod rule deleted")
	bea.Go(bea.PathOf("general"))
	oskar.Click("Send")
	bea.See("Ahoy, landlubber")
}

// TestSendingLimits has a newcomer send more than he may. A queue of his messages raises no alert, but a script that keeps trying does.
func TestSendingLimits(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	community := path.Dir(general)
	webtest.Ask[any](bea, "PUT", "/api/guards/"+path.Base(community)+"/audience", map[string]any{"audience": "OPEN"})
	bea.Go(community + "/settings/automod")
	bea.See("Ask to wait · Alert moderators")
	bea.Click("Edit Sending limits")
	bea.See("If someone keeps trying")
	bea.SeeNot("Dry run")
	bea.Screenshot("limits-rule")
	bea.Go(general)

	proxy := server.NewProxy(t, func(*http.Request) {})
	oskar := proxy.Front.Join(t, webtest.Phone, "oskar", bea.Invite())
	oskar.Open(general)
	oskar.Say("Ahoy")
	bea.See("Ahoy")
	proxy.Stop()
	oskar.See("Messages will send")
	for i := range 18 {
		oskar.Say(fmt.Sprintf("https://boats.example/%d", i+1))
	}
	oskar.Say("Which is best?")
	oskar.Say("I like the first")
	proxy.Start()
	oskar.See("You can still send plain text")
	oskar.See("Try again in")
	oskar.Screenshot("limits-wait")
	bea.See("I like the first")
	bea.See("Which is best?")
	oskar.Click("Edit")
	oskar.Until(`document.querySelector("main textarea").value.startsWith("https://boats.example/")`)
	bea.Go(community + "/settings/reports")
	bea.See("No reports")

	webtest.Eval[any](oskar, fmt.Sprintf(`(async () => {
		const spans = [{type: "PLAINTEXT", text: "Win at https://prizes.example/now"}];
		for (let i = 0; i < 11; i++) await ask("POST", "/api/messages", {channelId: %q, spans, attachments: []}).catch(() => {});
		return true;
	})()`, path.Base(general)))
	bea.See("Kept trying to send after being asked to wait")
	bea.Screenshot("limits-alert")
	bea.Click("Ban and delete messages")
	bea.Screenshot("limits-ban")
	bea.Click("Ban oskar")
	bea.SeeNot("Ban oskar")
	bea.Go(general)
	bea.See("Welcome to")
	bea.SeeNot("Which is best?")
}
