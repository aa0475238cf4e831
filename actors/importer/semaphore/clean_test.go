package semaphore

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/protocol"
)

// null stands for NULL in the table of TestChecks.
const null = "\x00"

func TestChecks(t *testing.T) {
	t.Parallel()
	s := &source{now: protocol.Instant(1_700_000_000_000)} // 2023-11-14T22:13:20Z
	now := s.now.String()
	for _, c := range []struct {
		name, given, want string
		check             check
		changed, refused  bool
	}{
		{"time", "2020-01-02 03:04:05.678", "2020-01-02T03:04:05.678Z", pastTime, false, false},
		{"time in the future", "2024-01-01 00:00:00", now, pastTime, true, false},
		{"time of a row without one", null, now, pastTime, false, false},
		{"infinite time", "infinity", now, pastTime, true, false},
		{"optional time before Christ", "0044-03-15 00:00:00 BC", null, pastTimeOrNull, true, false},
		{"end in the future", "2030-01-01 00:00:00", "2030-01-01T00:00:00.000Z", endTime, false, false},
		{"end after all times", "infinity", latestTime.String(), endTime, true, false},
		{"end before all times", "-infinity", earliestTime.String(), endTime, true, false},
		{"end in the year 12000", "12000-01-01 00:00:00", latestTime.String(), endTime, true, false},
		{"login that has ended", "2020-01-01 00:00:00", "2020-01-01T00:00:00.000Z", unexpiredEndTime, false, true},
		{"username", "anna", "anna", username, false, false},
		{"username in upper case", "Anna", "anna", username, false, false},
		{"endless username", strings.Repeat("x", 10_000), strings.Repeat("x", maxUsername), username, true, false},
		{"invisible username", "\u200b", "user", username, true, false},
		{"name that is cut off behind a space", "Tea room", "Tea", nameOrDefault(4, "Room"), true, false},
		{"invisible name", " \u202e ", "Room", nameOrDefault(10, "Room"), true, false},
		{"bcrypt", "$2b$10$" + strings.Repeat("a", 53), "$2b$10$" + strings.Repeat("a", 53), passwordHash, false, false},
		{"bcrypt that takes hours", "$2b$31$" + strings.Repeat("a", 53), "", passwordHash, true, false},
		{"plain password", "secret", "", passwordHash, true, false},
		{"number", "7", "7", intInRange(0, 9, 5), false, false},
		{"number below the limit", "-7", "0", intInRange(0, 9, 5), true, false},
		{"number above the limit", "70", "9", intInRange(0, 9, 5), true, false},
		{"text in place of a number", "many", "5", intInRange(0, 9, 5), true, false},
		{"missing number", null, "5", intInRange(0, 9, 5), false, false},
		{"unknown word", "pink", "dark", oneOfOrFirst("dark", "light"), true, false},
		{"unknown type", "NEWS", "NEWS", oneOfOrRefuse("TEXT"), false, true},
		{"permissions", "{READ_MESSAGE,FLY}", "{READ_MESSAGE}", knownActions, true, false},
		{"no object", `[1]`, null, jsonObject(100), true, false},
		{"time of day", "25:00", null, timeOfDay, true, false},
		{"email", "a@example.test", "a@example.test", email, false, false},
		{"no email", "a", null, email, true, false},
		{"email with an accent", "zoé@example.test", "zoé@example.test", email, false, false},
		{"email with an invisible character", "a\u200b@example.test", null, email, true, false},
		{"email with a space", "a @example.test", null, email, true, false},
		{"emoji", "👍", "👍", emoji, false, false},
		{"long emoji", strings.Repeat("👍", 65), strings.Repeat("👍", 65), emoji, false, true},
		{"push service without encryption", "http://push.example.test/1", "http://push.example.test/1", pushEndpoint, false, true},
		{"filename with a path", "../../a.txt", "a.txt", filename, true, false},
		{"media type with a line break", "text/plain\r\nX: y", protocol.TypeUnknown, mediaType, true, false},
		{"media type with a parameter", "text/plain; charset=utf-8", "text/plain", mediaType, false, false},
	} {
		var changes []string
		refused := ""
		v := value{text: &c.given, source: s, changes: &changes, refused: &refused}
		if c.given == null {
			v.text = nil
		}
		got := null
		if text := c.check(v); text != nil {
			got = *text
		}
		if got != c.want || len(changes) > 0 != c.changed || refused != "" != c.refused {
			t.Errorf("%s: got %.100q, changes %q, refused %q; want %.100q, changed %t, refused %t", c.name, got, changes, refused, c.want, c.changed, c.refused)
		}
	}
}

