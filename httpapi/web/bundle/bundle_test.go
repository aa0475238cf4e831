package main

import (
	"bytes"
	"io/fs"
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

// TestBuiltFilesMatchTheirSources checks that the committed files are those that `make web` writes.
func TestBuiltFilesMatchTheirSources(t *testing.T) {
	t.Parallel()
	types, err := os.ReadFile("../" + typesFile)
	if err != nil {
		t.Fatal(err)
	}
	if string(types) != clientTypes() {
		t.Fatalf("%s is not what the protocol has: run make web", typesFile)
	}
	want, err := build("../client")
	if err != nil {
		t.Fatal(err)
	}
	dist := os.DirFS("../dist")
	err = fs.WalkDir(dist, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		got, err := fs.ReadFile(dist, path)
		if !bytes.Equal(got, want[path]) {
			t.Errorf("dist/%s is not what the sources make: run make web", path)
		}
		delete(want, path)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for name := range want {
		t.Errorf("dist/%s is missing: run make web", name)
	}
}

func TestBuildRefusesTopLevelAwait(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		file, source string
		isRefused    bool
	}{
		{"dialog.ts", `export const load = async () => await fetch("/");`, false},
		{"dialog.ts", `export const page = await fetch("/");`, true},
		{"dialog.ts", `for await (const part of stream) alert(part);`, true},
		{"main.tsx", `await fetch("/");`, true},
		{"node_modules/library/index.js", `await fetch("/");`, true},
	} {
		client := fstest.MapFS{
			"browsers.json": {Data: []byte(`{"chrome": "123", "firefox": "128", "safari": "17.5", "safari_ios": "17.5"}`)},
			"boot.ts":       {Data: []byte(`import("./main");`)},
			"main.tsx":      {Data: []byte(`import("./dialog"); import("library");`)},

			"dialog.ts": {}, "look.ts": {}, "worker.ts": {}, "public/index.html": {},
			"node_modules/library/index.js": {},
		}
		client[c.file].Data = []byte(c.source)
		dir := t.TempDir()
		if err := os.CopyFS(dir, client); err != nil {
			t.Fatal(err)
		}
		_, err := build(dir)
		if (err != nil) != c.isRefused || err != nil && !strings.Contains(err.Error(), "Top-level await") {
			t.Errorf("%s in %s: got %v, want a refusal: %t", c.source, c.file, err, c.isRefused)
		}
	}
}
