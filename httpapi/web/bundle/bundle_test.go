package main

import (
	"bytes"
	"io/fs"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

var languageFolders = os.DirFS("../../../protocol/locales")

var builtClient = sync.OnceValues(func() (map[string][]byte, error) { return build("../client", languageFolders) })

func TestGeneratedSourcesMatchTheProtocol(t *testing.T) {
	t.Parallel()
	sources, err := generatedSources(languageFolders)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range sources {
		got, err := os.ReadFile("../" + name)
		if err != nil {
			t.Fatal(err)
		}
		if string(got) != want {
			t.Errorf("%s is not what the protocol has: run make web", name)
		}
	}
}

// TestBuiltFilesMatchTheirSources checks that the committed files are those that `make web` writes.
func TestBuiltFilesMatchTheirSources(t *testing.T) {
	testenv.Part(t, "client")
	t.Parallel()
	testenv.File(t, "httpapi/web/client/node_modules")
	want, err := builtClient()
	if err != nil {
		t.Fatal(err)
	}
	dist := os.DirFS("../dist")
	want = precompress(want, dist) // compresses only the files that are out of date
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

func TestPrecompressReusesOnlyUnchangedFiles(t *testing.T) {
	t.Parallel()
	previous := fstest.MapFS{
		"assets/same.js.br":    {Data: []byte("\x20\x00\x10old\x03")}, // with a smaller window than compress uses
		"assets/changed.js.br": {Data: compress([]byte("old"))},
	}
	got := precompress(map[string][]byte{"assets/same.js": []byte("old"), "assets/changed.js": []byte("new")}, previous)
	if !bytes.Equal(got["assets/same.js.br"], previous["assets/same.js.br"].Data) || !decompressesTo(got["assets/changed.js.br"], []byte("new")) {
		t.Errorf("got %q", got)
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

			"dialog.ts": {}, "head.ts": {}, "worker.ts": {}, "public/index.html": {},
			"node_modules/library/index.js": {},
		}
		client[c.file].Data = []byte(c.source)
		dir := t.TempDir()
		if err := os.CopyFS(dir, client); err != nil {
			t.Fatal(err)
		}
		_, err := build(dir, fstest.MapFS{})
		if (err != nil) != c.isRefused || err != nil && !strings.Contains(err.Error(), "Top-level await") {
			t.Errorf("%s in %s: got %v, want a refusal: %t", c.source, c.file, err, c.isRefused)
		}
	}
}
