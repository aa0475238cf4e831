package servertest

import (
	"strconv"
	"testing"

	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestCallsDuringUpgrade has users of an old and a new node meet in calls, until the media server of each node has carried one.
func TestCallsDuringUpgrade(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	database, voice := pgtest.Empty(t).Pool().Config().ConnString(), []string{"--livekit-url", "", "--voice", "on"}
	old := joinCluster(t, database, nil, append(voice, programPrefix+previousProgram(t))...)
	nodes := []*node{old, joinCluster(t, database, []*node{old}, voice...)}
	for _, n := range nodes {
		awaitMembers(t, n, 2)
	}
	s := newCallScene(t, nodes)
	users := []voiceUser{s.addUser("alice", 0), s.addUser("bob", 1)}
	for i, mediaServers := 0, map[string]bool{}; len(mediaServers) < len(nodes); i++ {
		channel := s.newVoiceChannel(s.owner.Community, "room"+strconv.Itoa(i))
		var rooms []*lksdk.Room
		for _, user := range users {
			room, _ := user.enterCall(t, "/api/livekit/token", channel)
			if _, err := publishMicrophone(t, room); err != nil {
				t.Fatal(err)
			}
			rooms = append(rooms, room)
		}
		for j, room := range rooms {
			await(t, "each user is offered the other's microphone", func() bool {
				other := room.GetParticipantByIdentity(users[1-j].id)
				return other != nil && other.IsMicrophoneEnabled()
			})
		}
		await(t, "both users are listed", func() bool { return len(users[0].participants(t, channel)) == len(users) })
		mediaServers[rooms[0].ServerInfo().GetNodeId()] = true
		for _, room := range rooms {
			room.Disconnect()
		}
	}
}
