package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestResetLinkIsShown has the owner create a reset link for a member, who sees that at once and after the next start.
func TestResetLinkIsShown(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	id := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	const notice = "@bea created a password reset link for this account."

	webtest.Ask[any](bea, "POST", "/api/users/admin/"+id+"/password-reset", nil)
	oskar.See(notice)
	oskar.Open("/")
	oskar.See(notice)
	oskar.Screenshot("link-notice")
	oskar.Click("Dismiss notice")
	oskar.SeeNot(notice)
	oskar.Open("/settings/security")
	oskar.See(notice)
	oskar.Screenshot("link-events")
}

// TestResetLinkIsOfferedOnlyIfItWorks checks for whom an administrator can create a link, and what a used or expired link shows.
func TestResetLinkIsOfferedOnlyIfItWorks(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	id := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	role := webtest.Ask[struct{ ID string }](bea, "POST", "/api/roles/instance",
		map[string]any{"name": "Support", "actions": []string{"READ_USER", "UPDATE_USER"}}).ID
	webtest.Ask[any](bea, "POST", "/api/roles/instance/"+role+"/assign", map[string]any{"userId": id})

	for _, row := range []struct {
		admin     *webtest.Person
		user      string
		isOffered bool
	}{{oskar, "bea", false}, {oskar, "oskar", false}, {bea, "oskar", true}} {
		row.admin.Open("/instance/users")
		row.admin.Click(row.user)
		row.admin.See("Username")
		if got := row.admin.Sees("Create link"); got != row.isOffered {
			t.Errorf("a link for %s is offered: %v, want %v", row.user, got, row.isOffered)
		}
	}

	for _, change := range []string{"used_at = now()", "expires_at = now() - interval '1 minute'"} {
		token := webtest.Ask[struct{ Token string }](bea, "POST", "/api/users/admin/"+id+"/password-reset", nil).Token
		oskar.Open("/reset?token=" + token)
		oskar.See("New password")
		server.ExecSQL(t, "UPDATE password_reset SET "+change)
		oskar.Open("/reset?token=" + token)
		oskar.See("It has expired or was already used.")
		oskar.SeeNot("New password")
	}
}
