package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestUndoAccountDeletion(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	server.Join(t, webtest.Phone, "oskar", bea.Invite()).Say("Is the kettle on?")
	mia := server.Join(t, webtest.Phone, "mia", bea.Invite())
	deleteOskar := func() {
		bea.Click("oskar")
		bea.Click("Delete")
		bea.See("For 14 days, a server owner can restore")
		bea.Click("Delete account")
		bea.See("oskar was deleted.")
	}
	bea.Go("/instance/users")
	deleteOskar()
	bea.Click("Undo")
	bea.See("oskar was restored.")

	deleteOskar()
	bea.Click("Deleted")
	bea.See("Kept until")
	bea.Screenshot("trash-accounts")
	mia.Open(mia.PathOf("general"))
	mia.See("Deleted user")
	bea.Click("Restore oskar")
	bea.See("No recently deleted accounts.")
	mia.SeeNot("Deleted user")
	mia.See("Is the kettle on?")
}
