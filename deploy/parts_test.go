package deploy_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestNewTestsLandInParts gives the tables of deploy/dev a test that none of them names.
func TestNewTestsLandInParts(t *testing.T) {
	t.Parallel()
	tables, err := filepath.Abs("dev")
	if err != nil {
		t.Fatal(err)
	}
	const servers = "cmd/rookery/servertest"
	needsFFmpeg, isSlow := "testenv"+`.Program(t, "ff`+`mpeg")`, "testenv"+".Slow(t)" // in pieces, or they would move this test
	for _, c := range []struct{ table, dir, file, body, want string }{
		{"parts", "actors/novel", "novel", "", "quick"},
		{"parts", "actors/novel", "novel", isSlow, "server"},
		{"parts", "actors/novel", "novel", needsFFmpeg, "media"},
		{"parts", "cluster", "novel", "", "quick cluster TestNovel\nrace"},
		{"parts", servers, "novel", "", "server"},
		{"parts", servers, "thread", "", "quick"},
		{"parts", servers, "network_novel", "", "network"},
		{"parts", "httpapi/web/browsertest", "novel", "", "browser"},
		{"soak", "actors/novel", "novel", "rapid" + ".Check(t, f)", "packages"},
		{"soak", servers, "novel", "", "-"},
		{"soak", servers, "novel", "skipUnless" + "Soak(t)", "server"},
		{"soak", servers, "novel", "testenv" + ".Size(1, 2)", "server"},
	} {
		root, file := t.TempDir(), filepath.Join(c.dir, c.file+"_test.go")
		source := "func TestMain(m *testing.M) {}\n\nfunc TestNovel(t *testing.T) {\n\t" + c.body + "\n} // the end\n"
		if err := os.MkdirAll(filepath.Join(root, c.dir), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(root, file), []byte(source), 0o600); err != nil {
			t.Fatal(err)
		}
		plan := exec.Command("awk", "-f", filepath.Join(tables, "plan.awk"), filepath.Join(tables, c.table+".txt"), file)
		plan.Dir = root
		got, err := plan.CombinedOutput()
		if want := c.want + " " + c.dir + " TestNovel\n"; err != nil || string(got) != want {
			t.Errorf("%+v: got %q, %v", c, got, err)
		}
	}
}

func TestOldNodeIsRefused(t *testing.T) {
	t.Parallel()
	for version, isAccepted := range map[string]bool{"v8.17.0": false, "v18.20.4": false, "v20.0.0": true, "v100.1.0": true} {
		script := `node() { echo ` + version + `; }; npm() { :; }; export -f node npm; dev/install.sh web`
		out, err := exec.Command("bash", "-c", script).CombinedOutput()
		if (err == nil) != isAccepted || strings.Contains(string(out), "Node.js 20 or newer") == isAccepted {
			t.Errorf("%s: %v, %s", version, err, out)
		}
	}
}
