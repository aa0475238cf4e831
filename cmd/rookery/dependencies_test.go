package main

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"google.golang.org/grpc/resolver"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// TestUnusedLibrariesStayOut: a release links no service mesh client, which Google's storage client brings by default, and
// none of the large libraries that only tests, tools and the media server need.
func TestUnusedLibrariesStayOut(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	file, err := os.ReadFile("../../deploy/package/goflags")
	if err != nil {
		t.Fatal(err)
	}
	testenv.Watch(t, ".")
	list := exec.Command("go", "list", "-buildvcs=false", "-deps", ".")
	list.Env = append(os.Environ(), "GOFLAGS="+strings.Join(regexp.MustCompile(`(?m)^-.*`).FindAllString(string(file), -1), " "))
	out, err := list.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	for _, library := range []string{
		"google.golang.org/grpc/xds", "github.com/envoyproxy/", "github.com/cncf/xds", "github.com/spiffe/",
		"github.com/chromedp/", "github.com/evanw/esbuild", "pgregory.net/rapid", "github.com/livekit/livekit-server",
	} {
		if strings.Contains(string(out), "\n"+library) {
			t.Errorf("the server links %s", library)
		}
	}
}

// TestGoInstallAcceptsTheModule: "go install PACKAGE@VERSION" refuses a module with these directives.
func TestGoInstallAcceptsTheModule(t *testing.T) {
	t.Parallel()
	file, err := os.ReadFile("../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	if directive := regexp.MustCompile(`(?m)^(replace|exclude)\b.*`).Find(file); directive != nil {
		t.Errorf("go.mod has %s", directive)
	}
}

// TestDirectPathHasItsResolver: with any build tags, Google's storage client only chooses a route that it can resolve.
func TestDirectPathHasItsResolver(t *testing.T) {
	t.Parallel()
	if resolver.Get("google-c2p") == nil && os.Getenv("GOOGLE_CLOUD_DISABLE_DIRECT_PATH") != "true" {
		t.Error("gs:// URLs with grpc=true would fail on Google Cloud's machines")
	}
}
