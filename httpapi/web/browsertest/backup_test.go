package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestBackups(t *testing.T) {
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Open("/instance/backups")
	bea.See("don't protect against losing the disk")
	bea.Click("Back up now")
	bea.See("Stored backups")
	checkAccessibility(t, bea, screen{"backups", func(*webtest.Person) {}, "main"})
	bea.Screenshot("backups")

	bea.Resize(webtest.Phone)
	bea.Screenshot("backups-phone")
	bea.Click("Delete backups")
	bea.See("Delete all stored backups?")
	bea.Click("Delete backups")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.See("No backups yet")
	bea.Click("Scheduled backups")
	bea.See("while there's enough space")

	bea.Click("Replace keys")
	bea.See("Replace the server's keys?")
	bea.Click("Replace keys")
	bea.See("Keys replaced")
	bea.Go("/instance/log") // loads once the socket is back with a new token
	bea.See("Scheduled backups changed")
}
