package discord

import (
	"os"
	"reflect"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/unicode/norm"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
)

// TestZip: a zip file of an export gives the same records as the folder, whatever the program that packed it does to the names.
func TestZip(t *testing.T) {
	t.Parallel()
	a := author(ada, "Ada")
	attached := func(id, path string) string {
		return written(id, a, "Look", `"attachments": [{"id": "`+id+`", "url": "`+path+`", "fileName": "a.txt"}]`)
	}
	files := archivetest.Files{
		"Gärten/general.json": document(t, generalChannel, exported, attached("1200000000000001000", "general.json_Files/Blüte-0052d0ec55c7ea0a.txt"),
			attached("1200000000000002000", `..\\media\\plan-0A2D0.txt`)),
		"Gärten/general.json_Files/Blüte-0052d0ec55c7ea0a.txt": "rose",
		"media/plan-0A2D0.txt": "plan",
		"direct/dm.json":       document(t, directChannel, exported, written("1200000000000003000", a, "Hello")),
		"notes.json":           "{}",
	}
	folder := files.Folder(t, "export")
	want := read(t, folder, Options{})
	want.wantReports(t, "notes.json | exported files | it is no export of a Discord channel")
	for id, content := range map[string]string{"1200000000000001000": "rose", "1200000000000002000": "plan"} {
		if got := contentOf(t, folder, want, id); got != content {
			t.Errorf("folder: the file of message %s is %q, want %q", id, got, content)
		}
	}
	for name, rename := range map[string]func(name string) string{
		"plain":         func(name string) string { return name },
		"outer folders": func(name string) string { return "My export/2024/" + name },
		"decomposed":    norm.NFD.String,
		"backslashes":   func(name string) string { return `export\` + strings.ReplaceAll(name, "/", `\`) },
		"code page 437": func(name string) string {
			encoded, err := charmap.CodePage437.NewEncoder().String(name)
			if err != nil {
				t.Fatal(err)
			}
			return encoded
		},
	} {
		renamed := archivetest.Files{}
		for path, text := range files {
			renamed[rename(path)] = text
		}
		zipped := renamed.Zip(t, "export.zip")
		if got := read(t, zipped, Options{}); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: records\n%+v\nwant\n%+v", name, got, want)
		}
	}
	// Shift JIS has no ü, so the program has written something else. The hash in the name is enough to find the file.
	garbled := archivetest.Files{}
	for path, text := range files {
		garbled[strings.ReplaceAll(path, "ü", "\x83\xd1")] = text
	}
	zipped := garbled.Zip(t, "export.zip")
	if got := contentOf(t, zipped, read(t, zipped, Options{}), "1200000000000001000"); got != "rose" {
		t.Errorf("a file with a garbled name is %q", got)
	}
}

// contentOf returns the content of the only file of a message.
func contentOf(t *testing.T, path string, r *records, id string) string {
	t.Helper()
	e, err := Open(t.Context(), path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	files := r.messages[importer.Key(id)].Files
	if len(files) != 1 {
		t.Fatalf("message %s has the files %v", id, files)
	}
	text, err := readAll(t, e, files[0].Path)
	if err != nil {
		t.Errorf("the file of message %s: %v", id, err)
	}
	return text
}

// TestDamagedZip: unsafe names are refused, and an interrupted download gives everything before its end. The reports say so.
func TestDamagedZip(t *testing.T) {
	t.Parallel()
	a := author(ada, "Ada")
	export := document(t, generalChannel, exported, written("1200000000000001000", a, "One"), written("1200000000000002000", a, "Two"))
	files := archivetest.Files{"a.json": export, "../b.json": export, "/c.json": export}
	r := read(t, files.Zip(t, "x.zip"), Options{})
	r.wantReports(t, "../b.json | exported files | its name leads out of the export", "/c.json | exported files | its name leads out of the export")
	if len(r.messages) != 2 {
		t.Errorf("messages: %v", r.messages)
	}

	zipped := archivetest.Files{"a.json": export, "b.json": strings.Replace(export, generals, "1200000000000000101", 1)}.Zip(t, "x.zip")
	data, err := os.ReadFile(zipped)
	if err != nil {
		t.Fatal(err)
	}
	second := strings.LastIndex(string(data[:strings.Index(string(data), "PK\x01\x02")]), "PK\x03\x04")
	if err := os.WriteFile(zipped, data[:second+(len(data)-second)/2], 0o600); err != nil {
		t.Fatal(err)
	}
	r = read(t, zipped, Options{})
	if len(r.messages) < 2 || len(r.reports) == 0 || !strings.Contains(r.reports[0], "the end of the zip file is missing") {
		t.Errorf("an interrupted download: %d messages, reports %v", len(r.messages), r.reports)
	}
}
