package main

import (
	"os"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"
)

// TestVersion: scripts get only the version.
func TestVersion(t *testing.T) {
	var out, notes strings.Builder
	if err := printVersion(t.Context(), &cli.Command{Writer: &out, ErrWriter: &notes}); err != nil {
		t.Fatal(err)
	}
	if out.String() != version+"\n" {
		t.Errorf("standard output is %q, want only the version", out.String())
	}
	if !strings.HasPrefix(notes.String(), "schema ") {
		t.Errorf("standard error is %q, want the schema", notes.String())
	}
}

func TestBuildVersion(t *testing.T) {
	for module, suffix := range map[string]string{
		"":                                   "",
		"(devel)":                            "",
		"v1.0.0":                             "",
		"v1.0.0+dirty":                       "+dirty",
		"v0.0.0-20261228092716-1ae122e4c063": "+1ae122e4",
		"v1.0.1-0.20261228092716-1ae122e4c063+dirty": "+1ae122e4.dirty",
	} {
		if got := buildVersion(module); got != releaseVersion+suffix {
			t.Errorf("%q gives %q, want %q", module, got, releaseVersion+suffix)
		}
	}
}

// TestVersionCopies checks the files that can't read the version from the source.
func TestVersionCopies(t *testing.T) {
	for file, pattern := range map[string]string{
		"helm/Chart.yaml": "\nversion: VERSION\nappVersion: VERSION\n",
		"docs/upgrade.md": "\n## Upgrading to VERSION\n",
		"docs/install.md": "rookery_VERSION_amd64.deb",
	} {
		text, err := os.ReadFile("../../deploy/" + file)
		if err != nil {
			t.Fatal(err)
		}
		if want := strings.ReplaceAll(pattern, "VERSION", releaseVersion); !strings.Contains(string(text), want) {
			t.Errorf("deploy/%s lacks %q", file, want)
		}
	}
}
