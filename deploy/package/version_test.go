package package_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestTagMustMatchSource(t *testing.T) {
	testenv.Part(t, "packaging")
	t.Parallel()
	version := run(t, "./version.sh")
	for tag, isAccepted := range map[string]bool{"v" + version: true, "verified": true, "v0.9.0": false, "v" + version + "-rc9": false} {
		repository := t.TempDir()
		run(t, "git", "init", repository)
		git := "git -C \"$0\" -c user.name=test -c user.email=test@example.com -c commit.gpgSign=false -c tag.gpgSign=false "
		run(t, "sh", "-c", git+"commit --allow-empty -m test && "+git+"tag "+tag, repository)
		out, err := exec.Command("env", "GIT_DIR="+filepath.Join(repository, ".git"), "./version.sh").CombinedOutput()
		if (err == nil) != isAccepted || !strings.Contains(string(out), version) {
			t.Errorf("tag %s: %v, %s; want accepted: %v", tag, err, out, isAccepted)
		}
	}
}

// checkPackageOrder checks that apt upgrades to the package of 1.0.0 from those of earlier commits, and from it to the next release.
func checkPackageOrder(t *testing.T, file string) {
	t.Helper()
	version := run(t, "dpkg-deb", "--field", file, "Version")
	for _, earlier := range []string{"0~20261228092716.1ae122e4", "1.0.0~rc1-20200101000000", "1.0.0-20200101000000"} {
		run(t, "dpkg", "--compare-versions", earlier, "lt", version)
	}
	run(t, "dpkg", "--compare-versions", version, "lt", "1.0.1~rc1-20200101000000")
}
