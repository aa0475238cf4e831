package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestReport has a member report a message, and a moderator work through the queue and the member page.
func TestReport(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general, invite := bea.PathOf("general"), bea.Invite()
	noor := server.Join(t, webtest.Desktop, "noor", invite)
	oskar := server.Join(t, webtest.Desktop, "oskar", invite)
	webtest.Ask[any](noor, "POST", "/api/messages", map[string]any{
		"channelId": path.Base(general), "spans": []any{map[string]string{"type": "PLAINTEXT", "text": "Cheap boats"}},
		"attachments": []string{noor.Upload("boat.png", "image/png", picture(t))},
	})
	menu(oskar, "Cheap boats")
	oskar.Click("Report message")
	oskar.Fill("Details (optional)", "The third time today")
	oskar.Screenshot("report-dialog")
	oskar.Click("Send report")
	oskar.See("Report sent")

	confirm := func() {
		bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
		bea.Until(`!document.querySelector("dialog")`)
	}
	bea.Until(`find("control", "1 open report")`)
	bea.Screenshot("report-badge")
	bea.Click("1 open report")
	bea.See("The third time today")
	bea.Click("Delete message")
	confirm()
	oskar.SeeNot("Cheap boats")
	bea.See("The message was deleted.")
	bea.Click("Show image")
	bea.Until(`document.querySelector("blockquote img")?.naturalWidth > 0`)
	bea.Screenshot("report-queue")
	bea.Click("Ban")
	confirm()

	bea.Click("noor")
	bea.See("Invited by")
	bea.See("Unban")
	bea.Fill("New note", "Sells boats everywhere")
	bea.Click("Add note")
	bea.Until(`find("control", "Delete note")`)
	bea.Screenshot("member-page")
	bea.Resize(webtest.Phone)
	bea.Screenshot("member-page-phone")
	bea.Go(path.Dir(general) + "/settings/reports")
	bea.See("Dismissed")
	bea.See("Cheap boats")
	bea.Screenshot("report-queue-phone")
	bea.ClickOn(`[...document.querySelectorAll("article button")].at(-1)`)
	bea.See("Reply (optional)")
	bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	bea.See("No reports")
}

func TestAlertAboutRemovals(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	server.Join(t, webtest.Desktop, "noor", bea.Invite())
	server.ExecSQL(t, `UPDATE community SET owner_id = (SELECT id FROM app_user WHERE username = 'bea')`)
	server.ExecSQL(t, `INSERT INTO report (id, kind, subject, community_id, user_id, removals, created_at, updated_at)
		SELECT gen_random_uuid(), 'removals', '', c.id, u.id, '{"since":"2026-01-01T00:00:00.000Z","counts":{"messages":400,"roles":1}}',
			now(), now() FROM community c, app_user u WHERE u.username = 'noor'`)
	bea.Go(path.Dir(general) + "/settings/reports")
	bea.See("400 messages · 1 role")
	bea.Click("Review in audit log")
	bea.SeeNot("400 messages")
	bea.See("Undo their actions") // only with the filter
}

func TestGrantedAppealOffersRejoining(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	community := path.Dir(bea.PathOf("general"))
	oskar.Say("Ahoy")
	bea.See("Ahoy")
	oskarID := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	webtest.Ask[any](bea, "POST", "/api/moderation/ban/"+path.Base(community)+"/"+oskarID, map[string]any{"deleteMessageSeconds": 3600})
	bea.SeeNot("Ahoy")

	oskar.Click("Got it")
	oskar.Go("/inbox")
	oskar.Click("Appeal")
	oskar.Fill("Message", "That was my cousin")
	oskar.Click("Send appeal")
	bea.Go(community + "/settings/reports")
	bea.See("That was my cousin")
	bea.Click("Grant appeal")
	bea.See("Reply (optional)")
	bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	bea.See("No reports")
	oskar.See("Appeal granted")
	oskar.Click("Rejoin")
	oskar.See("Ahoy")
}
