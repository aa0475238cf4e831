package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestOwnerIsConfirmed covers a dialog that makes room for another one and comes back.
func TestOwnerIsConfirmed(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Register("oskar", bea.Invite())
	const owners = `ask("GET", "/api/users/admin/list?role=OWNER").then(({ users }) => users.length)`

	bea.Open("/instance/users")
	bea.Click("oskar")
	askToConfirm := func() {
		bea.ClickOn(`document.querySelector("dialog[open] [role=switch][aria-label=Owner]")`)
		bea.See("Make oskar an owner?")
	}
	askToConfirm()
	bea.Click("Cancel")
	bea.SeeNot("Make oskar an owner?")
	if got := webtest.Eval[int](bea, owners); got != 1 {
		t.Fatalf("%d owners after canceling, want 1", got)
	}
	askToConfirm()
	bea.Click("Make owner")
	bea.Until(owners + `.then((count) => count === 2)`)
}

func TestProbation(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Register("oskar", bea.Invite())
	bea.Register("mallory", bea.Invite())
	server.ExecSQL(t, `UPDATE refresh_token SET created_at = created_at - interval '1 hour'`)
	bea.Until(`ask("GET", "/api/users/admin/list?search=mallory")
		.then(({ users }) => ask("PATCH", "/api/users/admin/" + users[0].id + "/role", { role: "OWNER" })).then(() => true)`)

	const warning = "without a password confirmation"
	bea.Open("/instance/users") // also refreshes the session, which is no fresh login
	bea.Click("oskar")
	bea.ClickOn(`document.querySelector("dialog[open] [role=switch][aria-label=Owner]")`)
	bea.Click("Make owner")
	fillAndSubmit(bea, "Your password", webtest.Password)
	bea.SeeNot("Make oskar an owner?")

	bea.Open("/")
	bea.See(warning)
	bea.Click("Review")
	bea.See("Changed by bea.")
	bea.Screenshot("probation")
	bea.Click("End probation")
	bea.SeeNot(warning) // so oskar isn't on probation
}
