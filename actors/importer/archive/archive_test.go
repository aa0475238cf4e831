package archive

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer/archive/archivetest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestFindsFiles: a file is found whatever has happened to its name on the way.
func TestFindsFiles(t *testing.T) {
	t.Parallel()
	files := archivetest.Files{
		"Top/General/A.JSON": "a", "Top/cafe\u0301/b.json": "b", "__MACOSX/Top/._b.json": "x", "Top/.DS_Store": "x", "Top/general-2/c.json": "c",
	}
	for name, path := range map[string]string{"zip": files.Zip(t, "x.ZIP"), "folder": files.Folder(t, "x")} {
		a, err := Open(path)
		if err != nil {
			t.Fatal(err)
		}
		for name, want := range map[string]string{"top/general/a.json": "a", "Top/café/b.json": "b", "Top//general-2/./c.json": "c"} {
			file, err := a.Open(name)
			if err != nil {
				t.Error(err)
				continue
			}
			if got, err := io.ReadAll(file); string(got) != want || err != nil {
				t.Errorf("%s: %q %v", name, got, err)
			}
			_ = file.Close()
		}
		var all []string
		for f := range a.WithPrefix("top/general/") {
			all = append(all, f.Name)
		}
		if len(all) != 1 || len(a.files) != 3 || len(a.Skipped) != 0 {
			t.Errorf("%s: %v, all files %v, skipped %v", name, all, a.files, a.Skipped)
		}
		if _, err := a.Open("top/none"); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s: a missing file gives %v", name, err)
		}
		if err := a.Close(); err != nil {
			t.Error(err)
		}
	}
}

// TestRemoveTop: the folder that was packed is not a part of the paths, unless something lies beside it.
func TestRemoveTop(t *testing.T) {
	t.Parallel()
	for want, files := range map[string]archivetest.Files{
		"a.json b/c.json": {"x/y/a.json": "", "x/y/b/c.json": "", "x/.DS_Store": ""},
		"a/b.json x.json": {"a/b.json": "", "x.json": ""},
		"a.json":          {"X/a.json": ""},
		"":                {},
	} {
		a, err := Open(files.Zip(t, "x.zip"))
		if err != nil {
			t.Fatal(err)
		}
		a.StripEnclosingFolder()
		var names []string
		for f := range a.WithPrefix("") {
			names = append(names, f.Name)
			if file, err := a.Open(f.Name); err != nil {
				t.Errorf("%s: %v", f.Name, err)
			} else {
				_ = file.Close()
			}
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("%v: got %q, want %q", files, got, want)
		}
		_ = a.Close()
	}
	a, err := Open(archivetest.Files{"x/a.json": ""}.Folder(t, "x"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = a.Close() }()
	if a.StripEnclosingFolder(); a.files[0].Name != "x/a.json" {
		t.Errorf("the path in a folder became %s", a.files[0].Name)
	}
}

// TestStaysInside: nothing outside of an export is opened, and the report says what was skipped.
func TestStaysInside(t *testing.T) {
	t.Parallel()
	unsafe := []string{"../out.json", "a/../../out.json", "/etc/out.json", `..\out.json`, "a\x00b", strings.Repeat("n", 10_000)}
	files := archivetest.Files{"good.json": "good"}
	for _, name := range unsafe {
		files[name] = "bad"
	}
	a, err := Open(files.Zip(t, "x.zip"))
	if err != nil {
		t.Fatal(err)
	}
	if len(a.files) != 1 || len(a.Skipped) != len(unsafe) {
		t.Errorf("files %v, skipped %v", a.files, a.Skipped)
	}
	_ = a.Close()

	folder := archivetest.Files{"export/good.json": "good", "export/data/good.json": "good", "secret.json": "secret", "private/x.json": "secret"}.Folder(t, "x")
	for link, to := range map[string]string{"export/out.json": "../secret.json", "export/inside.json": "good.json", "export/up": "../private", "export/data/x": "../../secret.json"} {
		if err := os.Symlink(to, filepath.Join(folder, link)); err != nil {
			t.Fatal(err)
		}
	}
	if a, err = Open(filepath.Join(folder, "export")); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = a.Close() }()
	if len(a.files) != 3 || len(a.Skipped) != 3 { // a link to a file inside is fine
		t.Errorf("files %v, skipped %v", a.files, a.Skipped)
	}
	beside, err := OpenBeside(filepath.Join(folder, "export/good.json"), "data", "none")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = beside.Close() }()
	for _, open := range []func(string) (io.ReadCloser, error){a.Open, beside.Open} {
		for _, name := range []string{"out.json", "../secret.json", "up/x.json", "data/../../secret.json", "data/x", "", ".", "data"} {
			if _, err := open(name); err == nil {
				t.Errorf("%q was opened", name)
			}
		}
		if file, err := open("data/good.json"); err != nil {
			t.Error(err)
		} else {
			_ = file.Close()
		}
	}
	if _, err := beside.Open("good.json"); err == nil {
		t.Error("a file beside the named one was opened")
	}
}

