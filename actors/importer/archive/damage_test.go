package archive

import (
	"archive/zip"
	"bytes"
	"errors"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
)

// uncompressedZip returns a zip file with a file "a.json" for each text. Their sizes stand in front of their contents.
func uncompressedZip(t *testing.T, texts ...string) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, text := range texts {
		size := uint64(len(text))
		entry, err := w.CreateRaw(&zip.FileHeader{
			Name: "a.json", CRC32: crc32.ChecksumIEEE([]byte(text)), CompressedSize64: size, UncompressedSize64: size,
		})
		if err != nil {
			t.Fatal(err)
		}
		io.WriteString(entry, text)
	}
	w.Close()
	return b.Bytes()
}

func openBytes(t *testing.T, data []byte) *Archive {
	t.Helper()
	path := filepath.Join(t.TempDir(), "x.zip")
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	a, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { a.Close() })
	return a
}

// TestDamage: damage shows even to a reader that stops at the last byte, as a JSON parser does.
func TestDamage(t *testing.T) {
	t.Parallel()
	const text = `["some text"]`
	intact := uncompressedZip(t, text)
	truncated, _, _ := bytes.Cut(intact, []byte("text"))
	for name, c := range map[string]struct {
		data []byte
		want error
	}{
		"intact":           {intact, nil},
		"one changed byte": {bytes.Replace(intact, []byte("some"), []byte("same"), 1), zip.ErrChecksum},
		"truncated":        {truncated, io.ErrUnexpectedEOF},
	} {
		a := openBytes(t, c.data)
		file, err := a.Open("a.json")
		if err != nil {
			t.Fatal(err)
		}
		if _, err = io.CopyN(io.Discard, file, int64(len(text))); !errors.Is(err, c.want) || (a.Damage() == nil) != (c.want == nil) {
			t.Errorf("%s: reading gives %v, want %v; damage: %v", name, err, c.want, a.Damage())
		}
	}
}

func TestReportsSecondFileWithSameName(t *testing.T) {
	t.Parallel()
	a := openBytes(t, uncompressedZip(t, "[1]", "[22]"))
	if f, _ := a.Find("a.json"); f.Size != 3 || len(a.files) != 1 || len(a.Skipped) != 1 {
		t.Errorf("files %v, skipped %v", a.files, a.Skipped)
	}
}

// TestSingleJSONFile: the file comes with its attachments, but not with its other neighbors.
func TestSingleJSONFile(t *testing.T) {
	t.Parallel()
	folder := archivetest.Files{"a.json": "\ufeff\n {}", "a.json_Files/cat.png": "", "b.json": "{}", "notes.txt": "text"}.Folder(t, "x")
	a, err := Open(filepath.Join(folder, "a.json"))
	if err != nil {
		t.Fatal(err)
	}
	defer a.Close()
	var names []string
	for f := range a.WithPrefix("") {
		names = append(names, f.Name)
	}
	if !slices.Equal(names, []string{"a.json", "a.json_Files/cat.png"}) {
		t.Errorf("files: %q", names)
	}
	if _, err := Open(filepath.Join(folder, "notes.txt")); !errors.Is(err, errNotZip) {
		t.Errorf("a file that is no JSON: %v", err)
	}
}
