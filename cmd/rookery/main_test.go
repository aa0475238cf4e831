package main

import (
	"os"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"
)

// TestVersion: scripts get only the version, and operators find the schema in the manual.
func TestVersion(t *testing.T) {
	var out, notes strings.Builder
	if err := printVersion(t.Context(), &cli.Command{Writer: &out, ErrWriter: &notes}); err != nil {
		t.Fatal(err)
	}
	if out.String() != version+"\n" {
		t.Errorf("standard output is %q, want only the version", out.String())
	}
	manual, err := os.ReadFile("../../deploy/docs/upgrade.md")
	if err != nil {
		t.Fatal(err)
	}
	if heading := "\n## Upgrading to " + notes.String(); !strings.Contains(string(manual), heading) {
		t.Errorf("upgrade.md lacks the heading %q", heading)
	}
}
