package servertest

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// openTerminal opens a new terminal: what the test writes to the keyboard, a program reads from the terminal.
func openTerminal(t *testing.T) (keyboard, terminal *os.File) {
	t.Helper()
	keyboard, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { keyboard.Close() })
	number, err := unix.IoctlGetInt(int(keyboard.Fd()), unix.TIOCGPTN)
	if err == nil {
		err = unix.IoctlSetPointerInt(int(keyboard.Fd()), unix.TIOCSPTLCK, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	if terminal, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|unix.O_NOCTTY, 0); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { terminal.Close() })
	return keyboard, terminal
}

// typeAnswers runs a command in a terminal. It types each answer when the command has asked a question, which ends with
// a colon or a bracket. It returns what the command has printed besides the questions.
func (n *node) typeAnswers(t *testing.T, answers []string, args ...string) (out string, exitCode int) {
	t.Helper()
	keyboard, terminal := openTerminal(t)
	cmd := n.command(args...)
	var printed strings.Builder
	cmd.Stdin, cmd.Stdout = terminal, &printed
	questions, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	asked := bufio.NewReader(questions)
	for _, answer := range answers {
		for last := byte(0); last != ':' && last != ']'; {
			if last, err = asked.ReadByte(); err != nil {
				t.Fatalf("rookery %s asks no question for %q: %v", strings.Join(args, " "), answer, err)
			}
		}
		if _, err := keyboard.WriteString(answer + "\n"); err != nil {
			t.Fatal(err)
		}
	}
	rest, _ := io.ReadAll(asked)
	_ = cmd.Wait()
	return printed.String() + string(rest), cmd.ProcessState.ExitCode()
}

// TestCommandsAskOnTerminal sets a password and confirms a deletion at a terminal.
func TestCommandsAskOnTerminal(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t))
	ctx := within(t)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := n.api().Register(ctx, "mia", owner.Invite); err != nil {
		t.Fatal(err)
	}
	n.refuse(2, "terminal", "user", "reset-password", "--set", "owner")
	for _, c := range []struct {
		answers  []string
		args     []string
		want     string
		exitCode int
	}{
		{[]string{"a new password", "another one"}, []string{"user", "reset-password", "--set", "owner"}, "the passwords differ", 1},
		{[]string{"short", "short"}, []string{"user", "reset-password", "--set", "owner"}, "longer than or equal to 8", 1},
		{[]string{"a new password", "a new password"}, []string{"user", "reset-password", "--set", "owner"}, "owner has a new password", 0},
		{[]string{""}, []string{"user", "delete", "mia"}, "nothing has changed", 1},
		{[]string{"y"}, []string{"user", "delete", "mia"}, "mia is deleted", 0},
	} {
		out, exitCode := n.typeAnswers(t, c.answers, c.args...)
		if !strings.Contains(out, c.want) || exitCode != c.exitCode || strings.Contains(out, "a new password\n") {
			t.Errorf("%v %q: exit code %d and\n%s", c.args, c.answers, exitCode, out)
		}
	}
	expectError(t, "request with the old login", "401", n.api().WithToken(owner.Token).Call(ctx, "GET", "/api/users/profile", nil, nil))
	login := map[string]string{"username": "owner", "password": "a new password"}
	if err := n.api().Call(ctx, "POST", "/api/auth/login", login, nil); err != nil {
		t.Error(err)
	}
}

func TestNoArchiveToTerminal(t *testing.T) {
	t.Parallel()
	cmd := exec.CommandContext(within(t), testenv.Server(t), "backup", "--data", t.TempDir(), "-")
	var problem strings.Builder
	_, cmd.Stdout = openTerminal(t)
	cmd.Stderr = &problem
	if err := cmd.Run(); err == nil || !strings.Contains(problem.String(), "a terminal would corrupt the archive") {
		t.Errorf("got %v: %s", err, &problem)
	}
}
