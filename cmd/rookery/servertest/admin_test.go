package servertest

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// commandResult is what a command has printed.
type commandResult struct {
	out, errors string
	exitCode    int
}

// command prepares a command that has the settings of the node. Its own flags override them.
func (n *node) command(args ...string) *exec.Cmd {
	flags := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "--") })
	if flags < 0 {
		flags = len(args)
	}
	return exec.CommandContext(within(n.t), testenv.Server(n.t), slices.Insert(slices.Clone(args), flags, n.args...)...)
}

// admin runs a command on the machine of the node.
func (n *node) admin(args ...string) commandResult {
	n.t.Helper()
	cmd := n.command(args...)
	var out, errors bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &errors
	if err := cmd.Run(); err != nil && cmd.ProcessState == nil {
		n.t.Fatal(err)
	}
	return commandResult{out.String(), strings.TrimSpace(errors.String()), cmd.ProcessState.ExitCode()}
}

// succeed runs a command that must not fail, and returns its output.
func (n *node) succeed(args ...string) string {
	n.t.Helper()
	r := n.admin(args...)
	if r.exitCode != 0 || r.errors != "" {
		n.t.Fatalf("rookery %s: exit code %d, %s", strings.Join(args, " "), r.exitCode, r.errors)
	}
	return r.out
}

// refuse runs a command that must fail with one line that contains want.
func (n *node) refuse(exitCode int, want string, args ...string) {
	n.t.Helper()
	r := n.admin(args...)
	if r.exitCode != exitCode || !strings.HasPrefix(r.errors, "rookery: ") || !strings.Contains(r.errors, want) || strings.Contains(r.errors, "\n") {
		n.t.Errorf("rookery %s: exit code %d and %q, want %d and one line with %q", strings.Join(args, " "), r.exitCode, r.errors, exitCode, want)
	}
}

// TestUserCommands runs the commands beside a running server, and with the server stopped. They must have the same
// effects.
func TestUserCommands(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t))
	ctx := within(t)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	for _, state := range []string{"running", "stopped"} {
		uma, ben := "uma-"+state, "ben-"+state
		id, umaToken, err := n.api().Register(ctx, uma, owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		_, benToken, err := n.api().Register(ctx, ben, owner.Invite)
		if err != nil {
			t.Fatal(err)
		}
		socket := dialNative(t, n, umaToken)
		socket.awaitEvent("ready")
		if state == "stopped" {
			if err := n.stop(); err != nil {
				t.Fatal(err)
			}
		}

		if list := n.succeed("user", "list", "--search", "UMA-"); !strings.Contains(list, uma) || strings.Contains(list, ben) {
			t.Errorf("%s: list is\n%s", state, list)
		}
		var sessions []protocol.Session
		if err := json.Unmarshal([]byte(n.succeed("user", "sessions", strings.ToUpper(uma), "--json")), &sessions); err != nil || len(sessions) != 1 {
			t.Errorf("%s: sessions are %+v, %v", state, sessions, err)
		}
		n.refuse(2, "--yes", "user", "ban", uma)
		n.succeed("user", "ban", id, "--yes", "--reason", "100% spam")
		n.refuse(1, "owner", "user", "ban", "owner", "--yes")
		n.refuse(1, "last owner", "user", "make-owner", "--undo", "owner")
		n.refuse(1, "no user nobody", "user", "unban", "nobody")
		n.succeed("user", "make-owner", ben)
		n.succeed("user", "make-owner", "--undo", ben)
		n.succeed("user", "delete", ben, "--yes")
		var invite struct{ Code, URL string }
		if err := json.Unmarshal([]byte(n.succeed("invite", "--community", "GENERAL", "--json")), &invite); err != nil || !strings.HasSuffix(invite.URL, n.addr+"/join/"+invite.Code) {
			t.Errorf("%s: invite is %+v, %v", state, invite, err)
		}

		if state == "stopped" {
			n.start()
		} else {
			socket.closeCode()
		}
		_, err = n.api().Login(ctx, uma)
		expectError(t, "login of a banned user", "Account has been banned", err)
		var log protocol.AuditLog
		if err := n.api().WithToken(owner.Token).Call(ctx, "GET", "/api/audit-log/server?kinds=user.ban&userId="+id, nil, &log); err != nil || len(log.Entries) != 1 {
			t.Fatalf("%s: audit log is %+v, %v", state, log, err)
		}
		if e := log.Entries[0]; e.Source != protocol.AuditByCommandLine || e.ActorID != nil || protocol.ValueOr(e.Reason, "") != "100% spam" {
			t.Errorf("%s: the ban is logged as %+v", state, e)
		}
		n.succeed("user", "unban", uma)
		if _, err := n.api().Login(ctx, uma); err != nil {
			t.Errorf("%s: login after the ban: %v", state, err)
		}
		expectError(t, "request of a deleted user", "401", n.api().WithToken(benToken).Call(ctx, "GET", "/api/users/profile", nil, nil))
		if _, _, err := n.api().Register(ctx, "new-"+state, invite.Code); err != nil {
			t.Errorf("%s: register with the invite: %v", state, err)
		}
	}
	expectCleanLogs(t, n)
}

