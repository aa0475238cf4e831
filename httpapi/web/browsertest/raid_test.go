package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestRaid has a visitor join just after a spammer. The owner bans the spammer, and the visitor's hold expires.
func TestRaid(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	community, invite := webtest.Eval[string](bea, `localStorage.getItem("community")`), bea.Invite()
	page, api := "/c/"+community+"/settings/raids", "/api/raid-protection/"+community
	webtest.Ask[any](bea, "PATCH", api+"/settings", map[string]any{"joinThreshold": 2, "windowSeconds": 3600})
	bea.Go(page)
	bea.Click("Advanced settings")
	bea.Click("Hold new members automatically")
	bea.Click("Pause invites automatically")
	bea.See("2 unsaved changes")
	bea.Screenshot("raid-settings")
	bea.Click("Save")
	bea.SeeNot("unsaved changes")
	bea.Go(bea.PathOf("general"))

	spammer := server.Join(t, webtest.Phone, "prizes4u", invite)
	spammer.Say("claim your free prize")
	bea.See("claim your free prize")
	oskar := server.Join(t, webtest.Phone, "oskar", invite)
	oskar.See("New members are on hold")
	oskar.See("claim your free prize")
	oskar.Screenshot("raid-held")
	spammer.See("New members are on hold")
	bea.See("Invites are paused until")

	bea.Go(page)
	bea.See("2 of 2 selected")
	bea.See("claim your free prize")
	bea.See("Invite " + invite[:3] + "…")
	bea.Click("Release members")
	bea.See("Release 2 members?")
	bea.Click("Cancel")
	bea.Click("Select oskar")
	bea.See("1 of 2 selected")
	bea.Screenshot("raid-review")
	bea.Resize(webtest.Phone)
	bea.Screenshot("raid-review-phone")
	bea.Click("Ban accounts")
	bea.See("Delete recent messages")
	bea.Screenshot("raid-ban")
	bea.Click("Ban 1 account")
	bea.See("0 of 1 selected")
	bea.SeeNot("Possible raid")
	oskar.SeeNot("claim your free prize")
	spammer.Open("/join/" + invite)
	spammer.See("This community has paused its invites")
	spammer.Screenshot("raid-paused")

	webtest.Ask[any](bea, "PATCH", api+"/lockdown", map[string]any{"holdSeconds": 1})
	oskar.SeeNot("New members are on hold")
	oskar.Say("Ahoy")
	bea.Open(page)
	bea.Click("Hold new members")
	oskar.See("New members are on hold")
	bea.Click("Select all")
	bea.Click("Release members")
	bea.See("Trusted")
	oskar.SeeNot("New members are on hold")
	bea.Click("Select all")
	bea.Click("Kick")
	bea.Click("Kick 1 account")
	oskar.See("You were removed")
	bea.Click("Undo")
	bea.See("They'll get their roles back")
}
