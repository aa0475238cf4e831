package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/license"
)

func TestNoticesAreCurrent(t *testing.T) {
	testenv.Part(t, "client")
	t.Parallel()
	testenv.File(t, "httpapi/web/client/node_modules")
	const root = "../../.."
	_, _ = os.Stat(root + "/go.mod") // so that go test does not reuse the result for other modules
	_, _ = os.Stat(root + "/cmd/rookery-media/go.mod")
	want, err := generate(root)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"livekit/livekit-server@", "livekit/webrtc-pion/v4@", "pion/webrtc/v4@"} {
		if !strings.Contains(want, "\ngithub.com/"+name) {
			t.Errorf("the notices lack %s", name)
		}
	}
	if string(license.Notices) != want {
		t.Errorf("%s is out of date: run make notices", outputFile)
	}
}

func TestEqualTextsAreFolded(t *testing.T) {
	t.Parallel()
	got := render([]notice{{"one", "Use it\nfreely.\n"}, {"two", "Keep it."}, {"three", "  Use it freely.\r\n"}})
	if strings.Count(got, "freely") != 1 || !strings.Contains(got, "\none\nthree\n") || !strings.Contains(got, "Keep it.") {
		t.Errorf("got %s", got)
	}
}

func TestModuleNeedsLicense(t *testing.T) {
	t.Parallel()
	root := writeFiles(t, map[string]string{
		"go.mod":                    "module server\ngo 1.27\nrequire example.com/library v1.0.0\nreplace example.com/library => ./library",
		"cmd/rookery/main.go":       "package main",
		"cmd/rookery-media/main.go": `package main; import _ "example.com/library"`,
		"library/go.mod":            "module example.com/library",
		"library/license.go":        "package library",
		"library/NOTICE":            "A notice is not a license.",
	})
	if _, err := moduleNotices(root); err == nil || !strings.Contains(err.Error(), "example.com/library@v1.0.0 has no license") {
		t.Errorf("got %v", err)
	}
}

func TestPackageNeedsLicense(t *testing.T) {
	t.Parallel()
	root := writeFiles(t, map[string]string{
		clientDir + "/package-lock.json":            `{"packages": {"node_modules/player": {"version": "2.0.0"}}}`,
		clientDir + "/node_modules/player/index.js": "",
	})
	for extra, want := range map[string]string{
		"A font":       "player@2.0.0 has no license",
		"player@1.0.0": "no longer has player@1.0.0",
	} {
		if _, err := npmNotices(root, []notice{{component: extra}}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("with a text for %s: got %v, want %s", extra, err, want)
		}
	}
}

// writeFiles returns a new directory with the given files.
func writeFiles(t *testing.T, contents map[string]string) string {
	t.Helper()
	dir, files := t.TempDir(), fstest.MapFS{}
	for name, content := range contents {
		files[name] = &fstest.MapFile{Data: []byte(content)}
	}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	return dir
}
