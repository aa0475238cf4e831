package main

import (
	"encoding/json"
	"os/exec"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const module = "github.com/rookery-chat/rookery/"

// layers lists which packages of this module each part of the tree may import. Imports point down
// only, and kinds of actors never import each other.
var layers = []struct {
	path string   // prefix of the importing package; the longest match wins
	may  []string // prefixes of packages that it may import
}{
	{"cmd/rookery", []string{"cmd/load", "cmd/rookery/", "httpapi", "actors/", "cluster", "persistence", "protocol"}},
	{"cmd/bench", []string{"cmd/load", "actors/importer/discord/discordtest", "actors/socket", "cluster", "persistence", "protocol"}},
	{"cmd/load", nil},
	{"cmd/load/large", []string{"persistence", "protocol"}},
	{"cmd/load/crowd", []string{"cmd/load", "protocol"}},
	{"httpapi", []string{"httpapi", "persistence", "protocol"}},
	{"httpapi/help", []string{"deploy/docs"}},
	{"httpapi/login", []string{"httpapi/login/", "httpapi/ratelimit", "persistence", "protocol"}},
	{"actors/socket", []string{"protocol"}},
	{"actors/overload", []string{"actors/dispatch", "protocol"}},
	{"actors/connection", []string{"actors/overload", "actors/rules", "actors/socket", "cluster", "persistence", "protocol"}},
	{"actors/gateway", []string{"actors/connection", "actors/socket", "protocol"}},
	{"actors/service/activity", []string{"cluster", "protocol"}},
	{"actors/service/email", []string{"persistence", "protocol"}},
	{"actors/service/notice", []string{"cluster", "persistence", "protocol"}},
	{"actors/service/outbound", nil},
	{"actors/service/sso", []string{"protocol"}},
	{"actors/service/push", []string{"actors/service/outbound", "actors/rules", "cluster", "persistence", "protocol"}},
	{"actors/service/preview", []string{"actors/dispatch", "actors/service/outbound", "actors/rules", "persistence", "protocol"}},
	{"actors/service/gif", []string{"actors/service/outbound", "actors/rules", "protocol"}},
	{"actors/rules/scheduledevent", []string{"actors/rules/schedule", "protocol"}},
	{"actors/rules", []string{"protocol"}},
	{"actors/rules/automod", []string{"actors/rules", "protocol"}},
	{"actors/rules/calendar", []string{"actors/rules/schedule", "protocol"}},
	{"actors/turn", []string{"actors/auth", "cluster", "persistence", "protocol"}},
	{"actors/auth", []string{"cluster", "persistence", "protocol"}},
	{"actors/dispatch", []string{"actors/dispatch/validate", "cluster", "persistence", "protocol"}},
	{"actors/dispatch/validate", []string{"protocol"}},
	{"actors/service", []string{"actors/dispatch", "actors/service/job", "actors/rules", "actors/service/sso", "cluster", "persistence", "protocol"}},
	{"actors/service/job", []string{"actors/dispatch", "actors/rules", "cluster", "persistence", "protocol"}},
	{"actors/conversation", []string{"actors/turn", "actors/rules", "cluster", "persistence", "protocol"}},
	{"actors/channel", []string{"actors/conversation", "actors/turn", "actors/rules", "cluster", "persistence", "protocol"}},
	{"actors/user", []string{"actors/user/screen", "actors/turn", "actors/rules", "cluster", "persistence", "protocol"}},
	{"actors/dm", []string{"actors/conversation", "actors/turn", "actors/rules", "cluster", "persistence", "protocol"}},
	{"actors/media", []string{"actors/media/sfu", "actors/media/turnrelay", "actors/voiceroom", "cluster", "persistence", "protocol"}},
	{"actors/media/botvoice", []string{"protocol"}},
	{"actors/media/replay", []string{"actors/media/replay", "persistence/disk", "protocol/panics"}},
	{"actors/media/sfu", []string{"actors/media/turnrelay", "protocol"}},
	{"actors/media/turnrelay", nil},
	{"actors/media/recorder", []string{"actors/media/replay", "actors/media/sfu", "cluster", "persistence", "protocol"}},
	{"actors/recording", []string{"actors/turn", "actors/rules", "actors/socket", "cluster", "persistence", "protocol"}},
	{"actors/importer", []string{"actors/importer", "actors/rules", "actors/service/sso", "persistence", "protocol"}},
	{"actors/", []string{"actors/turn", "actors/rules", "actors/socket", "cluster", "persistence", "protocol"}},
	{"cluster", []string{"cluster/workers", "protocol"}},
	{"persistence", []string{"actors/rules", "persistence", "protocol"}},
	{"protocol", []string{"protocol"}},
}

// TestImportsPointDown compares the imports of all packages with layers.
func TestImportsPointDown(t *testing.T) {
	t.Parallel()
	testenv.Watch(t, module+"...")
	goList := exec.Command("go", "list", "-buildvcs=false", "-json=ImportPath,Imports", "./...")
	goList.Dir = "../.."
	out, err := goList.Output()
	if err != nil {
		t.Fatal(err)
	}
	packages := json.NewDecoder(strings.NewReader(string(out)))
	for packages.More() {
		var p struct {
			ImportPath string
			Imports    []string
		}
		if err := packages.Decode(&p); err != nil {
			t.Fatal(err)
		}
		from := strings.TrimPrefix(p.ImportPath, module)
		for _, imported := range p.Imports {
			if to, ours := strings.CutPrefix(imported, module); ours && !mayImport(from, to) {
				t.Errorf("%s imports %s", from, to)
			}
		}
	}
}

// TestTimeZonesAreBuiltIn: time zones work on systems without a database of them.
func TestTimeZonesAreBuiltIn(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	testenv.Watch(t, ".")
	out, err := exec.Command("go", "list", "-buildvcs=false", "-deps", ".").CombinedOutput()
	if err != nil || !strings.Contains(string(out), "\ntime/tzdata\n") {
		t.Errorf("%v\n%s", err, out)
	}
}

func mayImport(from, to string) bool {
	if strings.HasPrefix(to, "deploy/dev/") { // for the packages that help tests
		return strings.HasSuffix(from, "test") || from == "deploy/dev/netns" || from == "cmd/bench" && to == "deploy/dev/freeport"
	}
	var may []string
	longest := -1
	for _, l := range layers {
		if strings.HasPrefix(from, l.path) && len(l.path) > longest {
			longest, may = len(l.path), l.may
		}
	}
	for _, prefix := range may {
		if strings.HasPrefix(to, prefix) {
			return true
		}
	}
	return false
}
