package servertest

import (
	"github.com/rookery-chat/rookery/protocol"
)

// testConnectionTest connects to the media server of each node, through one node and during a call.
func (s *callScene) testConnectionTest() {
	const path = "/api/voice/diagnostics/connection-test"
	alice := s.addUser("alice", 0)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	call, _ := alice.enterCall(s.t, "/api/livekit/token", lounge)
	s.driver.expect("alice", "voiceChannelUserJoined", 1)

	mediaServers := map[string]bool{}
	for i := range s.nodes {
		var test protocol.ConnectionTest
		s.callAs(alice, "POST", path, map[string]any{"node": i + 1}, &test)
		if test.Node != i+1 || test.NodeCount != len(s.nodes) || test.IsExternal || len(test.Tokens) != 3 {
			s.t.Fatalf("node %d: got %+v", i+1, test)
		}
		first, second := alice.connect(s.t, test.Tokens[0]), alice.connect(s.t, test.Tokens[1])
		if first.Name() == second.Name() {
			s.t.Error("two tokens open the same room")
		}
		if p := first.LocalParticipant.Permissions(); p.CanPublish || p.CanPublishData || p.CanSubscribe || p.CanUpdateMetadata {
			s.t.Errorf("a test has the permissions %v", p)
		}
		mediaServers[first.ServerInfo().GetNodeId()] = true
	}
	if len(mediaServers) != len(s.nodes) {
		s.t.Errorf("tested %d media servers, want %d", len(mediaServers), len(s.nodes))
	}
	for _, node := range []any{0, -1, 1.5, len(s.nodes) + 1, 1e30, "x"} {
		if err := alice.api.Call(within(s.t), "POST", path, map[string]any{"node": node}, nil); err == nil {
			s.t.Errorf("node %v was accepted", node)
		}
	}
	if disconnected(call)() {
		s.t.Error("the test ended alice's call")
	}
	alice.checkParticipants(s.t, lounge, alice)
}
