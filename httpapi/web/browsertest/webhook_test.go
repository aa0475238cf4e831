package browsertest

import (
	"net/http"
	"path"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestWebhook has the owner create a webhook, see what a tool posts to it, and reset its URL.
func TestWebhook(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	const shownURL = `document.querySelector("dialog input[name=copy]")?.value`
	post := func(url, body string, want int) {
		t.Helper()
		res, err := http.Post(url, "application/json", strings.NewReader(body))
		if err != nil || res.StatusCode != want {
			t.Fatalf("%s: got %v, %v, want %d", body, res, err, want)
		}
		res.Body.Close()
	}
	general := bea.PathOf("general")

	bea.Go("/c/" + webtest.Eval[string](bea, `localStorage.getItem("community")`) + "/settings/channels")
	bea.Click("Settings for general")
	bea.Click("Webhooks")
	bea.See("No webhooks yet")
	bea.Fill("Webhook name", "Alerts")
	bea.Click("Create webhook")
	bea.See("No deliveries yet")
	bea.Until(`document.activeElement.matches("dialog div") && document.querySelector("dialog").scrollTop === 0`)
	url := webtest.Eval[string](bea, shownURL)
	post(url, `{"embeds":[{"title":"Disk full"}]}`, http.StatusNoContent)
	post(url, `{}`, http.StatusBadRequest)
	bea.Screenshot("webhook")
	bea.Click("Send test message")
	bea.See("Cannot send an empty message")
	bea.Screenshot("webhook-deliveries")

	bea.Click("Reset URL")
	bea.See("will stop working")
	webtest.Eval[bool](bea, `([...document.querySelectorAll("dialog form")].at(-1).requestSubmit(), true)`)
	bea.Until(`document.querySelectorAll("dialog").length === 1 && ` + shownURL + ` !== "` + url + `"`)
	post(url, `{"content":"late"}`, http.StatusUnauthorized)
	bea.Click("All webhooks")
	bea.Until(`find("control", "Edit Alerts")`)
	bea.Screenshot("webhooks")
	bea.Click("Edit Alerts")
	bea.See("The URL was shown only once.")

	bea.Open(general)
	bea.See("Disk full")
	bea.See("This is a test message.")
	bea.Screenshot("webhook-messages")

	menu(bea, "Disk full")
	bea.Click("Moderate")
	bea.Click("Delete as moderator")
	bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	bea.SeeNot("Disk full")
}

// TestBanStopsWebhook has the owner ban the creator of a webhook, and reset its URL.
func TestBanStopsWebhook(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	type created struct{ ID string }
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	roles := "/api/roles/community/" + path.Base(path.Dir(general))
	crew := webtest.Ask[created](bea, "POST", roles, object{"name": "Crew", "actions": []string{"MANAGE_WEBHOOKS"}})
	profile := webtest.Ask[created](oskar, "GET", "/api/users/profile", nil)
	webtest.Ask[any](bea, "POST", roles+"/assign", object{"userId": profile.ID, "roleId": crew.ID})
	webtest.Ask[any](oskar, "POST", "/api/channels/"+path.Base(general)+"/webhooks", object{"name": "Alerts"})
	pet := webtest.Ask[struct{ Bot struct{ User created } }](oskar, "POST", "/api/bots", object{"name": "Pet"})
	bots := "/api/community/" + path.Base(path.Dir(general)) + "/bots"
	webtest.Ask[any](bea, "POST", bots, object{"botId": pet.Bot.User.ID, "actions": []string{}})

	bea.Go(path.Dir(general) + "/settings/bans")
	bea.Click("Ban by username")
	bea.Fill("Username", "oskar")
	bea.Press("Enter")
	bea.See("will stop working until the ban ends")
	bea.See("Alerts")
	bea.See("will be removed and its webhooks stopped")
	bea.Screenshot("ban-webhook")
	bea.Click("Ban oskar")
	bea.See("Unban")

	bea.Go(path.Dir(general) + "/settings/channels")
	bea.Click("Settings for general")
	bea.Click("Webhooks")
	bea.See("Stopped by a ban")
	bea.Click("Edit Alerts")
	bea.See("This webhook is stopped")
	bea.Click("Reset URL")
	bea.See("The current URL will stop working")
	webtest.Eval[bool](bea, `([...document.querySelectorAll("dialog form")].at(-1).requestSubmit(), true)`)
	bea.SeeNot("This webhook is stopped")
}
