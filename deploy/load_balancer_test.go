package deploy_test

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

const (
	nodeCount   = 3
	sampleCount = 90 // so many that no node goes without by chance

	// The example of RFC 6455. HAProxy checks these headers.
	socketKey    = "dGhlIHNhbXBsZSBub25jZQ=="
	socketAccept = "s3pPLMBiTxaQ9kYGzzhZRbK+xOo="
)

// TestLoadBalancers runs the cluster recipes of proxy.md in the real programs.
func TestLoadBalancers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, name := range []string{"nginx", "caddy", "haproxy"} {
		for _, fault := range []string{"down", "draining", "unready"} {
			t.Run(name+"/"+fault, func(t *testing.T) {
				t.Parallel()
				b := startBalancer(t, testenv.Program(t, name, "/usr/sbin/"+name))
				b.checkSpread(t)
				b.checkFailover(t, fault)
			})
		}
	}
}

// balancer is a running load balancer with its nodes.
type balancer struct {
	name  string
	addr  string
	nodes [nodeCount]standInNode
}

func communitySocket(n int) string {
	return fmt.Sprintf("/ws?community=%.16x", sha256.Sum256([]byte(strconv.Itoa(n))))
}

func (b *balancer) checkSpread(t *testing.T) {
	t.Helper()
	for _, row := range []struct {
		path  func(int) string
		nodes int
	}{
		{func(n int) string { return communitySocket(0) + "&handshake=" + strconv.Itoa(n) }, 1},
		{communitySocket, nodeCount},
		{func(int) string { return "/ws" }, nodeCount},
		{func(int) string { return "/socket.io/?EIO=4&transport=websocket" }, nodeCount},
		{func(int) string { return "/api/health" }, nodeCount},
	} {
		reached := map[int]int{}
		for n := range sampleCount {
			reached[b.nodeFor(t, row.path(n))]++
		}
		if len(reached) != row.nodes || reached[noNode] > 0 {
			t.Fatalf("requests like %s by node: %v, want %d nodes", row.path(0), reached, row.nodes)
		}
	}
}

// checkFailover checks that the communities of a faulty node move, and no others.
func (b *balancer) checkFailover(t *testing.T, fault string) {
	t.Helper()
	var homes [sampleCount]int
	for n := range homes {
		homes[n] = b.nodeFor(t, communitySocket(n))
		if homes[n] == noNode {
			t.Fatalf("no node accepts %s", communitySocket(n))
		}
	}
	faulty := homes[0]
	b.nodes[faulty].fault.Store(fault)
	if fault == "down" {
		b.nodes[faulty].server.Close()
	}
	if fault == "unready" && b.name == "caddy" { // it passes a 503 on until its next health check
		for deadline := time.Now().Add(time.Minute); b.nodeFor(t, communitySocket(0)) == noNode && time.Now().Before(deadline); {
			time.Sleep(50 * time.Millisecond)
		}
	}
	for n, home := range homes {
		if got := b.nodeFor(t, communitySocket(n)); got == noNode || (got == home) == (home == faulty) {
			t.Errorf("node %d is %s, and a community of node %d has reached node %d", faulty, fault, home, got)
		}
	}
}

const noNode = -1

// nodeFor returns the index of the node that accepts a request, or noNode.
func (b *balancer) nodeFor(t *testing.T, path string) int {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+b.addr+path, http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	if isSocket(r) {
		r.Header.Set("Connection", "Upgrade")
		r.Header.Set("Upgrade", "websocket")
		r.Header.Set("Sec-WebSocket-Key", socketKey)
	}
	response, err := (&http.Transport{DisableKeepAlives: true, ResponseHeaderTimeout: time.Minute}).RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	// A connection that is still open would count toward HAProxy's bound for the next one.
	_, _ = response.Body.Read(make([]byte, 1))
	index, err := strconv.Atoi(response.Header.Get("Node"))
	if err != nil {
		return noNode
	}
	return index
}

func isSocket(r *http.Request) bool {
	return !strings.HasPrefix(r.URL.Path, "/api/") && r.URL.Path != "/readyz"
}

// standInNode answers with its index, or fails as a node does.
type standInNode struct {
	index  int
	server *httptest.Server
	fault  atomic.Value
}

func (n *standInNode) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch fault := n.fault.Load(); {
	case fault == "draining" && isSocket(r):
		panic(http.ErrAbortHandler)
	case fault != nil:
		w.WriteHeader(http.StatusServiceUnavailable)
	case !isSocket(r):
		w.Header().Set("Node", strconv.Itoa(n.index))
	case r.Header.Get("Upgrade") == "websocket" && r.Header.Get("X-Forwarded-For") != "":
		if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
			_, _ = fmt.Fprintf(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"+
				"Sec-WebSocket-Accept: %s\r\nNode: %d\r\n\r\n", socketAccept, n.index)
			_ = conn.Close()
		}
	}
}

func startBalancer(t *testing.T, program string) *balancer {
	t.Helper()
	addr, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	b := &balancer{name: filepath.Base(program), addr: addr}
	dir := t.TempDir()
	config, args := b.configuration(t, dir)
	for i := range b.nodes {
		node := &b.nodes[i]
		node.index = i
		node.server = httptest.NewServer(node)
		t.Cleanup(node.server.Close)
		config = replaceInRecipe(t, config, fmt.Sprintf("10.0.0.%d:3000", i+1), node.server.Listener.Addr().String())
	}
	if err := os.WriteFile(filepath.Join(dir, "config"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	cmd.Env = []string{"HOME=" + dir}
	cmd.Stderr = t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() })
	if err := freeport.AwaitListener(addr); err != nil {
		t.Fatal(err)
	}
	return b
}

// configuration completes the balancer's recipe, and returns the arguments that run it from the file "config" in dir.
func (b *balancer) configuration(t *testing.T, dir string) (config string, args []string) {
	t.Helper()
	manual, err := os.ReadFile("docs/proxy.md")
	if err != nil {
		t.Fatal(err)
	}
	single, cluster, _ := strings.Cut(string(manual), "## Load balancing")
	blocks := regexp.MustCompile("(?s)```"+b.name+`\w*\n(.*?)`+"```").FindAllStringSubmatch(cluster, -1)
	recipe := blocks[0][1]
	switch b.name {
	case "nginx":
		location := regexp.MustCompile(`location / \{[^}]*\}`).FindString(single)
		location = replaceInRecipe(t, location, "proxy_pass http://127.0.0.1:3000;", blocks[1][1])
		return fmt.Sprintf(nginxFrame, recipe, b.addr, location), []string{"-e", "stderr", "-p", dir, "-c", "config"}
	case "caddy":
		config = fmt.Sprintf("{\nadmin off\n}\nhttp://%s {\nbind 127.0.0.1\n%s}\n", b.addr, recipe)
		return config, []string{"run", "--adapter", "caddyfile", "--config", "config"}
	default:
		config = "global\nnbthread 1\nmaxconn 100\n" + replaceInRecipe(t, recipe, ":443 ssl crt /etc/ssl/chat.pem", b.addr)
		return config, []string{"-f", "config"}
	}
}

// nginxFrame runs one process that writes only to its own directory.
const nginxFrame = `daemon off; master_process off; pid pid; error_log stderr; events {}
http {
	access_log off; client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
	%s
	server { listen %s; %s }
}`

func replaceInRecipe(t *testing.T, recipe, from, to string) string {
	t.Helper()
	if !strings.Contains(recipe, from) {
		t.Fatalf("the recipe lacks %q:\n%s", from, recipe)
	}
	return strings.ReplaceAll(recipe, from, to)
}
