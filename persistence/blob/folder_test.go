package blob_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
)

// databaseWithFiles takes the oldest path first.
func databaseWithFiles(t *testing.T, paths ...string) *persistence.DB {
	t.Helper()
	db := pgtest.New(t)
	_, err := db.Pool().Exec(t.Context(), `
		INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_type, storage_path, uploaded_at)
		SELECT gen_random_uuid(), 'a', 'text/plain', 'OTHER', 3, '', 'CUSTOM_EMOJI', 'S3', path, to_timestamp(n)
		FROM unnest($1::text[]) WITH ORDINALITY AS f (path, n)`, paths)
	if err != nil {
		t.Fatal(err)
	}
	return db
}

func TestFolderInBucketURL(t *testing.T) {
	testenv.Part(t, "packages")
	const folder = "chat/files/"
	older, newer := blob.NewPath(), blob.NewPath()
	for name, c := range map[string]struct {
		own, stored []string
		claimsTop   bool
		wantFolder  string
	}{
		"empty bucket":            {wantFolder: folder},
		"another server at top":   {stored: []string{older, "storage-owner"}, wantFolder: folder},
		"files of release 1.0.0":  {own: []string{older}, stored: []string{older}},
		"claim of release 1.0.0":  {claimsTop: true},
		"copy has begun":          {own: []string{older, newer}, stored: []string{older, newer, folder + newer}},
		"copy is complete":        {own: []string{older}, stored: []string{older, folder + older}, claimsTop: true, wantFolder: folder},
		"uploads since that copy": {own: []string{older, newer}, stored: []string{older, folder + newer}, wantFolder: folder},
	} {
		t.Run(name, func(t *testing.T) {
			url, dir := s3test.Start(t)
			db, top := databaseWithFiles(t, c.own...), blobtest.Open(t, blob.Config{Dir: t.TempDir(), URL: url}, dir)
			for _, path := range c.stored {
				top.Write(t, path, []byte("old"))
			}
			if c.claimsTop {
				claim, err := db.RenewStorageClaim(t.Context(), "S3")
				if err != nil {
					t.Fatal(err)
				}
				top.Write(t, "storage-owner", []byte(`{"database":"`+claim.Database+`"}`))
			}
			s := blobtest.Open(t, blob.Config{Dir: t.TempDir(), URL: strings.Replace(url, "?", "/"+folder+"?", 1)}.Of(db), dir)
			path := blob.NewPath()
			s.Write(t, path, []byte("new"))
			if _, err := os.Stat(filepath.Join(dir, c.wantFolder, path)); err != nil || s.IgnoresFolder() != (c.wantFolder == "") {
				t.Errorf("ignores the folder: %v, %v", s.IgnoresFolder(), err)
			}
		})
	}
}

func TestFolderIsChosenWhenBucketAnswers(t *testing.T) {
	testenv.Part(t, "packages")
	url, dir := s3test.Start(t)
	file := blob.NewPath()
	blobtest.Open(t, blob.Config{Dir: t.TempDir(), URL: url}, dir).Write(t, file, []byte("old"))
	config := blob.Config{Dir: t.TempDir(), URL: strings.Replace(url, "?", "/chat?", 1)}
	s, err := blob.Open(t.Context(), config.Of(databaseWithFiles(t, file)))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	away := filepath.Join(t.TempDir(), "away")
	if err := os.Rename(dir, away); err != nil {
		t.Fatal(err)
	}
	if s.CheckAccess(t.Context()) == nil {
		t.Error("the missing bucket is accessible")
	}
	if err := os.Rename(away, dir); err != nil {
		t.Fatal(err)
	}
	if size, err := s.Size(t.Context(), s.NewFileStorageType(), file); size != 3 {
		t.Errorf("the old file has %d bytes: %v", size, err)
	}
}