// TestRefusesBombs: a small file that would become huge is refused, and the next one can be read, also if the end of
// the zip file is missing.
func TestRefusesBombs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	var packed, b bytes.Buffer
	deflate, err := flate.NewWriter(&packed, 9)
	if err != nil {
		t.Fatal(err)
	}
	for range 2 * minBomb >> 20 {
		_, _ = deflate.Write(make([]byte, 1<<20))
	}
	_ = deflate.Close()
	w := zip.NewWriter(&b)
	bomb, err := w.CreateRaw(&zip.FileHeader{
		Name: "bomb.json", Method: zip.Deflate, CompressedSize64: uint64(packed.Len()), UncompressedSize64: 2 * minBomb,
	})
	if err != nil {
		t.Fatal(err)
	}
	_, _ = bomb.Write(packed.Bytes())
	if _, err := w.Create("next.json"); err != nil {
		t.Fatal(err)
	}
	_ = w.Close()
	for _, missing := range []int{0, 1} {
		path := filepath.Join(t.TempDir(), "bomb.zip")
		if err := os.WriteFile(path, b.Bytes()[:b.Len()-missing], 0o600); err != nil {
			t.Fatal(err)
		}
		a, err := Open(path)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = a.Close() }()
		if _, err := a.Open("bomb.json"); err == nil || a.Incomplete && a.Skipped[0].Reason != errCompressed.Error() {
			t.Errorf("without the last %d bytes: bomb: %v, skipped %v", missing, err, a.Skipped)
		}
		if _, err := a.Open("next.json"); err != nil {
			t.Errorf("without the last %d bytes: %v", missing, err)
		}
	}
}

// TestRefusesOverlap: the files of a zip file cannot share their content.
func TestRefusesOverlap(t *testing.T) {
	t.Parallel()
	var packed, b bytes.Buffer
	deflate, err := flate.NewWriter(&packed, 9)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = deflate.Write(make([]byte, 1000))
	_ = deflate.Close()
	w := zip.NewWriter(&b)
	for _, name := range []string{"a", "b"} {
		// The second header claims more than its own content.
		header := &zip.FileHeader{Name: name, Method: zip.Deflate, CompressedSize64: 150, UncompressedSize64: 1000}
		entry, err := w.CreateRaw(header)
		if err != nil {
			t.Fatal(err)
		}
		_, _ = entry.Write(packed.Bytes())
	}
	_ = w.Close()
	path := filepath.Join(t.TempDir(), "x.zip")
	if err := os.WriteFile(path, b.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(path); !errors.Is(err, errOverlap) {
		t.Errorf("%d bytes: got %v", b.Len(), err)
	}
}

// TestTruncatedZip: the files before the place where a download was interrupted can be read, and a part of the next one.
func TestTruncatedZip(t *testing.T) {
	t.Parallel()
	texts := archivetest.Files{"a.json": strings.Repeat("first ", 100), "b/": "", "b/c.json": strings.Repeat("second ", 100), "d.json": "third"}
	path := texts.Zip(t, "x.zip")
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	found, partial := 0, 0
	for size := range data {
		if err := os.WriteFile(path, data[:size], 0o600); err != nil {
			t.Fatal(err)
		}
		a, err := Open(path)
		if err != nil {
			if !errors.Is(err, errNotZip) || found > 0 {
				t.Fatalf("%d of %d bytes: %v", size, len(data), err)
			}
			continue
		}
		if !a.Incomplete || len(a.Skipped) != 1 || len(a.files) < found {
			t.Fatalf("%d of %d bytes: files %v after %d, skipped %v", size, len(data), a.files, found, a.Skipped)
		}
		found = len(a.files)
		for i, f := range a.files {
			file, err := a.Open(f.Name)
			if err != nil {
				t.Fatal(err)
			}
			got, err := io.ReadAll(file)
			_ = file.Close()
			isLast := i == found-1
			if !strings.HasPrefix(texts[f.Name], string(got)) || (err != nil || string(got) != texts[f.Name]) && !isLast {
				t.Fatalf("%d of %d bytes: %s is %q, %v", size, len(data), f.Name, got, err)
			}
			if err != nil {
				partial++
			}
		}
		_ = a.Close()
	}
	if found != 3 || partial == 0 {
		t.Errorf("%d files, %d incomplete ones", found, partial)
	}
}

// FuzzZip: whatever a zip file contains, all that is found in it can be read without an end.
func FuzzZip(f *testing.F) {
	path := archivetest.Files{"a.json": strings.Repeat("first ", 100), "b/c.json": "second"}.Zip(f, "x.zip")
	data, err := os.ReadFile(path)
	if err != nil {
		f.Fatal(err)
	}
	f.Add(data)
	f.Add(data[:len(data)/2])
	f.Fuzz(func(t *testing.T, data []byte) {
		path := filepath.Join(t.TempDir(), "x.zip")
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		a, err := Open(path)
		if err != nil {
			return
		}
		defer func() { _ = a.Close() }()
		for file := range a.WithPrefix("") {
			r, err := a.Open(file.Name)
			if err != nil {
				continue
			}
			if n, _ := io.Copy(io.Discard, r); n > minBomb+int64(len(data))*1100 {
				t.Errorf("%s has %d bytes", file.Name, n)
			}
			_ = r.Close()
		}
	})
}