// TestOwnerForgotPassword: the only owner forgot his password. A command makes a link for a new one, and ends all logins,
// which may be those of a thief.
func TestOwnerForgotPassword(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t))
	ctx := within(t)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	expectError(t, "link of a login for itself", "403", n.api().WithToken(owner.Token).Call(ctx, "POST", "/api/users/admin/"+owner.UserID+"/password-reset", nil, nil))
	for _, state := range []string{"running", "stopped"} {
		if state == "stopped" {
			if err := n.stop(); err != nil {
				t.Fatal(err)
			}
		}
		link, _, _ := strings.Cut(n.succeed("user", "reset-password", "OWNER"), "\n")
		if state == "stopped" {
			n.start()
		}
		expectError(t, "request with the old login", "401", n.api().WithToken(owner.Token).Call(ctx, "GET", "/api/users/profile", nil, nil))
		u, err := url.Parse(link)
		if err != nil || u.Host != n.addr {
			t.Fatalf("the link is %s, %v", link, err)
		}
		password := "a new password, " + state
		set := map[string]string{"token": u.Query().Get("token"), "newPassword": password}
		if err := n.api().Call(ctx, "POST", "/api/account/password-reset", set, nil); err != nil {
			t.Fatal(err)
		}
		var tokens struct{ AccessToken string }
		if err := n.api().Call(ctx, "POST", "/api/auth/login", map[string]string{"username": "owner", "password": password}, &tokens); err != nil {
			t.Fatal(err)
		}
		owner.Token = tokens.AccessToken
	}
}

// TestCommandsInWrongPlaces: commands without a server, an owner or its data say so, and change nothing.
func TestCommandsInWrongPlaces(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	n.refuse(1, "no owner yet", "user", "list")
	empty := t.TempDir()
	n.refuse(1, "no server has run with the data directory", "user", "list", "--data", empty)
	n.refuse(1, "there is no directory", "user", "list", "--data", filepath.Join(empty, "x"))
	n.refuse(1, "no server runs", "cluster", "--data", empty)
	if entries, err := os.ReadDir(empty); err != nil || len(entries) != 0 {
		t.Errorf("the directory has %v, %v", entries, err)
	}
	other := startNode(t, "--database-url", pgtest.URL(t))
	if err := other.stop(); err != nil {
		t.Fatal(err)
	}
	other.refuse(1, "another data directory uses this database", "user", "list", "--database-url", url)
}

