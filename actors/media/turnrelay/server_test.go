package turnrelay

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"testing"
	"time"

	"github.com/pion/stun/v4"
)

const testSecret Secret = "secret"

var (
	overUDP = stun.RawAttribute{Type: stun.AttrRequestedTransport, Value: []byte{17, 0, 0, 0}}
	overTCP = stun.RawAttribute{Type: stun.AttrRequestedTransport, Value: []byte{6, 0, 0, 0}}
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// peer is a UDP socket of the test. As a stun.Setter, it adds its address to a request.
type peer struct{ *net.UDPConn }

func newPeer(t *testing.T, ip string) peer {
	t.Helper()
	conn, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.ParseIP(ip)})
	must(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(time.Minute))
	return peer{conn}
}

func (p peer) address() netip.AddrPort { return p.LocalAddr().(*net.UDPAddr).AddrPort() }

func (p peer) AddTo(m *stun.Message) error {
	return stun.XORMappedAddress{IP: p.address().Addr().AsSlice(), Port: int(p.address().Port())}.AddToAs(m, stun.AttrXORPeerAddress)
}

func (p peer) send(t *testing.T, text string, to netip.AddrPort) {
	t.Helper()
	_, err := p.WriteToUDPAddrPort([]byte(text), to)
	must(t, err)
}

func (p peer) expect(t *testing.T, want string) (sender netip.AddrPort) {
	t.Helper()
	buf := make([]byte, maxFrame)
	n, sender, err := p.ReadFromUDPAddrPort(buf)
	if must(t, err); string(buf[:n]) != want {
		t.Errorf("received %q, want %q", buf[:n], want)
	}
	return sender
}

// scene is a Server with a call that only ada is in.
type scene struct {
	address string
	media   peer
	leave   func()
}

func newScene(t *testing.T) *scene {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = l.Close() })
	call, leave := context.WithCancel(t.Context())
	s := &scene{l.Addr().String(), newPeer(t, "127.0.0.1"), leave}
	server := &Server{
		Secret: testSecret, Media: net.UDPAddrFromAddrPort(s.media.address()),
		Watch: func(_ context.Context, participant string) (<-chan struct{}, error) {
			if participant != "ada" {
				return nil, errors.New("in no call")
			}
			return call.Done(), call.Err()
		},
	}
	go server.Serve(l)
	return s
}

type client struct {
	net.Conn
	t        *testing.T
	username string
	secret   Secret
	nonce    stun.Nonce
}

// connect connects ada through Forward. The expiry in her username is long past, as in a long call.
func (s *scene) connect(t *testing.T) *client {
	near, far := net.Pipe()
	t.Cleanup(func() { _ = near.Close() })
	_ = near.SetDeadline(time.Now().Add(time.Minute))
	nodes := []Node{{Secret: "of another node"}, {testSecret, func(context.Context) (string, error) { return s.address, nil }}}
	go func() { _ = Forward(t.Context(), far, nodes) }()
	return &client{Conn: near, t: t, username: "1:ada", secret: testSecret}
}

// ask sends a request, again if the response has a new nonce, and reports whether it was granted.
func (c *client) ask(method stun.Method, attributes ...stun.Setter) bool {
	c.t.Helper()
	for range 2 {
		parts := append([]stun.Setter{stun.TransactionID, stun.NewType(method, stun.ClassRequest)}, attributes...)
		if c.nonce != nil {
			parts = append(parts, stun.NewUsername(c.username), stun.NewRealm(realm), c.nonce, c.secret.key(c.username))
		}
		must(c.t, writeMessage(c, parts...))
		response, err := readMessage(c)
		if must(c.t, err); !response.Contains(stun.AttrNonce) {
			return response.Type.Class == stun.ClassSuccessResponse
		}
		must(c.t, c.nonce.GetFrom(response))
	}
	return false
}

