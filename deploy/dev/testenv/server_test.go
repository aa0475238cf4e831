package testenv

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// TestCacheSeesTheServer runs go test in a module whose test starts small programs in the place of both servers.
func TestCacheSeesTheServer(t *testing.T) {
	module, modified := t.TempDir(), time.Now().Add(-time.Hour) // go test doesn't trust files that have just changed
	write := func(name, text string) {
		path := filepath.Join(module, name)
		modified = modified.Add(time.Second)
		for _, err := range []error{
			os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600), os.Chtimes(path, modified, modified),
		} {
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	source, err := os.ReadFile("server.go")
	if err != nil {
		t.Fatal(err)
	}
	write("go.mod", "module "+serverModule+"\ngo 1.27")
	write("testenv/server.go", string(source))
	write("testenv/server_test.go", `package testenv
		import ("os/exec"; "testing")
		func Test(t *testing.T) {
			out, err := exec.Command("sh", "-c", "$0 && $0-media", Server(t)).CombinedOutput()
			t.Log("it says", string(out), err)
		}`)
	write("cmd/rookery-media/go.mod", "module "+serverModule+"/cmd/rookery-media\ngo 1.27\nrequire "+serverModule+" v0.0.0\n"+
		"replace "+serverModule+" => ../..")
	write("cmd/rookery-media/main.go", `package main; import _ "`+serverModule+`/relay"; func main() { print(" calls") }`)
	write("relay/relay.go", "package relay")
	write("cmd/rookery/main.go", `package main
		import "github.com/rookery-chat/rookery/web"
		func main() { text, _ := web.Files.ReadFile("dist/a/page"); print(string(text)) }`)
	write("web/web.go", "package web\nimport \"embed\"\n//go:embed dist\nvar Files embed.FS")

	for _, step := range []struct{ file, text, want string }{
		{"web/dist/a/page", "one", "it says one calls"},
		{"other/other.go", "package other", "(cached)"},
		{"web/dist/a/page", "two", "it says two"},
		{"web/more.go", `package web; func init() { print("new ") }`, "it says new two"},
		{"relay/relay.go", `package relay; func init() { print(" relayed") }`, "it says new two relayed calls"},
		{"cmd/rookery-media/main.go", `package main; func main() { print(" video") }`, "it says new two video"},
	} {
		write(step.file, step.text)
		test := exec.Command("go", "test", "-v", "-vet=off", "./testenv")
		test.Dir, test.Env = module, append(os.Environ(), "ROOKERY_TEST_BINARY=")
		if out, err := test.CombinedOutput(); err != nil || !strings.Contains(string(out), step.want) {
			t.Fatalf("after writing %s: %v, want %q in\n%s", step.file, err, step.want, out)
		}
	}
}

func TestChangeDuringTheTestsIsNoticed(t *testing.T) {
	Watch(t, "../freeport")
	if err := CheckWatched(); err != nil {
		t.Error(err)
	}
	file, _ := filepath.Abs("server.go")
	watched.Store(file, time.Unix(1, 0))
	defer watched.Delete(file)
	if err := CheckWatched(); err == nil || !strings.Contains(err.Error(), file) {
		t.Errorf("got %v, want an error that names %s", err, file)
	}
}
