package help

import (
	"bytes"
	"cmp"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var pageLink = regexp.MustCompile(`(?:href|src)="(/help[^"#]*)?(#[^"]+)?"`)

func resolves(url string) bool {
	name, anchor, hasAnchor := strings.Cut(url, "#")
	return Has(name) && (!hasAnchor || bytes.Contains(files()[name], []byte(` id="`+anchor+`"`)))
}

func TestLinksLeadSomewhere(t *testing.T) {
	t.Parallel()
	checked := 0
	for name, page := range files() {
		if path.Ext(name) != "" {
			continue
		}
		for _, m := range pageLink.FindAllStringSubmatch(string(page), -1) {
			if checked++; !resolves(cmp.Or(m[1], name) + m[2]) {
				t.Errorf("%s: %s leads nowhere", name, m[0])
			}
		}
	}
	if checked < 100 {
		t.Errorf("found only %d links", checked)
	}
}

func TestLinksInSourceCode(t *testing.T) {
	t.Parallel()
	sourceLink := regexp.MustCompile("(?:<HelpLink to=\"| help=\"|(?:[\"` }]|%s)/help/)([\\w/#-]+)")
	checked := 0
	check := func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{"node_modules", "dist", "help"}, entry.Name()):
			return fs.SkipDir
		case entry.IsDir() || !slices.Contains([]string{".go", ".ts", ".tsx", ".html"}, filepath.Ext(name)):
			return nil
		}
		source, err := os.ReadFile(name)
		if !bytes.Contains(source, []byte("help")) { // much faster than the pattern
			return err
		}
		for _, m := range sourceLink.FindAllStringSubmatch(string(source), -1) {
			if checked++; !resolves("/help/" + m[1]) {
				t.Errorf("%s: /help/%s leads nowhere", name, m[1])
			}
		}
		return nil
	}
	for _, folder := range []string{"actors", "cluster", "cmd", "httpapi", "persistence", "protocol"} {
		if err := filepath.WalkDir(filepath.Join("../..", folder), check); err != nil {
			t.Fatal(err)
		}
	}
	if checked < 15 {
		t.Errorf("found only %d links", checked)
	}
}

func TestEveryPage(t *testing.T) {
	t.Parallel()
	for name, source := range sources {
		if path.Ext(name) != ".md" {
			continue
		}
		url, index := urlOf(name), indexes[path.Dir(name)].URL
		if !bytes.Contains(files()[index], []byte(`href="`+url+`"`)) {
			t.Errorf("%s isn't listed in %s", name, index)
		}
		if !bytes.Contains(files()[url], []byte(`href="`+index+`"`)) {
			t.Errorf("%s doesn't lead back to %s", name, index)
		}
		if !bytes.HasPrefix(source, []byte("# ")) {
			t.Errorf("%s doesn't begin with its title", name)
		}
		if bytes.Contains(source, []byte("```mermaid")) {
			t.Errorf("%s has a diagram that the app would show as source: use an SVG image", name)
		}
	}
}

func TestManualStaysShort(t *testing.T) {
	t.Parallel()
	words := 0
	for name, source := range sources {
		if path.Ext(name) == ".md" {
			words += len(bytes.Fields(source))
		}
	}
	if t.Log(words, "words"); words > 60_000 {
		t.Error("the manual is too long: a rare case belongs in its error message, or in a comment beside its code")
	}
}

func TestResolve(t *testing.T) {
	t.Parallel()
	for destination, want := range map[string]string{
		"polls.md":                 "/help/members/polls",
		"../limits.md#files":       "/help/limits#files",
		"../images/console.png":    "/help/images/console.png",
		"#vote":                    "#vote",
		"https://example.com/a.md": "https://example.com/a.md",
		"../../compose.yaml":       "",
		"../contributing/a.md":     "",
	} {
		if got := (page{folder: "members"}).resolve(destination); got != want {
			t.Errorf("%s leads to %q, want %q", destination, got, want)
		}
	}
}