func (c *client) send(text string, to peer) {
	c.t.Helper()
	must(c.t, writeMessage(c, stun.TransactionID, stun.NewType(stun.MethodSend, stun.ClassIndication), to,
		stun.RawAttribute{Type: stun.AttrData, Value: []byte(text)}))
}

func TestRelaysOnlyToMediaServer(t *testing.T) {
	s := newScene(t)
	c, otherPort, otherHost := s.connect(t), newPeer(t, "127.0.0.1"), newPeer(t, "127.0.0.2")
	if !c.ask(stun.MethodAllocate, overUDP) || !c.ask(stun.MethodCreatePermission, s.media) {
		t.Fatal("a participant was refused")
	}
	if c.ask(stun.MethodCreatePermission, otherHost) {
		t.Error("another host was permitted")
	}
	c.send("leak", otherHost)
	c.send("leak", otherPort)
	c.ask(stun.MethodChannelBind, otherPort, stun.RawAttribute{Type: stun.AttrChannelNumber, Value: []byte{0x40, 0, 0, 0}})
	_, err := io.WriteString(c, "\x40\x00\x00\x04leak")
	must(t, err)
	c.send("ping", s.media)
	relay := s.media.expect(t, "ping")

	otherPort.send(t, "noise", relay)
	s.media.send(t, "pong", relay)
	answer, err := readMessage(c)
	must(t, err)
	var sender stun.XORMappedAddress
	must(t, sender.GetFromAs(answer, stun.AttrXORPeerAddress))
	if data, _ := answer.Get(stun.AttrData); string(data) != "pong" || sender.String() != s.media.address().String() {
		t.Errorf("received %q from %s", data, sender)
	}

	c.send("media", s.media)
	s.media.expect(t, "media")
	for _, p := range []peer{otherPort, otherHost} {
		s.media.send(t, "nothing before this", p.address())
		p.expect(t, "nothing before this")
	}
}

func TestRefusedAllocations(t *testing.T) {
	s := newScene(t)
	for name, row := range map[string]struct {
		username  string
		secret    Secret
		transport stun.Setter
	}{
		"wrong password": {"1:ada", "guess", overUDP},
		"in no call":     {"1:bob", testSecret, overUDP},
		"no participant": {"ada", testSecret, overUDP},
		"TCP relay":      {"1:ada", testSecret, overTCP},
	} {
		direct, err := net.Dial("tcp", s.address)
		must(t, err)
		for _, conn := range []net.Conn{s.connect(t), direct} {
			c := &client{Conn: conn, t: t, username: row.username, secret: row.secret}
			if c.ask(stun.MethodAllocate, row.transport) {
				t.Errorf("%s: granted to %s", name, conn.LocalAddr())
			}
			_ = conn.Close()
		}
	}
}

func TestAllocationsAreLimitedAndEnd(t *testing.T) {
	s := newScene(t)
	var c *client
	for i := range maxAllocations {
		if c = s.connect(t); !c.ask(stun.MethodAllocate, overUDP) {
			t.Fatalf("allocation %d was refused", i)
		}
	}
	if s.connect(t).ask(stun.MethodAllocate, overUDP) {
		t.Error("there is no limit")
	}

	if !c.ask(stun.MethodRefresh) {
		t.Error("a refresh was refused")
	}
	must(t, writeMessage(c, stun.TransactionID, stun.NewType(stun.MethodRefresh, stun.ClassRequest),
		stun.RawAttribute{Type: stun.AttrLifetime, Value: make([]byte, 4)},
		stun.NewUsername(c.username), stun.NewRealm(realm), c.nonce, c.secret.key(c.username)))
	_, err := io.ReadAll(c)
	must(t, err)
	if c = s.connect(t); !c.ask(stun.MethodAllocate, overUDP) {
		t.Fatal("an allocation still counts after its end")
	}

	s.leave()
	if _, err := readMessage(c); !errors.Is(err, io.EOF) {
		t.Errorf("after the call: %v, want a closed connection", err)
	}
}
