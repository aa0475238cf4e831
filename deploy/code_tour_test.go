package deploy_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// Each row of a tour through the code names a file, and something that is in it.
func TestCodeTours(t *testing.T) {
	t.Parallel()
	for page, pattern := range map[string]string{
		"docs/contributing/architecture.md":     `(?m)^func (\(.*?\) )?%s\b`,
		"docs/contributing/adding-a-feature.md": `\b%s\b`,
	} {
		text, err := os.ReadFile(page)
		rows := regexp.MustCompile("\\| `(\\S+/\\S+\\.\\w+)` \\| `([\\w.]+)` \\|").FindAllStringSubmatch(string(text), -1)
		if len(rows) == 0 {
			t.Fatalf("%s has no tour: %v", page, err)
		}
		for _, row := range rows {
			file, name := row[1], row[2]
			source, err := os.ReadFile(filepath.Join("..", file))
			if err != nil || !regexp.MustCompile(fmt.Sprintf(pattern, name)).Match(source) {
				t.Errorf("%s: %s does not have %s: %v", page, file, name, err)
			}
		}
	}
}
