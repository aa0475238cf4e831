package webtest

import (
	"bufio"
	"context"
	_ "embed"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

//go:embed firefox.js
var firefoxPreferences string

// startFirefox starts Firefox with a new profile, and returns the URL of its WebDriver BiDi server.
func startFirefox(t testing.TB, morePreferences string) string {
	t.Helper()
	program := testenv.Program(t, "firefox-esr", "firefox")
	home := t.TempDir()
	if err := os.WriteFile(filepath.Join(home, "user.js"), []byte(firefoxPreferences+refusingProxy(t)+morePreferences), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(context.Background(), program,
		"--headless", "--no-remote", "--profile", home, "--remote-debugging-port", "0", "about:blank")
	// With MOZ_DISABLE_NONLOCAL_CONNECTIONS, Firefox ends rather than connect to a public address, and it accepts the
	// preference that turns off its remote settings.
	cmd.Env = []string{"HOME=" + home, "PATH=" + os.Getenv("PATH"), "MOZ_DISABLE_NONLOCAL_CONNECTIONS=1", "MOZ_CRASHREPORTER_DISABLE=1"}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // so that its child processes can be ended with it
	logs, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	kill := func() { _ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	logsEnded := make(chan struct{})
	t.Cleanup(func() {
		kill()
		<-logsEnded // all processes have ended, so none writes to the profile while the test removes it
		_ = cmd.Wait()
	})
	defer func() {
		go func() { // Firefox would block when the pipe is full
			defer close(logsEnded)
			_, _ = io.Copy(io.Discard, logs)
		}()
	}()
	defer time.AfterFunc(waitTimeout, kill).Stop()
	var output strings.Builder
	for lines := bufio.NewScanner(logs); lines.Scan(); {
		if url, found := strings.CutPrefix(lines.Text(), "WebDriver BiDi listening on "); found {
			return url
		}
		fmt.Fprintln(&output, lines.Text())
	}
	t.Fatalf("Firefox ended, or did not listen in time:\n%s", &output)
	return ""
}

// refusingProxy starts a proxy that forwards nothing, and returns the preferences with its port. It only logs the
// requests, because an update of Firefox with a new service should not fail the tests.
func refusingProxy(t testing.TB) string {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Logf("refused a request of Firefox to %s: turn it off in firefox.js", r.Host)
		w.WriteHeader(http.StatusForbidden)
	}))
	t.Cleanup(proxy.Close)
	_, port, _ := net.SplitHostPort(proxy.Listener.Addr().String())
	return fmt.Sprintf(`user_pref("network.proxy.http_port", %s); user_pref("network.proxy.ssl_port", %[1]s);`, port)
}
