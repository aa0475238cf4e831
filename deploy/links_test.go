package deploy_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	code         = regexp.MustCompile("(?s)```.*?```|`[^`\n]*`")
	relativeLink = regexp.MustCompile(`\]\(([^):#]*)(?:#([^)]+))?\)`) // without a colon, so not a URL
	heading      = regexp.MustCompile(`(?m)^#+ (.+)$`)
	punctuation  = regexp.MustCompile(`[^\pL\pN _-]`)
)

// TestLinks checks that each relative link in the project's Markdown points to an existing file and heading.
func TestLinks(t *testing.T) {
	t.Parallel()
	checked := 0
	for _, page := range markdownFiles(t) {
		for _, link := range relativeLink.FindAllStringSubmatch(code.ReplaceAllString(readPage(t, page), ""), -1) {
			checked++
			target, anchor := page, link[2]
			if link[1] != "" {
				target = filepath.Join(filepath.Dir(page), link[1])
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s, which does not exist", page, link[1])
			} else if anchor != "" && !slices.Contains(anchors(readPage(t, target)), anchor) {
				t.Errorf("%s links to %s#%s, but there is no such heading", page, link[1], anchor)
			}
		}
	}
	if checked == 0 {
		t.Error("no links were found")
	}
}

// markdownFiles lists the project's pages, without those of dependencies and build results.
func markdownFiles(t *testing.T) (pages []string) {
	t.Helper()
	const root = ".."
	skipped := []string{"node_modules", "testdata", "bin", "data", "dist"}
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || path == root {
			return err
		}
		switch isHidden := strings.HasPrefix(entry.Name(), ".") && entry.Name() != ".github"; {
		case entry.IsDir() && (isHidden || slices.Contains(skipped, entry.Name())):
			return filepath.SkipDir
		case filepath.Ext(path) == ".md":
			pages = append(pages, path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

// anchors returns the anchors that GitHub gives to the headings of a page.
func anchors(page string) (names []string) {
	for _, match := range heading.FindAllStringSubmatch(page, -1) {
		name := punctuation.ReplaceAllString(strings.ToLower(match[1]), "")
		names = append(names, strings.ReplaceAll(name, " ", "-"))
	}
	return names
}

func readPage(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
