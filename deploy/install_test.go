package deploy_test

import (
	"os/exec"
	"strings"
	"testing"
)

func TestOldNodeIsRefused(t *testing.T) {
	t.Parallel()
	readPage(t, "dev/install.sh") // the cache of go test doesn't see what bash reads
	for version, isAccepted := range map[string]bool{"v8.17.0": false, "v24.11.0": false, "v26.0.0": true, "v100.1.0": true} {
		script := `node() { echo ` + version + `; }; npm() { :; }; export -f node npm; dev/install.sh web`
		out, err := exec.Command("bash", "-c", script).CombinedOutput()
		if (err == nil) != isAccepted || strings.Contains(string(out), "Node.js 26 or newer") == isAccepted {
			t.Errorf("%s: %v, %s", version, err, out)
		}
	}
}
