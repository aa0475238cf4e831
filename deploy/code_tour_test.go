package deploy_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// Each row of the reading path names a function that its file declares.
func TestReadingPath(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("docs/development.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile("\\| `(\\S+\\.go)` \\| `(\\w+)` \\|").FindAllStringSubmatch(string(page), -1)
	if len(rows) == 0 {
		t.Fatal("the page has no reading path")
	}
	for _, row := range rows {
		file, function := row[1], row[2]
		source, err := os.ReadFile(filepath.Join("..", file))
		if err != nil || !regexp.MustCompile(`(?m)^func (\(.*?\) )?`+function+`\b`).Match(source) {
			t.Errorf("%s does not declare %s: %v", file, function, err)
		}
	}
}
