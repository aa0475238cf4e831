package discord

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestPathsStayInFolder: references and links to files outside of the folder, and to hidden files, are refused.
func TestPathsStayInFolder(t *testing.T) {
	t.Parallel()
	outside := writeFolder(t, map[string]string{"secret-0A2D0.txt": "secret", "other/channel.json": document(t, generalChannel, exported)})
	attached := func(id, path string) string {
		return written(id, author(ada, "Ada"), "Look", `"attachments": [{"id": "`+id+`", "url": "`+strings.ReplaceAll(path, `\`, `\\`)+`", "fileName": "a.txt"}]`)
	}
	folder := writeFolder(t, map[string]string{
		"general.json": document(t, generalChannel, exported,
			attached("1200000000000001000", "../"+filepath.Base(outside)+"/secret-0A2D0.txt"),
			attached("1200000000000002000", `..\..\..\etc\hostname`),
			attached("1200000000000003000", outside+"/secret-0A2D0.txt"),
			attached("1200000000000004000", "link.txt"),
			attached("1200000000000005000", "linked/secret-0A2D0.txt"),
			attached("1200000000000006000", ".env"),
			attached("1200000000000007000", "media"),
			attached("1200000000000008000", strings.Repeat("long/", 2000)),
			attached("1200000000000009000", "media/fine-0A2D0.txt")),
		".env": "secret", "media/fine-0A2D0.txt": "fine",
	})
	for link, to := range map[string]string{"link.txt": outside + "/secret-0A2D0.txt", "linked": outside, "linked.json": outside + "/other/channel.json"} {
		if err := os.Symlink(to, filepath.Join(folder, link)); err != nil {
			testenv.Missing(t, "symbolic links: "+err.Error())
		}
	}
	r := read(t, folder, Options{})
	r.wantReports(t,
		"link.txt | exported files | it is a link or no ordinary file",
		"linked | exported files | it is a link or no ordinary file",
		"linked.json | exported files | it is a link or no ordinary file",
		"general.json: message 1200000000000001000 | files | its path leads out of the folder",
		"general.json: message 1200000000000002000 | files | its path leads out of the folder",
		".env | exported files | nothing that is imported uses it")
	if len(r.messages) != 9 {
		t.Errorf("%d messages", len(r.messages))
	}
	for id, m := range r.messages {
		for _, f := range m.Files {
			if isFine := id == "1200000000000009000"; isFine != (f.Path == "media/fine-0A2D0.txt") || !isFine && f.Path != "" {
				t.Errorf("%s has the file %q", id, f.Path)
			}
		}
	}
	e, err := Open(t.Context(), folder, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	for _, path := range []string{"", "link.txt", "linked/secret-0A2D0.txt", outside + "/secret-0A2D0.txt", "../x", "media"} {
		if text, err := readAll(t, e, path); err == nil {
			t.Errorf("OpenFile(%q) returned %q", path, text)
		}
	}
	if text, err := readAll(t, e, "media/fine-0A2D0.txt"); err != nil || text != "fine" {
		t.Errorf("OpenFile of a good file: %q, %v", text, err)
	}
}

// TestDamage: each damage costs what is damaged, and the report names the place.
func TestDamage(t *testing.T) {
	t.Parallel()
	a := author(ada, "Ada")
	const first, second, third = "1200000000000001000", "1200000000000002000", "1200000000000003000"
	whole := document(t, generalChannel, exported, written(first, a, "One"), written(second, a, "Two"), written(third, a, "Three"))
	replace := func(old, damaged string) string {
		if strings.Count(whole, old) == 0 {
			t.Fatalf("the test replaces %q, which the export does not have", old)
		}
		return strings.Replace(whole, old, damaged, 1)
	}
	before := func(end string) string {
		start, _, found := strings.Cut(whole, end)
		if !found {
			t.Fatalf("the export does not have %q", end)
		}
		return start
	}
	const in = "general.json: message "
	for name, c := range map[string]struct {
		text    string
		left    string // ids of the messages that are imported
		reports []string
	}{
		"a lost quote":               {replace(`"Two"`, `"Two`), first + third, []string{in + second + " | messages | it is not valid JSON"}},
		"a lost bracket":             {replace("\"mentions\": []\n    },\n    {\n      \"id\": \""+third, "\"mentions\": []\n    ,\n    {\n      \"id\": \""+third), first + third, []string{in + second + " | messages | it is not valid JSON"}},
		"another bracket":            {replace(`"Two"`, `"Two"}`), first + second + third, []string{"general.json: a message without id, behind " + second + " | messages | it is not valid JSON"}},
		"an element of another type": {replace("\"messages\": [", "\"messages\": [\n    7,"), first + second + third, []string{"general.json: a message without id | messages | it is not valid JSON"}},
		"an interrupted export": {before(`"Three"`), first + second, []string{
			in + third + " | messages | the file ends in the middle of it", "general.json | exported files | " + incompleteReasons[errTruncated]}},
		"a missing end": {before("    {\n      \"id\": \"" + third), first + second, []string{"general.json | exported files | " + incompleteReasons[errTruncated]}},
		"a wrong type":  {replace(`"isPinned": false`, `"isPinned": "no"`), first + second + third, []string{in + first + " | repaired messages | a field has a wrong type"}},
		"wrong lists": {replace(`"reactions": []`, `"reactions": [5, {"emoji": {"name": "👍"}, "count": "many", "users": {}}]`), first + second + third, []string{
			in + first + " | repaired messages | a reaction has a wrong type, or there are too many",
			in + first + " | repaired messages | a reaction has a wrong type, or there are too many"}},
		"a wrong id":         {replace(`"id": "`+second+`"`, `"id": "../x"`), first + third, []string{"general.json: a message without id, behind " + first + " | messages | it has no valid id"}},
		"an impossible date": {replace(timeOf(second).Format("2006-01-02T15:04:05.999-07:00"), "0000-99-99"), first + second + third, nil},
	} {
		r := read(t, writeFolder(t, map[string]string{"general.json": c.text}), Options{})
		if got := messageIDs(r); got != c.left {
			t.Errorf("%s: messages %s, want %s", name, got, c.left)
		}
		if !slices.Equal(r.reports, c.reports) {
			t.Errorf("%s: reports\n%s\nwant\n%s", name, strings.Join(r.reports, "\n"), strings.Join(c.reports, "\n"))
		}
		for id, m := range r.messages {
			if !m.SentAt.Equal(timeOf(string(id))) {
				t.Errorf("%s: %s was sent at %v", name, id, m.SentAt)
			}
		}
	}
}

func messageIDs(r *records) (ids string) {
	for _, id := range []string{"1200000000000001000", "1200000000000002000", "1200000000000003000"} {
		if _, found := r.messages[importer.Key(id)]; found {
			ids += id
		}
	}
	return ids
}

// TestEncodings: people store exports again with editors.
func TestEncodings(t *testing.T) {
	t.Parallel()
	whole := document(t, generalChannel, exported, written("1200000000000001000", author(ada, "Ada"), "Grüße"))
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(whole)
	if err != nil {
		t.Fatal(err)
	}
	windows, err := charmap.Windows1252.NewEncoder().String(whole)
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"UTF-8 with mark": "\ufeff" + whole, "UTF-16": utf16, "Windows-1252": windows, "CRLF": strings.ReplaceAll(whole, "\n", "\r\n")} {
		r := read(t, writeFolder(t, map[string]string{"general.json": text}), Options{})
		if name != "Windows-1252" {
			r.wantReports(t)
		} else if len(r.reports) != 1 || !strings.Contains(r.reports[0], "read as Windows-1252") {
			t.Errorf("reports: %v", r.reports)
		}
		if got := r.text("1200000000000001000"); got != "Grüße" {
			t.Errorf("%s: %q", name, got)
		}
	}
}

// TestLongNames: names of any length arrive, and do not hide the id of a message in reports.
func TestLongNames(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("n", 10_000)
	name := strings.Repeat("f", 200) + ".json"
	r := read(t, writeFolder(t, map[string]string{name: document(t, strings.Replace(generalChannel, "general", long, 1), exported,
		written("1200000000000001000", author(ada, long), "Hello", `"isPinned": 1`))}), Options{})
	if len(r.reports) != 1 || !strings.Contains(r.reports[0][:160], "message 1200000000000001000") {
		t.Errorf("reports: %v", r.reports)
	}
	if r.text("1200000000000001000") != "Hello" || len(r.channels[generals].Name) != maxText {
		t.Errorf("messages %v", r.messages)
	}
}
