package package_test

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const noticesFile = "../../httpapi/license/notices.txt"

// TestTarball: the tarball has the licenses, every page of the manual, and every file that a page links to, except sources.
func TestTarball(t *testing.T) {
	testenv.Part(t, "packaging")
	t.Parallel()
	if runtime.GOOS != "linux" {
		t.Skip("pack.sh needs the GNU tools")
	}
	testenv.Program(t, "realpath")
	folder := t.TempDir()
	run(t, "./pack.sh", "/bin/true", "1.0.0", "darwin/arm64", folder)
	run(t, "tar", "xzf", filepath.Join(folder, "rookery-v1.0.0-darwin-arm64.tar.gz"), "-C", folder, "--strip-components=1")
	run(t, "cmp", noticesFile, filepath.Join(folder, "notices.txt"))
	link := regexp.MustCompile(`\]\(([^):#]+)[)#]`) // without a colon, so not a URL
	sourceFile := regexp.MustCompile(`\.(go|sql)$|^deploy/dev/`)
	for page := range strings.FieldsSeq(run(t, "git", "-C", "../..", "ls-files", "README.md", "deploy/docs/*.md")) {
		text, err := os.ReadFile(filepath.Join(folder, page))
		if err != nil {
			t.Error(err)
		}
		for _, match := range link.FindAllStringSubmatch(string(text), -1) {
			target := filepath.Join(filepath.Dir(page), match[1])
			if source, err := os.Stat(filepath.Join("../..", target)); err == nil && (source.IsDir() || sourceFile.MatchString(target)) {
				continue // the tarball has no sources
			}
			if _, err := os.Stat(filepath.Join(folder, target)); err != nil {
				t.Errorf("%s links to %s, which is not in the tarball", page, target)
			}
		}
	}
}
