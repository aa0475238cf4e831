package main

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// copySources returns a copy of the client's sources and one of the languages.
func copySources(t *testing.T, packages string) (client, languages string) {
	t.Helper()
	root := t.TempDir()
	client = filepath.Join(root, "httpapi/web/client")
	must(t, os.CopyFS(filepath.Join(root, "protocol"), os.DirFS("../../../protocol")))
	must(t, os.MkdirAll(client, 0o700))
	entries, err := os.ReadDir("../client")
	must(t, err)
	for _, entry := range entries {
		switch from, to := filepath.Join("../client", entry.Name()), filepath.Join(client, entry.Name()); {
		case entry.Name() == "node_modules":
			must(t, os.Symlink(packages, to))
		case entry.IsDir():
			must(t, os.CopyFS(to, os.DirFS(from)))
		default:
			content, err := os.ReadFile(from)
			must(t, err)
			must(t, os.WriteFile(to, content, 0o600))
		}
	}
	return client, filepath.Join(root, "protocol/locales")
}

func changedFiles(before, after map[string][]byte) (names []string) {
	for name, content := range after {
		if !bytes.Equal(content, before[name]) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// TestSmallChangesTouchFewFiles counts the files that change in dist/, and those that a German user's browser could load again,
// including the page.
func TestSmallChangesTouchFewFiles(t *testing.T) {
	testenv.Part(t, "client")
	t.Parallel()
	client, languages := copySources(t, testenv.File(t, "httpapi/web/client/node_modules"))
	rebuild := func() (built, served map[string][]byte) {
		built, err := build(client, os.DirFS(languages))
		must(t, err)
		served, err = link(built, os.DirFS(languages))
		must(t, err)
		return built, served
	}
	type additions map[string]string // by file
	built, served := rebuild()
	for _, c := range []struct {
		name                string
		code, texts         additions
		maxBuilt, maxServed int
	}{
		{"an early module", additions{"state/me.ts": `alert("` + strings.Repeat("Q", 50_000) + `");`}, nil, 1, 2},
		{"a screen", additions{"people/friends.tsx": `alert(1);`}, nil, 1, 2},
		{"a newly used export", additions{
			"state/me.ts":        `export const aardvark = () => alert(2);`,
			"people/friends.tsx": `import { aardvark } from "../state/me"; aardvark();`,
		}, nil, 2, 3},
		{"a style", additions{
			"parts/button.module.css": `.aardvark { color: red; }`,
			"parts/button.tsx":        `alert(css.aardvark);`,
		}, nil, 2, 3},
		{"a new screen", additions{
			"people/aardvark.ts": `import { me } from "../state/me"; alert(me);`,
			"main.tsx":           `import("./people/aardvark");`,
		}, nil, 2, 3},
		{"a new text", additions{"people/friends.tsx": `alert(text.zoo.name);`}, additions{"en/client/zoo.json": `{"name": "Zoo"}`}, 2, 4},
		{"a translation", nil, additions{"de/client/zoo.json": `{"name": "Tierpark"}`}, 0, 3},
	} {
		for dir, files := range map[string]additions{client: c.code, languages: c.texts} {
			for name, addition := range files {
				content, _ := os.ReadFile(filepath.Join(dir, name)) // the file may be new
				must(t, os.WriteFile(filepath.Join(dir, name), append(content, addition...), 0o600))
			}
		}
		newBuilt, newServed := rebuild()
		if got := changedFiles(built, newBuilt); len(got) > c.maxBuilt {
			t.Errorf("%s changes %v in dist, want at most %d files", c.name, got, c.maxBuilt)
		}
		got := slices.DeleteFunc(changedFiles(served, newServed), func(name string) bool {
			return strings.Contains(name, "texts-") && !strings.Contains(name, "texts-de-")
		})
		if len(got) < 2 || len(got) > c.maxServed {
			t.Errorf("%s changes %v for browsers, want 2 to %d files", c.name, got, c.maxServed)
		}
		for _, name := range got {
			if name != linker.Page && served[name] != nil {
				t.Errorf("%s changes %s, but not its URL", c.name, name)
			}
		}
		built, served = newBuilt, newServed
	}
}
