package browsertest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestStorageWarning leads the owner from the chat to the remedy for a storage of another database.
func TestStorageWarning(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	files := t.TempDir()
	if err := os.WriteFile(filepath.Join(files, "storage-owner"), []byte("another database"), 0o600); err != nil {
		t.Fatal(err)
	}
	bea := webtest.Start(t, "--files", files).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Resize(webtest.Phone)
	bea.See("The file storage belongs to another database.")
	bea.Screenshot("storage-bar-phone")
	bea.Click("View details")
	bea.See("rookery storage claim")
	bea.Screenshot("storage-warning-phone")
}
