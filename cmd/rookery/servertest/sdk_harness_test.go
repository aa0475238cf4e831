package servertest

import (
	"bufio"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// sdkProject is a folder outside the checkout, in which the TypeScript package is installed from its tarball.
type sdkProject string

func newSDKProject(t *testing.T) sdkProject {
	t.Helper()
	testenv.Program(t, "npm")
	testenv.File(t, "httpapi/web/client/node_modules")
	p := sdkProject(t.TempDir())
	p.write(t, "package.json", `{"type": "module"}`)
	p.run(t, inRepository(t, "deploy/package/pack-client.sh"), "1.2.3", ".")
	p.run(t, "npm", "install", "--offline", "--no-audit", "--no-fund", "--no-update-notifier", "./rookery-client-1.2.3.tgz")
	return p
}

func inRepository(t *testing.T, path string) string {
	t.Helper()
	absolute, err := filepath.Abs(filepath.Join(repositoryRoot, path))
	if err != nil {
		t.Fatal(err)
	}
	return absolute
}

func readText(t *testing.T, path ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func (p sdkProject) write(t *testing.T, name, content string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(string(p), name), []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}

func (p sdkProject) run(t *testing.T, command ...string) {
	t.Helper()
	cmd := exec.CommandContext(within(t), command[0], command[1:]...)
	cmd.Dir = string(p)
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %v\n%s", command, err, output)
	}
}

// compile also checks the types of the package.
func (p sdkProject) compile(t *testing.T, arguments ...string) {
	t.Helper()
	tsc := inRepository(t, "httpapi/web/client/node_modules/.bin/tsc")
	p.run(t, append([]string{tsc, "--strict", "--noUncheckedIndexedAccess", "--module", "nodenext", "--target", "es2022"}, arguments...)...)
}

// start runs a script. Its errors are among its lines.
func (p sdkProject) start(t *testing.T, arguments ...string) *libraryBot {
	t.Helper()
	cmd := exec.Command("node", append([]string{"--no-warnings"}, arguments...)...)
	cmd.Dir, cmd.SysProcAttr = string(p), endWithTests(syscall.SIGKILL)
	output, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stderr = cmd.Stdout
	program := &libraryBot{t: t, lines: make(chan string, 10_000)}
	if program.input, err = cmd.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(program.lines)
		for lines := bufio.NewScanner(output); lines.Scan(); {
			program.lines <- lines.Text()
		}
		program.err = cmd.Wait()
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		for line := range program.lines {
			t.Logf("unread output: %s", line)
		}
	})
	return program
}

// typeScriptIn returns the blocks of TypeScript in a page of Markdown.
func typeScriptIn(page string) (blocks []string) {
	for _, rest := range strings.Split(page, "```ts\n")[1:] {
		block, _, _ := strings.Cut(rest, "```")
		blocks = append(blocks, block)
	}
	return blocks
}

// cuttingBalancer passes requests to one node, and answers 502 while it has none.
type cuttingBalancer struct {
	url    string
	target atomic.Pointer[node]

	mu      sync.Mutex
	sockets []net.Conn
}

func startCuttingBalancer(t *testing.T, target *node, modify func(*http.Response) error) *cuttingBalancer {
	t.Helper()
	b := &cuttingBalancer{}
	b.target.Store(target)
	server := httptest.NewUnstartedServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			if n := b.target.Load(); n != nil {
				r.SetURL(&url.URL{Scheme: "http", Host: n.addr})
			}
		},
		ModifyResponse: modify, ErrorLog: log.New(io.Discard, "", 0),
	})
	server.Config.ConnState = func(conn net.Conn, state http.ConnState) {
		if state == http.StateHijacked {
			b.mu.Lock()
			defer b.mu.Unlock()
			b.sockets = append(b.sockets, conn)
		}
	}
	server.Start()
	t.Cleanup(server.Close)
	b.url = server.URL
	return b
}

// cut breaks all WebSockets.
func (b *cuttingBalancer) cut() {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, conn := range b.sockets {
		_ = conn.Close()
	}
	b.sockets = nil
}
