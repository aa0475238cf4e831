package webtest

import (
	"bytes"
	"context"
	_ "embed"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"syscall"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

//go:embed errors.js
var errorsScript string

// WebKitPerson is a user of WebKit, the engine of Safari and of every browser on an iPhone.
type WebKitPerson struct {
	BasicPerson
	session *webDriver
}

// NewWebKitVisitor starts WebKit for a new user, who reaches the server over a slow link. The test fails if a page has an
// error, even one that an error boundary catches.
func (s *Server) NewWebKitVisitor(t testing.TB) *WebKitPerson {
	t.Helper()
	url := s.slowLink(t, errorsScript+findScript+askScript)
	session := newSession(t, startWebKitDriver(t))
	t.Cleanup(func() {
		if !t.Failed() {
			session.checkErrors()
		}
	})
	return &WebKitPerson{BasicPerson{t: t, url: url, driver: session}, session}
}

// Attach creates a file with this name and content, and selects it in the file input with this label.
func (p *WebKitPerson) Attach(label, name string, content []byte) {
	p.t.Helper()
	input := element("file", label)
	p.Until(whenSettled("!!" + input))
	p.session.selectFile(input, tempFile(p.t, name, content))
}

// startWebKitDriver returns the URL of a new WebDriver server. WebKitGTK has no headless mode, so each server gets its
// own display, on which no other window takes the focus.
func startWebKitDriver(t testing.TB) string {
	t.Helper()
	var display int
	output := startProgram(t, nil, "Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-noreset", "-extension", "GLX", "-screen", "0", "1280x900x24")
	if _, err := fmt.Fscanln(output, &display); err != nil {
		t.Fatalf("start Xvfb: %v", err)
	}
	addr, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	host, port, _ := net.SplitHostPort(addr)
	startProgram(t, []string{
		fmt.Sprintf("DISPLAY=:%d", display),
		"DBUS_SESSION_BUS_ADDRESS=disabled:", "NO_AT_BRIDGE=1", // otherwise GTK starts daemons that outlive the test
		"WEBKIT_DISABLE_COMPOSITING_MODE=1", // emulating a graphics card takes much CPU time
	}, "WebKitWebDriver", "--host="+host, "--port="+port)
	if err := freeport.AwaitListener(addr); err != nil {
		t.Fatalf("start WebKitWebDriver: %v", err)
	}
	return "http://" + addr
}

// startProgram starts a program with an empty home directory, and returns its output. The program and its children end
// with the test, even if the test crashes: a shell ends their process group when its input closes.
func startProgram(t testing.TB, env []string, command ...string) io.Reader {
	t.Helper()
	testenv.Program(t, command[0])
	const supervise = `"$@" & exec >&-; read line; kill 0`
	cmd := exec.CommandContext(context.Background(), "sh", append([]string{"-c", supervise, "sh"}, command...)...)
	cmd.Env = append([]string{"HOME=" + t.TempDir(), "PATH=" + os.Getenv("PATH"), "LANG=C.UTF-8"}, env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	var logs bytes.Buffer
	cmd.Stderr, cmd.WaitDelay = &logs, waitTimeout
	input, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = input.Close()
		_ = cmd.Wait() // also waits for the children, which keep the log open
		if t.Failed() && logs.Len() > 0 {
			t.Logf("%s logged:\n%.3000s", command[0], &logs)
		}
	})
	return output
}