// TestForeignOwners: owners of the old server do not become owners of an instance that has others.
func TestForeignOwners(t *testing.T) {
	t.Parallel()
	for _, hasOthers := range []bool{false, true} {
		var changes []string
		refused := ""
		check := func(c check, text string) string {
			return *c(value{text: &text, source: &source{hasOtherOwners: hasOthers}, changes: &changes, refused: &refused})
		}
		want := map[bool]string{false: protocol.RoleOwner, true: protocol.RoleUser}[hasOthers]
		if got := check(instanceRole, protocol.RoleOwner); got != want {
			t.Errorf("other owners %t: the role is %s, want %s", hasOthers, got, want)
		}
		if roleCommunity(value{text: new(""), source: &source{hasOtherOwners: hasOthers}, refused: &refused}); refused != "" != hasOthers {
			t.Errorf("other owners %t: a role of the instance is refused because %q", hasOthers, refused)
		}
	}
}

// TestIDs: ids that are UUIDs stay, and others become the same UUID each time.
func TestIDs(t *testing.T) {
	t.Parallel()
	s := &source{origin: "semaphore/one"}
	const id = "0d16d9ca-91d8-4add-9fea-133e1cfec2b0"
	if got := s.idOf(strings.ToUpper(id)).String(); got != id {
		t.Errorf("got %s, want %s", got, id)
	}
	other := &source{origin: "semaphore/two"}
	if first := s.idOf("7"); first != s.idOf("7") || first == s.idOf("8") || first == other.idOf("7") {
		t.Error("the id of row 7 is not unique or not stable")
	}
}

// TestFilePaths finds files by their paths on the old server, and nothing outside of --files.
func TestFilePaths(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	inside, outside := filepath.Join(dir, "uploads"), filepath.Join(dir, "outside")
	for _, err := range []error{
		os.MkdirAll(filepath.Join(inside, "thumbnails", "folder"), 0o700), os.WriteFile(filepath.Join(inside, "a"), []byte("a"), 0o600),
		os.WriteFile(filepath.Join(inside, "thumbnails", "a"), []byte("thumbnail"), 0o600), os.WriteFile(outside, []byte("private"), 0o600),
		os.Symlink(outside, filepath.Join(inside, "link")),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	zipped := archivetest.Files{"copy/a": "a", "copy/thumbnails/a": "thumbnail", "../outside": "private"}.Zip(t, "uploads.zip")
	for _, path := range []string{inside, zipped} {
		files, err := archive.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = files.Close() })
		files.StripEnclosingFolder()
		s := &source{files: files}
		for stored, want := range map[string]string{
			"/srv/old/uploads/a": "a", "a": "a", "/srv/old/uploads/thumbnails/a": "thumbnail", // not the file a
			"/srv/old/uploads/link": "", outside: "", "/srv/../../outside": "", "../outside": "", "/srv/old/uploads/thumbnails/folder": "",
			"/": "", "": "", "/srv/missing": "", "a\x00b": "", strings.Repeat("/a", 5000): "",
		} {
			if got := contentOf(t, s, stored); got != want {
				t.Errorf("%s: %.50q: got %q, want %q", path, stored, got, want)
			}
		}
	}
	if got := slices.Collect(relativeNames(`uploads\c`)); !slices.Equal(got, []string{`uploads\c`, "uploads/c", "c"}) {
		t.Errorf("path of Windows: %q", got)
	}
	if got := slices.Collect(relativeNames("/srv/b//c")); !slices.Equal(got, []string{"srv/b/c", "b/c", "c"}) {
		t.Errorf("names: %q", got)
	}
}

// contentOf returns the content of a file of the old server; "": it was refused.
func contentOf(t *testing.T, s *source, stored string) string {
	t.Helper()
	file, err := s.open(t.Context(), oldBlob{path: &stored})
	if err != nil {
		return ""
	}
	defer func() { _ = file.Close() }()
	content, err := io.ReadAll(file)
	if err != nil {
		t.Error(err)
	}
	return string(content)
}
