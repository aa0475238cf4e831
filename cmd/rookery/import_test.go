package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestImportAsRoot: root must not add files to the directory of a server that runs as another user.
func TestImportAsRoot(t *testing.T) {
	t.Parallel()
	if os.Geteuid() != 0 {
		t.Skip("only root can make files of another user")
	}
	const nobody = 65534
	cfg := &config{data: filepath.Join(t.TempDir(), "data"), filesDir: t.TempDir()}
	if err := os.Chown(cfg.filesDir, nobody, nobody); err != nil {
		t.Fatal(err)
	}
	if _, _, err := openTarget(t.Context(), cfg); err == nil || !strings.Contains(err.Error(), "run this command as that user") {
		t.Errorf("an import by root: %v", err)
	}
}
