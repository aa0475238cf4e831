package servertest

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/livekit/protocol/livekit"
	"github.com/pion/stun/v4"
	"google.golang.org/protobuf/proto"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestTURNInCluster: a participant's credentials work at the HTTPS port of each node, until the participant leaves.
func TestTURNInCluster(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	a, database, secondAddr := startAuthority(t, 90*24*time.Hour), pgtest.URL(t), freeAddr(t)
	_, port, _ := net.SplitHostPort(a.HTTPSAddr)
	args := append(a.args(database, domain), "--livekit-url", "", "--voice", "on", "--http-listen", "", // leaves only the TLS-ALPN challenge
		"--public-url", "https://"+domain+":"+port)
	first, trust := joinCluster(t, database, nil, args...), a.Trust(t)
	a.awaitCertificate(t, trust)
	second := joinCluster(t, database, []*node{first}, append(args, "--https-listen", secondAddr)...)
	awaitMembers(t, first, 2)
	awaitMembers(t, second, 2)

	server, leave := joinForTURN(t, first)
	if want := "turns:" + domain + ":" + port + "?transport=tcp"; server.Urls[0] != want {
		t.Fatalf("TURN is at %v, want %s", server.Urls, want)
	}
	relays := map[string]net.Conn{}
	for _, addr := range []string{a.HTTPSAddr, secondAddr} {
		if relays[addr] = allocateRelay(t, addr, trust, server); relays[addr] == nil {
			t.Fatalf("%s refuses a participant", addr)
		}
	}
	leave()
	for addr, conn := range relays {
		if _, err := conn.Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
			t.Errorf("after the call, the connection to %s is not closed: %v", addr, err)
		}
		if allocateRelay(t, addr, trust, server) != nil {
			t.Errorf("%s accepts the credentials after the call", addr)
		}
	}
}

// joinForTURN sets the server up, joins a call without media, and returns the first ICE server that it is offered.
func joinForTURN(t *testing.T, n *node) (_ *livekit.ICEServer, leave func()) {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	owner, err := n.api().Setup(within(t))
	check(err)
	other, _, err := n.api().Register(within(t), "other", owner.Invite)
	check(err)
	user := voiceUser{id: owner.UserID, api: n.api().WithToken(owner.Token)}
	var group protocol.DirectGroup
	check(user.api.Call(within(t), "POST", "/api/direct-messages", map[string]any{"userIds": []string{other}}, &group))
	var token protocol.VoiceToken
	check(user.api.Call(within(t), "POST", "/api/livekit/dm-token", map[string]any{"roomId": group.ID, "identity": user.id}, &token))
	signaling, _, err := websocket.DefaultDialer.DialContext(within(t), "ws://"+n.addr+"/rtc?protocol=15&access_token="+token.Token, nil)
	check(err)
	t.Cleanup(func() { _ = signaling.Close() })
	var response livekit.SignalResponse
	for response.GetJoin() == nil {
		_, frame, err := signaling.ReadMessage()
		check(errors.Join(err, proto.Unmarshal(frame, &response)))
	}
	return response.GetJoin().IceServers[0], func() {
		frame, err := proto.Marshal(&livekit.SignalRequest{Message: &livekit.SignalRequest_Leave{Leave: &livekit.LeaveRequest{}}})
		check(errors.Join(err, signaling.WriteMessage(websocket.BinaryMessage, frame)))
	}
}

// allocateRelay returns a TURN connection with an allocation, or nil if the server refuses.
func allocateRelay(t *testing.T, addr string, trust *tls.Config, server *livekit.ICEServer) net.Conn {
	t.Helper()
	conn, err := tls.Dial("tcp", addr, trust)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(2 * time.Minute))
	allocate := func(credentials ...stun.Setter) *stun.Message {
		overUDP := stun.RawAttribute{Type: stun.AttrRequestedTransport, Value: []byte{17, 0, 0, 0}}
		parts := []stun.Setter{stun.TransactionID, stun.NewType(stun.MethodAllocate, stun.ClassRequest), overUDP}
		_, writeErr := stun.MustBuild(append(parts, credentials...)...).WriteTo(conn)
		response := &stun.Message{Raw: make([]byte, 1500)}
		if _, err := response.ReadFrom(conn); err != nil {
			t.Fatal(writeErr, err)
		}
		return response
	}
	var realm stun.Realm
	var nonce stun.Nonce
	if err := allocate().Parse(&realm, &nonce); err != nil {
		t.Fatal(err)
	}
	key := stun.NewLongTermIntegrity(server.Username, realm.String(), server.Credential)
	if allocate(stun.NewUsername(server.Username), realm, nonce, key).Type.Class != stun.ClassSuccessResponse {
		return nil
	}
	return conn
}
