package worker

import (
	"strings"
	"testing"
)

// TestLocalName: no name of an uploaded file leads out of the directory, and sources recognise the file by its name.
func TestLocalName(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"Garden Club Slack export Jan 1 2024.zip": "Garden Club Slack export Jan 1 2024.zip",
		"import.jsonl":                    "import.jsonl",
		"../../etc/passwd":                ".._.._etc_passwd",
		`C:\export.zip`:                   `C:_export.zip`,
		"..":                              "export.",
		"a\x00b\xff.zip":                  "a_b_.zip",
		strings.Repeat("é", 200) + ".zip": strings.Repeat("é", 100) + ".zip",
	} {
		if got := localName(name); got != want {
			t.Errorf("%q: %q, want %q", name, got, want)
		}
	}
}
