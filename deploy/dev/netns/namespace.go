package netns

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// Namespace is a network namespace, named by the ID of a process in it.
type Namespace string

// New creates a namespace that has only a loopback interface. It ends with the test, even if the test crashes.
func New(t testing.TB) Namespace {
	t.Helper()
	testenv.Program(t, "ip")
	if exec.CommandContext(t.Context(), "unshare", "--net", "true").Run() != nil {
		testenv.Missing(t, "the right to create network namespaces, which root has on Linux")
	}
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
	n := Namespace(strconv.Itoa(holder.Process.Pid))
	n.Run(t, "link set lo up", "ip", "-batch", "-")
	return n
}

// Connect links two namespaces, which then reach each other at these IP addresses. The interface has the same name in both.
func Connect(t testing.TB, name string, a Namespace, addressA string, b Namespace, addressB string) {
	t.Helper()
	// An automatic IPv6 address would become valid after a second or two. Chromium aborts its requests when addresses change.
	configure := "address add %s peer %s dev %[3]s\n link set %[3]s addrgenmode none\n link set %[3]s up"
	if isIPv6 := strings.Contains(addressA, ":"); isIPv6 { // nodad makes the address valid at once
		configure = "link set %[3]s addrgenmode none\n link set %[3]s up\n address add %[1]s peer %[2]s dev %[3]s nodad"
	}
	create := fmt.Sprintf("link add name %[1]s type veth peer name %[1]s netns %s\n", name, b)
	a.Run(t, create+fmt.Sprintf(configure, addressA, addressB, name), "ip", "-batch", "-")
	b.Run(t, fmt.Sprintf(configure, addressB, addressA, name), "ip", "-batch", "-")
}

// Run runs a command in the namespace, with this standard input.
func (n Namespace) Run(t testing.TB, input string, command ...string) {
	t.Helper()
	testenv.Program(t, command[0])
	cmd := exec.CommandContext(t.Context(), "nsenter", append([]string{"--net", "--target", string(n)}, command...)...)
	cmd.Stdin = strings.NewReader(input + "\n")
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %v\n%s", command, err, output)
	}
}

// Wrap returns the path of a script that runs a program in the namespace.
func (n Namespace) Wrap(t testing.TB, program string) string {
	t.Helper()
	return n.writeScript(t, fmt.Sprintf("exec nsenter --net --target %s %q \"$@\"", n, program))
}

// WrapWithHosts is like Wrap, but the program resolves a host name to these IP addresses.
func (n Namespace) WrapWithHosts(t testing.TB, program, name string, ips ...string) string {
	t.Helper()
	hosts := "127.0.0.1 localhost\n"
	for _, ip := range ips {
		hosts += ip + " " + name + "\n"
	}
	path := filepath.Join(t.TempDir(), "hosts")
	if err := os.WriteFile(path, []byte(hosts), 0o600); err != nil {
		t.Fatal(err)
	}
	const script = `exec unshare --mount sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' %q %q "$@"`
	return n.writeScript(t, fmt.Sprintf(script, path, n.Wrap(t, program)))
}

func (n Namespace) writeScript(t testing.TB, command string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "run")
	// Another process writes the file. If this one did, a parallel fork could keep it open, and it would be "busy".
	n.Run(t, "#!/bin/sh\n"+command, "install", "/dev/stdin", path)
	return path
}
