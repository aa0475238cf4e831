package webtest

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// PublicAddress is where browsers reach a server of StartBehindFirewall. As on a cloud machine or in a container, it
// is on none of the server's interfaces, and the server itself can't reach it.
const PublicAddress = "203.0.113.5"

const (
	privateAddress = "10.0.0.2"     // of the server
	browserAddress = "198.51.100.7" // of all its users
)

// Firewall is between a server and its browsers.
type Firewall struct{ server namespace }

// StartBehindFirewall starts a server with calls and built-in HTTPS, and a browser for its users. Each runs in a
// network namespace that reaches only the other. At first, the firewall allows the ports that the manual lists.
func StartBehindFirewall(t testing.TB, args ...string) (*Server, *Firewall) {
	t.Helper()
	if exec.CommandContext(t.Context(), "unshare", "--net", "true").Run() != nil {
		t.Skip("only root of a Linux machine can create network namespaces")
	}
	inside, outside := newNamespace(t), newNamespace(t)
	inside.run(t, "link add name wire type veth peer name wire netns "+string(outside), "ip", "-batch", "-")
	// An automatic IPv6 address would become valid after a second or two. Chromium aborts its requests when addresses change.
	const configure = "link set lo up\n address add %s peer %s dev wire\n link set wire addrgenmode none\n link set wire up\n"
	inside.run(t, fmt.Sprintf(configure, privateAddress, browserAddress), "ip", "-batch", "-")
	outside.run(t, fmt.Sprintf(configure+"route add default via %[2]s", browserAddress, privateAddress), "ip", "-batch", "-")
	firewall := &Firewall{inside}
	firewall.Allow(t, "tcp 443", "tcp 7881", "udp 7882")

	database, certificate := pgtest.URL(t), writeCertificate(t)
	s := newServer(t, database, append([]string{
		"--database-url", throughUnixSocket(t, pgtest.FewConnections(database)), "--setup-access", "anyone",
		"--domain", insecureHost, "--tls-cert", certificate, "--tls-key", certificate,
		"--voice", "on", "--media-address", PublicAddress,
	}, args...))
	s.URL, s.binary = "https://"+insecureHost, inside.wrap(t, s.binary)
	s.Launch(t)

	browser := startBrowser(chromedp.ExecPath(outside.wrap(t, "chromium")), chromedp.Flag("ignore-certificate-errors", true),
		chromedp.Flag("host-resolver-rules", "MAP "+insecureHost+" "+PublicAddress))
	t.Cleanup(func() { _ = chromedp.Cancel(browser) })
	s.browser = func() context.Context { return browser }
	return s, firewall
}

// Allow opens these ports of the server, such as "udp 7882". The firewall silently drops all other packets, in both
// directions, including those of open connections.
func (f *Firewall) Allow(t testing.TB, ports ...string) {
	t.Helper()
	allowed := strings.ReplaceAll(strings.Join(ports, ","), " ", " . ")
	f.server.run(t, fmt.Sprintf(`flush ruleset
		table inet firewall {
			chain to_private { type nat hook prerouting priority -100; iif wire ip daddr %[1]s dnat ip to %[2]s; }
			chain to_public { type nat hook postrouting priority 100; oif wire snat ip to %[1]s; }
			chain inbound { type filter hook input priority 0; iif wire meta l4proto . th dport != { %[3]s } drop; }
			chain outbound { type filter hook output priority 0; oif wire meta l4proto . th sport != { %[3]s } drop; }
		}`, PublicAddress, privateAddress, allowed), "nft", "-f", "-")
}

// namespace is a network namespace, named by the ID of a process in it.
type namespace string

// newNamespace creates a namespace that ends with the test, even if the test crashes.
func newNamespace(t testing.TB) namespace {
	t.Helper()
	holder := exec.CommandContext(t.Context(), "unshare", "--net", "sh", "-c", "echo ready; read line")
	if _, err := holder.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	output, err := holder.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := holder.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = holder.Wait() })
	// Until it prints, the process may still be in the machine's namespace, which tests must never configure.
	if _, err := output.Read(make([]byte, 1)); err != nil {
		t.Fatalf("create a network namespace: %v", err)
	}
	return namespace(strconv.Itoa(holder.Process.Pid))
}

func (n namespace) run(t testing.TB, input string, command ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "nsenter", append([]string{"--net", "--target", string(n)}, command...)...)
	cmd.Stdin = strings.NewReader(input + "\n")
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %v\n%s", command, err, output)
	}
}

// wrap returns the path of a script that runs a program in the namespace.
func (n namespace) wrap(t testing.TB, program string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "run")
	// Another process writes the file. If this one did, a parallel fork could keep it open, and it would be "busy".
	n.run(t, fmt.Sprintf("#!/bin/sh\nexec nsenter --net --target %s %q \"$@\"", n, program), "install", "/dev/stdin", path)
	return path
}

// writeCertificate returns the path of a file with a self-signed certificate and its key.
func writeCertificate(t testing.TB) string {
	t.Helper()
	source := httptest.NewTLSServer(nil)
	source.Close()
	key, err := x509.MarshalPKCS8PrivateKey(source.TLS.Certificates[0].PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "certificate.pem")
	content := append(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: source.Certificate().Raw}),
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// throughUnixSocket returns a URL of the database that works in every network namespace.
func throughUnixSocket(t testing.TB, database string) string {
	t.Helper()
	u, err := url.Parse(database)
	if err != nil {
		t.Fatal(err)
	}
	postgres, dir := u.Host, t.TempDir()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "unix", filepath.Join(dir, ".s.PGSQL.5432"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	forward := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		_ = to.Close()
	}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			server, err := new(net.Dialer).DialContext(t.Context(), "tcp", postgres)
			if err != nil {
				_ = client.Close()
				continue
			}
			go forward(server, client)
			go forward(client, server)
		}
	}()
	query := u.Query()
	query.Set("host", dir)
	query.Set("port", "5432")
	u.Host, u.RawQuery = "", query.Encode()
	return u.String()
}
