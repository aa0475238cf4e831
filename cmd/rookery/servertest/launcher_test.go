package servertest

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/netns"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestLauncherPassesOnSignalsAndStatus(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	server := sharedStage(t).nodes[0].url()
	const signals = `trap 'exit 7' %s; kill -%[1]s $PPID; while :; do sleep 0.05; done 2>/dev/null`
	for script, want := range map[string]int{
		"exit 0": 0, "exit 26": 26, "kill -KILL $$": 137, fmt.Sprintf(signals, "TERM"): 7, fmt.Sprintf(signals, "USR1"): 7,
		`test "$0 $*" = "--help -- --server  a b"`: 0,
	} {
		dir := publicTempDir(t)
		cmd := exec.CommandContext(within(t), testenv.Server(t), "bot", "run", "--server", server+"/", "--",
			"sh", "-c", script, "--help", "--", "--server", "", "a b")
		cmd.Env = append(os.Environ(), "TMPDIR="+dir)
		output, _ := cmd.CombinedOutput()
		if left, _ := os.ReadDir(dir); cmd.ProcessState.ExitCode() != want || len(output)+len(left) > 0 {
			t.Errorf("%s: %v, want %d; output %q; files %v", script, cmd.ProcessState, want, output, left)
		}
	}
}

// publicTempDir returns a directory that all users can reach. The launcher avoids any other.
func publicTempDir(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for _, path := range []string{dir, filepath.Dir(dir)} {
		if err := os.Chmod(path, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// launcherShell returns a shell in a network namespace that has only loopback. In its script, $LAUNCH is the launcher for
// a server that answers every request with "redirected".
func launcherShell(t *testing.T, script string, variables ...string) *exec.Cmd {
	t.Helper()
	requireLibrary(t, "node")
	requireLibrary(t, debianPython)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, "redirected")
	}))
	t.Cleanup(server.Close)
	namespace, address := netns.New(t), server.Listener.Addr().String()
	namespace.Serve(t, address, address)
	cmd := exec.CommandContext(within(t), namespace.Wrap(t, "sh"), "-c", script)
	cmd.Dir, cmd.WaitDelay = publicTempDir(t), time.Second
	cmd.Env = append([]string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + cmd.Dir, "ROOKERY=" + testenv.Server(t),
		"LAUNCH=" + testenv.Server(t) + " bot run --server " + server.URL + " --",
	}, variables...)
	return cmd
}

func TestLauncherRedirectsAnotherUser(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	const aiohttp = `import aiohttp, asyncio
async def main():
    async with aiohttp.ClientSession() as session:
        print(await (await session.get("https://discord.com/api")).text())
asyncio.run(main())`
	const asNobody = "setpriv --reuid 65534 --regid 65534 --clear-groups "
	for name, command := range map[string]string{
		"aiohttp":        asNobody + debianPython + ` -c '` + aiohttp + `'`,
		"after starting": debianPython + ` -c 'import os; os.setuid(65534); ` + aiohttp + `'`,
		"urllib":         asNobody + debianPython + ` -c 'import urllib.request as r; print(r.urlopen("https://discord.com/").read().decode())'`,
		"Node.js":        asNobody + `node -e 'fetch("https://discord.com/api").then((r) => r.text()).then(console.log)'`,
		// A second launcher serves as the Go program, because it first sends a request to its server.
		"Go": asNobody + `/dev/fd/3 bot run --server https://discord.com -- echo redirected 3<"$ROOKERY"`,
	} {
		output, err := launcherShell(t, `umask 077; mkdir private; TMPDIR=$PWD/private exec $LAUNCH `+command).CombinedOutput()
		if err != nil || string(output) != "redirected\n" {
			t.Errorf("%s: %v: %s", name, err, output)
		}
	}
}

// The bot needs the relay to shut down, after its wrapper has ended.
func TestLauncherStopsGrandchildren(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	const bot = `BOT=setTimeout(() => {}, 60000);
		for (const name of ["SIGINT", "SIGTERM"]) process.once(name, async () => {
			console.log(name, await (await fetch("https://discord.com/api")).text());
			process.exit();
		});
		if (process.stdin.isTTY) process.stdin.once("data", () => console.log("ready"));
		else console.log("ready");`
	const terminal = `exec ` + debianPython + ` -c 'import pty, sys; pty.spawn(sys.argv[1:])' `
	for name, c := range map[string]struct{ script, key, want string }{
		"npm": {script: `echo "$BOT" >server.js; echo '{"scripts":{"start":"node server.js; :"}}' >package.json
			exec $LAUNCH npm start --offline --no-update-notifier`, want: "SIGTERM"},
		"daemon":          {script: `exec $LAUNCH sh -c 'setsid --fork node -e "$BOT"; sleep 60'`, want: "SIGTERM"},
		"inherited child": {script: `mkfifo log; cat log & exec $LAUNCH node -e "$BOT" >log`, want: "SIGTERM"},
		"terminal":        {script: terminal + `$LAUNCH sh -c 'node -e "$BOT"; :'`, key: "\x03", want: "SIGINT"},
	} {
		cmd := launcherShell(t, c.script, bot)
		input, _ := cmd.StdinPipe() // fails only if Stdin is set
		output, _ := cmd.StdoutPipe()
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		fmt.Fprintln(input)
		for lines := bufio.NewScanner(output); lines.Scan(); {
			if lines.Text() == "ready" {
				break
			}
		}
		if c.key != "" {
			fmt.Fprint(input, c.key)
		} else if err := cmd.Process.Signal(syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		rest, _ := io.ReadAll(output)
		if err := cmd.Wait(); !strings.Contains(string(rest), c.want+" redirected") {
			t.Errorf("%s: %v: %q", name, err, rest)
		}
	}
}
