package servertest

import (
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"

	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/actors/media/sfu"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// mediaServerPID returns the process id of the media server that the node started.
func (n *node) mediaServerPID() int {
	n.t.Helper()
	all, err := os.ReadDir("/proc")
	if err != nil {
		n.t.Fatal(err)
	}
	for _, p := range all {
		pid, err := strconv.Atoi(p.Name())
		if err != nil {
			continue
		}
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		if err != nil {
			continue // the process has ended
		}
		line, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
		if err != nil {
			continue
		}
		// The state and the parent follow the name, which may contain spaces.
		rest := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
		if len(rest) > 1 && rest[1] == strconv.Itoa(n.cmd.Process.Pid) && strings.HasSuffix(string(line), "rookery-media\x00") {
			return pid
		}
	}
	n.t.Fatalf("%s has no media server", n.addr)
	return 0
}

// TestVoiceNodesDie kills the media server of one node, and another node. Participants of these calls must
// seem to leave, unless their clients reconnect. Calls on the third node must continue.
func TestVoiceNodesDie(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 3, "--livekit-url", "", "--voice", "on")
	s := newCallScene(t, nodes)
	rooms := s.roomOnEachNode(database)
	s.driver.online("owner", nodes[0], s.owner.Token)
	alice, bob, carol := s.addUser("alice", 0), s.addUser("bob", 2), s.addUser("carol", 2)
	aliceRoom, _ := alice.enterCall(t, "/api/livekit/token", rooms[2])
	s.awaitInCall("alice entered the call on the third node", rooms[2], alice)

	s.mediaServerRestarts(nodes[0], rooms[0], bob, carol)

	dave := s.addUser("dave", 1)
	dave.joinInProcess(t, rooms[1])
	s.awaitInCall("dave entered the call on the second node", rooms[1], dave)
	nodes[1].crash()
	s.awaitInCall("dave left, because the node crashed", rooms[1])
	for _, e := range s.driver.received("owner", "voiceChannelUserLeft") {
		var left protocol.VoiceChanged
		if e.arg(t, &left); left.ChannelID.String() == rooms[2] {
			t.Errorf("%s left the call on the third node, which did not fail", left.UserID)
		}
	}

	// The room of the crashed node moves to another one. Users of different nodes meet there.
	first, _ := alice.enterCall(t, "/api/livekit/token", rooms[1])
	second, _ := bob.enterCall(t, "/api/livekit/token", rooms[1])
	await(t, "alice and bob are connected to the same media server", func() bool {
		return len(first.GetRemoteParticipants()) == 1 && len(second.GetRemoteParticipants()) == 1
	})
	s.awaitInCall("alice and bob entered the call", rooms[1], alice, bob)
	bob.checkParticipants(t, rooms[1], alice, bob)
	await(t, "the server disconnects alice from her first call", disconnected(aliceRoom))
	s.awaitInCall("alice left her first call", rooms[2])
}

// roomOnEachNode creates voice channels until each node has the room of one. It returns the rooms in the
// order of the nodes.
func (s *callScene) roomOnEachNode(database string) []string {
	t := s.t
	t.Helper()
	ctx, db := within(t), connectDatabase(t, database)
	byNode := map[string]string{}
	for i := 0; len(byNode) < len(s.nodes); i++ {
		if ctx.Err() != nil {
			t.Fatalf("only %d of %d nodes have a room", len(byNode), len(s.nodes))
		}
		room := s.newVoiceChannel(s.owner.Community, fmt.Sprintf("lounge-%d", i))
		s.ownerUser.token(t, "/api/livekit/token", room)
		var node string
		if err := db.QueryRow(ctx, "SELECT node FROM voice_room WHERE id = $1", room).Scan(&node); err != nil {
			t.Fatal(err)
		}
		byNode[node] = room
	}
	rooms := make([]string, len(s.nodes))
	for i, n := range s.nodes {
		f, err := n.stats()
		if err != nil {
			t.Fatal(err)
		}
		rooms[i] = byNode[f.Node]
	}
	return rooms
}

// awaitInCall waits until the owner's client shows exactly these users in a call.
func (s *callScene) awaitInCall(what, room string, want ...voiceUser) {
	s.t.Helper()
	await(s.t, what, func() bool {
		shown := s.participantsByEvents("owner", room)
		for _, user := range want {
			if !shown[user.id] {
				return false
			}
		}
		return len(shown) == len(want)
	})
}

// mediaServerRestarts kills the media server of a node, which starts it again. Bob's client reconnects,
// carol's does not.
func (s *callScene) mediaServerRestarts(n *node, room string, bob, carol voiceUser) {
	t := s.t
	t.Helper()
	bobRoom, _ := bob.enterCall(t, "/api/livekit/token", room)
	carolProcess := carol.joinInProcess(t, room)
	s.awaitInCall("bob and carol entered the call", room, bob, carol)
	if err := carolProcess.Kill(); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Kill(n.mediaServerPID(), syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	s.awaitInCall("carol left", room, bob)
	await(t, "bob reconnects", func() bool {
		list := bob.participants(t, room)
		return bobRoom.ConnectionState() == lksdk.ConnectionStateConnected && len(list) == 1 && list[0].ID.String() == bob.id
	})
	bobRoom.Disconnect()
	s.awaitInCall("bob left", room)
}

// TestClusterEndsCallsOfHangingNode pauses a node, but not its media server. Once a ban is confirmed, the call must have
// ended, because nobody can remove the user from it.
func TestClusterEndsCallsOfHangingNode(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2, "--livekit-url", "", "--voice", "on")
	s := newCallScene(t, nodes)
	room := s.roomOnEachNode(database)[1]
	alice := s.addUser("alice", 0)
	alice.enterCall(t, "/api/livekit/token", room)
	var started struct{ Signalling string }
	if err := json.Unmarshal([]byte(nodes[1].logLines("LiveKit is running")[0]), &started); err != nil || !sfu.Reachable(t.Context(), started.Signalling) {
		t.Fatalf("no media server at %q: %v", started.Signalling, err)
	}

	nodes[1].signal(syscall.SIGSTOP)
	awaitMembers(t, nodes[0], 1)
	s.callAsOwner("POST", "/api/moderation/ban/"+s.owner.Community+"/"+alice.id, struct{}{}, nil)
	if sfu.Reachable(t.Context(), started.Signalling) {
		t.Error("the media server of the hanging node still runs")
	}

	nodes[1].signal(syscall.SIGCONT)
	await(t, "the node has returned", func() bool { return len(nodes[1].logLines(logsReturn)) > 0 })
	awaitCluster(t, nodes)
	s.owner.Community = s.newCommunity("Another")
	s.ownerUser.enterCall(t, "/api/livekit/token", s.roomOnEachNode(database)[1])
}
