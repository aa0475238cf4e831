package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestOwnerIsConfirmed covers a dialog that makes room for another one and comes back.
func TestOwnerIsConfirmed(t *testing.T) {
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
