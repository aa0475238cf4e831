package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestImportAsRoot: root must not add files to the directory of a server that runs as another user.
func TestImportAsRoot(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	testenv.Root(t) // to give files to another user
	const nobody = 65534
	cfg := &config{data: filepath.Join(t.TempDir(), "data"), filesDir: t.TempDir()}
	if err := os.Chown(cfg.filesDir, nobody, nobody); err != nil {
		t.Fatal(err)
	}
	if _, _, err := openTarget(t.Context(), cfg); err == nil || !strings.Contains(err.Error(), "run this command as that user") {
		t.Errorf("an import by root: %v", err)
	}
}
