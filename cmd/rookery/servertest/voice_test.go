package servertest

import (
	"net/http"
	"testing"

	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestVoiceSignallingProxy enters a call through the port of the node, which forwards the signalling to the
// media server that it started.
func TestVoiceSignallingProxy(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t), "--livekit-url", "", "--voice", "on")
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	other, _, err := n.api().Register(within(t), "other", owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	var group protocol.DirectGroup
	if err := n.api().WithToken(owner.Token).Call(within(t), "POST", "/api/direct-messages", map[string]any{"userIds": []string{other}}, &group); err != nil {
		t.Fatal(err)
	}
	user := voiceUser{id: owner.UserID, api: n.api().WithToken(owner.Token)}
	token := user.token(t, "/api/livekit/dm-token", group.ID.String()).Token
	room, err := lksdk.ConnectToRoomWithToken("ws://"+n.addr, token, lksdk.NewRoomCallback(), longConnectTimeout)
	if err != nil {
		t.Fatalf("enter a call: %v\n%s", err, n.tail())
	}
	defer room.Disconnect()
	if state := room.ConnectionState(); state != lksdk.ConnectionStateConnected {
		t.Errorf("the connection is %v, want connected", state)
	}
	for _, path := range []string{"/rtc", "/rtc?access_token=x", "/rtc/validate?access_token=" + token + "x", "/rtc/v1"} {
		if got := getStatus(within(t), t, n.url()+path); got != http.StatusUnauthorized {
			t.Errorf("%s: got %d, want 401", path, got)
		}
	}
	if got := getStatus(within(t), t, n.url()+"/rtc/validate?access_token="+token); got != http.StatusOK {
		t.Errorf("validating a valid token: got %d, want 200", got)
	}
}
