package servertest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// serverAlone returns a copy of the server that has no media server beside it, as after "go install".
func serverAlone(t *testing.T) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "rookery")
	if out, err := exec.Command("cp", testenv.Server(t), path).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return path
}

// TestWithoutMediaServer: the server serves chat and says once how to get calls. Its members have calls as soon as a node
// with a media server joins, wherever the actors of their rooms run.
func TestWithoutMediaServer(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	database, voice := pgtest.URL(t), []string{"--livekit-url", "", "--voice", "on", "--voice-reconcile-interval", "1h"}
	program := serverAlone(t)
	alone := joinCluster(t, database, nil, append(voice, programPrefix+program)...)
	s := newCallScene(t, []*node{alone})
	s.callAsOwner("POST", "/api/messages", load.MessageBody(s.owner.General, "hello"), nil)
	room := s.newVoiceChannel(s.owner.Community, "early")
	err := s.ownerUser.api.Call(within(t), "POST", "/api/livekit/token", map[string]any{"roomId": room, "identity": s.owner.UserID}, nil)
	if err == nil || !strings.Contains(err.Error(), "CALLS_NOT_CONFIGURED") {
		t.Errorf("a token without a media server: %v", err)
	}
	out, _ := exec.Command(program, "doctor", "--data", alone.data, "--database-url", database).Output() // it may find other problems
	if !strings.Contains(string(out), "make build") {
		t.Errorf("the doctor says:\n%s", out)
	}

	link := filepath.Join(t.TempDir(), "rookery") // the media server is beside the target
	if err := os.Symlink(testenv.Server(t), link); err != nil {
		t.Fatal(err)
	}
	full := joinCluster(t, database, s.nodes, append(voice, programPrefix+link)...)
	s.nodes = append(s.nodes, full)
	awaitMembers(t, alone, 2)
	var test protocol.ConnectionTest
	s.callAsOwner("POST", protocol.VoiceTest.Path, map[string]any{}, &test)
	if !test.IsReachable || test.NodeCount != 1 {
		t.Errorf("the connection test finds %d nodes, and reaches the first: %v", test.NodeCount, test.IsReachable)
	}
	alice := s.addUser("alice", 0)
	for joined := 1; ; joined++ { // until a call has had its actor on the node without a media server
		before, _ := alone.stats()
		call, _ := alice.enterCall(t, "/api/livekit/token", room)
		s.expectUser("alice", "voiceChannelUserJoined", joined, alice)
		alice.checkParticipants(t, room, alice)
		call.Disconnect()
		s.expectUser("alice", "voiceChannelUserLeft", joined, alice)
		after, _ := alone.stats()
		if kind := string(protocol.KindVoiceRoom); after.Cluster.Activations[kind] > before.Cluster.Activations[kind] {
			break
		}
		room = s.newVoiceChannel(s.owner.Community, "room"+strconv.Itoa(joined))
	}
	if lines := alone.logLines("no media server"); len(lines) != 1 || !strings.Contains(lines[0], "make build") {
		t.Errorf("want one line that says how to get a media server, got %q", lines)
	}
	expectCleanLogs(t, full)
}

// TestBrokenMediaServer: doctor puts the remedy first and names the cause. For a running server, it reports what that one found.
func TestBrokenMediaServer(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	program, database := serverAlone(t), pgtest.URL(t)
	n := newNode(t, "--database-url", database, "--livekit-url", "", "--voice", "on", programPrefix+program)
	media := filepath.Join(filepath.Dir(program), "rookery-media")
	doctorAfter := func(script string, want ...string) {
		t.Helper()
		if out, err := exec.Command("sh", "-c", script, "sh", testenv.MediaServer(t), media).CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", script, err, out)
		}
		doctor := exec.Command(program, "doctor", "--data", n.data, "--database-url", database, "--livekit-url", "", "--voice", "on")
		out, _ := doctor.Output() // it may find other problems
		for _, text := range want {
			if !strings.Contains(string(out), text) {
				t.Errorf("after %s, want %q in:\n%s", script, text, out)
			}
		}
	}
	const remedy, isOn, repair = "-> copy bin/rookery-media to ", "it is on", `ln -sf "$1" "$2"`
	doctorAfter("true", remedy, "then restart the server\n")
	doctorAfter(`echo text >"$2"`, remedy, "rookery-media doesn't run: permission denied")
	doctorAfter(`chmod +x "$2"`, remedy, "rookery-media doesn't run: exec format error")
	doctorAfter(`head -c 1000000 "$1" >"$2"`, remedy, "rookery-media doesn't run")
	n.start()
	if !n.hasLogged("rookery-media doesn't run") {
		t.Errorf("the log doesn't name the file:\n%s", n.tail())
	}
	doctorAfter(repair, remedy, "then restart the server")
	stopNodes(t, n)
	n.start()
	doctorAfter(`rm "$2"`, isOn)
}

// TestCallEndsWithoutMediaServer: users don't stay in a call that was running before a restart with voice off.
func TestCallEndsWithoutMediaServer(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t), "--livekit-url", "", "--voice", "on")
	s := newCallScene(t, []*node{n})
	room, alice := s.newVoiceChannel(s.owner.Community, "lounge"), s.addUser("alice", 0)
	alice.enterCall(t, "/api/livekit/token", room)
	s.expectUser("alice", "voiceChannelUserJoined", 1, alice)
	stopNodes(t, n)
	n.args = append(n.args, "--voice", "off")
	n.start()
	await(t, "the call is empty", func() bool { return len(alice.participants(t, room)) == 0 })
	expectCleanLogs(t, n)
}
