package browsertest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestBackups(t *testing.T) {
	testenv.Part(t, "browser")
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

func TestFormerBackups(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	to := t.TempDir()
	server := webtest.Start(t, "--backup-to", to, "--backup-keep-monthly", "6")
	bea := server.NewVisitor(t, webtest.Phone)
	bea.SetUp("bea", "Heron & Hull")
	bea.Open("/instance/backups")
	bea.See("Monthly backups kept: 6")
	bea.Click("Back up now")
	bea.See("Stored backups")
	bea.See("Back up now")
	if err := os.CopyFS(filepath.Join(server.Data, "backups"), os.DirFS(to)); err != nil {
		t.Fatal(err)
	}
	bea.Click("Back up now") // until then, the data folder looks like another path to the destination
	bea.See("Backups in former destinations")
	bea.See("Back up now")
	server.ExecSQL(t, `UPDATE backup_run SET checked_files = 9, repaired_files = 2, is_encrypted = true`)
	bea.Screenshot("backups-former")
	bea.Click("Delete old backups")
	bea.See("Delete the backups in the data folder?")
	bea.Click("Delete old backups")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.See("Checked: 9 · Repaired: 2")
	bea.See("rookery restore --identity")
	if left, err := os.ReadDir(filepath.Join(server.Data, "backups")); err != nil || len(left) > 0 {
		t.Errorf("the data folder has %v, %v", left, err)
	}
}