// TestDrainCommand drains one of two nodes: its actors and clients move, requests to it still succeed.
func TestDrainCommand(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2)
	n := nodes[0]
	ctx := within(t)
	owner, err := n.api().Setup(ctx)
	if err != nil {
		t.Fatal(err)
	}
	socket := dialNative(t, n, owner.Token)
	socket.awaitEvent("ready")
	list := func() (self, other protocol.ClusterNode) {
		t.Helper()
		var listed []protocol.ClusterNode
		if err := json.Unmarshal([]byte(n.succeed("cluster", "--json")), &listed); err != nil || len(listed) != 2 {
			t.Fatalf("nodes are %+v, %v", listed, err)
		}
		if listed[0].Self {
			return listed[0], listed[1]
		}
		return listed[1], listed[0]
	}
	self, other := list()
	if self.State != protocol.NodeActive || self.Sockets == 0 || self.Actors["community"]+other.Actors["community"] != 1 {
		t.Errorf("before: %+v, %+v", self, other)
	}
	n.refuse(2, "--yes", "cluster", "drain")
	n.refuse(1, "no node has the id", "cluster", "drain", "unknown", "--yes")
	n.succeed("cluster", "drain", self.ID[:8], "--yes")
	socket.closeCode()
	self, other = list()
	running := int64(0)
	for _, actors := range self.Actors {
		running += actors
	}
	if self.State != protocol.NodeDraining || running != 0 || other.State != protocol.NodeActive {
		t.Errorf("after: %+v, %+v", self, other)
	}
	if res, err := http.Get(n.url() + "/readyz"); err != nil || res.StatusCode != http.StatusServiceUnavailable {
		t.Errorf("/readyz of the drained node: %v, %v", res, err)
	}
	for _, each := range nodes {
		if err := each.api().WithToken(owner.Token).Call(ctx, "POST", "/api/messages", load.MessageBody(owner.General, "still here"), nil); err != nil {
			t.Error(err)
		}
	}
	n.refuse(1, "No other node can take over", "cluster", "drain", other.ID, "--yes")
	if err := n.stop(); err != nil {
		t.Error(err)
	}
	expectCleanLogs(t, nodes...)
}

// TestDoctor runs doctor beside a server and without it. It changes no file, and reports what the test has broken.
func TestDoctor(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t)
	if _, err := n.api().Setup(within(t)); err != nil {
		t.Fatal(err)
	}
	running := n.succeed("doctor")
	for _, want := range []string{"running at " + n.url(), "version 1", "can write and migrate", "matches this machine"} {
		if !strings.Contains(running, want) {
			t.Errorf("beside the server doctor does not say %q:\n%s", want, running)
		}
	}
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	before := filesIn(t, n.data)
	if stopped := n.succeed("doctor"); !strings.Contains(stopped, "not running") {
		t.Error(stopped)
	}
	if after := filesIn(t, n.data); !slices.Equal(after, before) {
		t.Errorf("doctor has changed the files\n%v\nto\n%v", before, after)
	}
	secrets := filepath.Join(n.data, secretsFile)
	if err := os.Chmod(secrets, 0o644); err != nil {
		t.Fatal(err)
	}
	taken, err := net.Listen("tcp", n.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	broken := n.admin("doctor", "--join", freeAddr(t), "--cluster-listen", "127.0.0.1:0", "--database-url", "postgres://nobody:x@127.0.0.1:1/none")
	for _, want := range []string{"chmod 600 " + secrets, "choose another --listen", "no node of --join answers", "correct --database-url"} {
		if !strings.Contains(broken.out, want) {
			t.Errorf("doctor does not say %q:\n%s", want, broken.out)
		}
	}
	if broken.exitCode != 1 || broken.errors != "rookery: doctor found 3 problems" {
		t.Errorf("exit code %d, %s", broken.exitCode, broken.errors)
	}
}

// An instance without an owner does not list its nodes. Doctor must not conclude that the node is alone.
func TestDoctorInNewCluster(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2)
	if out := nodes[1].succeed("doctor"); !strings.Contains(out, "no owner yet") || !strings.Contains(out, "a node of --join answers") {
		t.Error(out)
	}
}

// filesIn lists all files below a directory with their sizes and times.
func filesIn(t *testing.T, dir string) (list []string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err == nil {
			list = append(list, fs.FormatFileInfo(info)+" "+path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return list
}
