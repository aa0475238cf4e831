package servertest

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/netns"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/discord"
)

const (
	repositoryRoot = "../../.."
	examples       = repositoryRoot + "/deploy/examples"
	debianPython   = "/usr/bin/python3" // another one in the PATH wouldn't find Debian's discord.py
)

// libraryBot is the process of a bot that is written with a stock Discord library.
type libraryBot struct {
	t     *testing.T
	input io.Writer
	lines chan string // of its output; closed when it has ended
	err   error       // with which it has ended

	namespace netns.Namespace
}

// addLibraryBot creates a bot, adds it to the owner's community, and returns its token.
func addLibraryBot(t *testing.T, api load.API, owner *load.Owner, permissions discord.Permissions) string {
	t.Helper()
	var created struct {
		Token string
		Bot   struct{ User struct{ ID string } }
	}
	api = api.WithToken(owner.Token)
	if err := api.Call(within(t), "POST", "/api/bots", map[string]any{"name": unique("bot")}, &created); err != nil {
		t.Fatal(err)
	}
	request := map[string]any{"botId": created.Bot.User.ID, "actions": permissions.Actions()}
	if err := api.Call(within(t), "POST", "/api/community/"+owner.Community+"/bots", request, nil); err != nil {
		t.Fatal(err)
	}
	return created.Token
}

// setupLines returns the lines that the web client shows beside a new token.
func setupLines(t *testing.T, library string, n *node) string {
	t.Helper()
	var libraries []struct{ Name, Code string }
	file, err := os.ReadFile(repositoryRoot + "/httpapi/web/client/account/bot-libraries.json")
	if err = errors.Join(err, json.Unmarshal(file, &libraries)); err != nil {
		t.Fatal(err)
	}
	addresses := strings.NewReplacer(
		"{{api}}", n.url()+discord.APIPath, "{{cdn}}", n.url()+discord.CDNPath, "{{gateway}}", "ws://"+n.addr+discord.GatewayPath)
	for _, l := range libraries {
		if l.Name == library {
			return addresses.Replace(l.Code)
		}
	}
	t.Fatal("the web client has no lines for", library)
	return ""
}

// requireLibrary ends the test unless the interpreter and its Discord library are installed, or the bot is built.
func requireLibrary(t *testing.T, program string) {
	t.Helper()
	switch program {
	case "node":
		testenv.Program(t, program)
		testenv.File(t, "deploy/examples/tickets/node_modules")
	case debianPython:
		if exec.Command(program, "-c", "import importlib.util as u, sys; sys.exit(not u.find_spec('discord'))").Run() != nil {
			testenv.Missing(t, "discord.py for "+program)
		}
	default:
		testenv.File(t, strings.TrimPrefix(program, repositoryRoot+"/"))
	}
}

// startLibraryBot runs a bot with the setup lines of its library, or without any through the launcher. The defaults of
// libraries lead to Discord, so it runs in a network namespace that has only loopback, with the server on it.
func startLibraryBot(t *testing.T, server, token, setup string, command ...string) *libraryBot {
	t.Helper()
	requireLibrary(t, command[0])
	namespace, address := netns.New(t), strings.TrimPrefix(server, "http://")
	namespace.Serve(t, address, address)
	if setup == "" {
		command = append([]string{testenv.Server(t), "bot", "run", "--server", server, "--"}, command...)
	}
	cmd := exec.Command(namespace.Wrap(t, command[0]), command[1:]...)
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"), "TMPDIR=" + publicTempDir(t), "BOT_TOKEN=" + token, "SETUP=" + setup,
		"PNG=" + base64.StdEncoding.EncodeToString(grayPNG(t)),
		"NODE_PATH=" + examples + "/tickets/node_modules", "PYTHONDONTWRITEBYTECODE=1", "PYTHONUTF8=1",
	}
	cmd.SysProcAttr = endWithTests(syscall.SIGKILL)
	var diagnostics bytes.Buffer
	cmd.Stderr = &diagnostics
	bot := &libraryBot{t: t, namespace: namespace, lines: make(chan string, 1000)}
	var err error
	if bot.input, err = cmd.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(bot.lines)
		for lines := bufio.NewScanner(output); lines.Scan(); {
			bot.lines <- lines.Text()
		}
		bot.err = cmd.Wait()
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		for line := range bot.lines {
			t.Logf("unread output: %s", line)
		}
		if setup == "" && !strings.Contains(diagnostics.String(), "rookery: the bot has connected") {
			t.Error("the gateway was not reached through the launcher")
		}
		if t.Failed() {
			t.Logf("the bot has logged:\n%s", &diagnostics)
		}
	})
	return bot
}

// nextLine returns the next line that the bot prints, or "" if it has ended without an error.
func (b *libraryBot) nextLine() string {
	b.t.Helper()
	select {
	case line, isRunning := <-b.lines:
		if !isRunning && b.err != nil {
			b.t.Fatalf("the bot has failed: %v", b.err)
		}
		return line
	case <-time.After(2 * testTimeout): // it makes many requests between two lines
		b.t.Fatal("the bot is stuck")
		return ""
	}
}
