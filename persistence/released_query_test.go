package persistence_test

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	_ "github.com/rookery-chat/rookery/persistence/importdb" // declares its queries
	"github.com/rookery-chat/rookery/persistence/internal/declared"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// releasedQueriesFile has the statements of the previous release. TestRecordQueries wrote it.
const releasedQueriesFile = "queries.json.gz"

// TestRecordQueries writes the statements of a release into $ROOKERY_TEST_RECORD. Run it in a checkout of that release.
func TestRecordQueries(t *testing.T) {
	dir := os.Getenv("ROOKERY_TEST_RECORD")
	if dir == "" {
		t.Skip("needs ROOKERY_TEST_RECORD: it records a release")
	}
	f, err := os.Create(filepath.Join(dir, releasedQueriesFile))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	w := gzip.NewWriter(f)
	if err := json.NewEncoder(w).Encode(declared.Queries()); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
}

// During an upgrade, servers of the previous release use the newest schema. Postgres must accept all their statements. When a
// migration breaks one, see migrations/README.md.
func TestReleasedQueries(t *testing.T) {
	t.Parallel()
	f, err := os.Open(filepath.Join("testdata", "release", releasedQueriesFile))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	r, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	var released map[string]string
	if err := json.NewDecoder(r).Decode(&released); err != nil || len(released) == 0 {
		t.Fatalf("%d released statements, %v", len(released), err)
	}
	conn, err := pgtest.New(t).Pool().Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Release()
	for location, sql := range released {
		if _, err := conn.Conn().Prepare(t.Context(), location, sql); err != nil {
			t.Errorf("%s of the previous release: %v in\n%s", location, err, sql)
		}
	}
}
