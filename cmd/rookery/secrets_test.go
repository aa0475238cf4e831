package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// A server that ran with the output of rookery config has kept the mask in its file, and maybe in the database.
func TestStoredMaskIsReplaced(t *testing.T) {
	t.Parallel()
	const mask = "********"
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 70); err != nil {
		t.Fatal(err)
	}
	for name, value := range map[string]string{"jwt": mask, "cluster": "a real secret"} {
		if _, err := db.AgreeSecret(t.Context(), name, "", value); err != nil {
			t.Fatal(err)
		}
	}
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	cfg := &config{data: t.TempDir()}
	path := filepath.Join(cfg.data, secretsFile)
	stored := `{"jwtSecret": "********", "jwtRefreshSecret": "********", "clusterSecret": "********", "voiceSecret": "from the file"}`
	if err := os.WriteFile(path, []byte(stored), 0o600); err != nil {
		t.Fatal(err)
	}

	got, err := loadSecrets(t.Context(), cfg, db)
	if err != nil {
		t.Fatal(err)
	}
	if len(got.Access) < 32 || len(got.Refresh) < 32 || got.Cluster != "a real secret" || got.Voice != "from the file" {
		t.Errorf("got %+v, want new secrets for tokens, and the others unchanged", got)
	}
	if written, err := os.ReadFile(path); err != nil || strings.Contains(string(written), mask) {
		t.Errorf("the file has %s, %v", written, err)
	}
}
