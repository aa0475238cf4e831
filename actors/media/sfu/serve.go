//go:build !noembedsfu && (cgo || !darwin)

package sfu

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"net"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"github.com/livekit/livekit-server/pkg/clientconfiguration"
	"github.com/livekit/livekit-server/pkg/config"
	"github.com/livekit/livekit-server/pkg/routing"
	"github.com/livekit/livekit-server/pkg/service"
	"github.com/livekit/livekit-server/pkg/telemetry/prometheus"
	"github.com/livekit/protocol/livekit"
	"github.com/pion/stun/v3"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// Embedded reports whether this binary contains LiveKit.
const Embedded = true

// Serve reads a configuration from the first line of stdin, and runs a LiveKit server until stdin is closed or the
// lease ends.
//
// The process must exit when Serve returns. Serve does not shut LiveKit down, because a shutdown asks all clients to
// disconnect for good. Clients that merely lose their connection reconnect to the next server.
func Serve(stdin io.Reader) error {
	// systemd, for example, signals the parent and the child together. But calls must continue until the parent stops.
	signal.Ignore(os.Interrupt, syscall.SIGTERM)
	const maxConfigSize = 64 << 10 // bytes
	input := bufio.NewReaderSize(stdin, maxConfigSize)
	text, err := input.ReadSlice('\n')
	if err != nil {
		return fmt.Errorf("read the configuration: %w", err)
	}
	server, err := newLiveKit(string(text))
	if err != nil {
		return err
	}
	ended := make(chan error, 2)
	go func() { ended <- server.Start() }()
	go func() { ended <- watchLease(input) }()
	return <-ended
}

// newLiveKit returns a LiveKit server that has not started, and starts the STUN and TURN servers for its clients.
func newLiveKit(configuration string) (*service.LivekitServer, error) {
	conf, err := config.NewConfig(configuration, true /* strict */, nil /* command line */, nil /* its flags */)
	if err != nil {
		return nil, fmt.Errorf("read the configuration: %w", err)
	}
	if err := conf.ValidateKeys(); err != nil { // LiveKit's API keys
		return nil, fmt.Errorf("read the keys: %w", err)
	}
	localIP, natHost := conf.RTC.NodeIP.PrimaryIP(), cmp.Or(conf.RTC.STUNServers...) // see childConfig
	stunSocket, stunAddress, err := openSTUN(cmp.Or(natHost, localIP))
	if err != nil {
		return nil, err
	}
	go serveSTUN(stunSocket)
	conf.RTC.STUNServers = []string{stunAddress} // if the list is empty, LiveKit names servers of third parties
	isH264 := func(c config.CodecSpec) bool { return strings.EqualFold(c.Mime, mimeH264) }
	if slices.ContainsFunc(conf.Room.EnabledCodecs, isH264) { // false in some tests, whose clients all need VP8
		restrictVP8()
	}
	config.InitLoggerFromConfig(&conf.Logging)
	node, err := routing.NewLocalNode(conf)
	if err != nil {
		return nil, fmt.Errorf("describe the node: %w", err)
	}
	if err := prometheus.Init(string(node.NodeID()), node.NodeType()); err != nil {
		return nil, fmt.Errorf("start the metrics: %w", err)
	}
	if natHost != "" {
		// LiveKit would announce node_ip in place of every address. A rule "external/local" leaves the others alone.
		conf.RTC.NodeIP.V4, conf.RTC.NodeIP.V6 = localIP+"/"+localIP, ""
	}
	repeatNACKs()
	pairing, err := newRTXPairing(conf)
	if err != nil {
		return nil, err
	}
	server, err := service.InitializeServer(conf, node)
	if err != nil {
		return nil, fmt.Errorf("make the server: %w", err)
	}
	go pairing.serve(server.RoomManager())
	return server, startTURN(conf, net.ParseIP(localIP), server.RoomManager())
}

// restrictVP8 forbids VP8 to all clients that may publish H.264, see the package comment. It changes a global variable
// of LiveKit, so call it before the server is created.
func restrictVP8() {
	builtIn := clientconfiguration.StaticConfigurations // LiveKit's own rules
	noVP8 := &livekit.DisabledCodecs{Publish: []*livekit.Codec{{Mime: mimeVP8}}}
	clientconfiguration.StaticConfigurations = append(slices.Clip(builtIn), clientconfiguration.ConfigurationItem{
		Match:         mayPublishH264{rules: clientconfiguration.NewStaticClientConfigurationManager(builtIn)},
		Configuration: &livekit.ClientConfiguration{DisabledCodecs: noVP8},
		Merge:         true, // with LiveKit's own rules for the client
	})
}

// firefoxSystemsWithH264 are the systems on which Firefox can publish H.264. LiveKit's own rules are not enough:
// they forbid H.264 on the system "Linux", but Firefox may send the name of a distribution, such as "Ubuntu".
var firefoxSystemsWithH264 = []string{"windows", "mac os x", "ios"}

// mayPublishH264 is the condition of the rule that restrictVP8 adds. It matches the clients that may publish H.264.
type mayPublishH264 struct {
	rules *clientconfiguration.StaticClientConfigurationManager // of LiveKit
}

// Match implements clientconfiguration.Match.
func (m mayPublishH264) Match(client *livekit.ClientInfo) (bool, error) {
	isFirefox := strings.HasPrefix(strings.ToLower(client.Browser), "firefox")
	if isFirefox && !slices.Contains(firefoxSystemsWithH264, strings.ToLower(client.Os)) {
		return false, nil // this client needs VP8, even if LiveKit's rules allow H.264
	}
	disabled := m.rules.GetConfiguration(client).GetDisabledCodecs()
	for _, codec := range slices.Concat(disabled.GetCodecs(), disabled.GetPublish()) {
		if strings.EqualFold(codec.Mime, mimeH264) {
			return false, nil
		}
	}
	return true, nil
}

// openSTUN opens a UDP socket. Browsers that reach this machine at host reach the socket at the returned address.
func openSTUN(host string) (socket net.PacketConn, address string, err error) {
	bind := &net.UDPAddr{} // any free port, on all interfaces unless host is a loopback address
	if ip := net.ParseIP(host); ip != nil && ip.IsLoopback() {
		bind.IP = ip
	}
	if socket, err = net.ListenUDP("udp", bind); err != nil {
		return nil, "", fmt.Errorf("open a port for STUN: %w", err)
	}
	_, port, err := net.SplitHostPort(socket.LocalAddr().String())
	return socket, net.JoinHostPort(host, port), err
}

// serveSTUN reports to browsers from which public address their packets arrive (RFC 8489), until the socket fails.
func serveSTUN(socket net.PacketConn) {
	const maxSTUNRequest = 512 // bytes; requests of browsers have only 20
	var buf [maxSTUNRequest]byte
	for {
		n, client, err := socket.ReadFrom(buf[:])
		if err != nil {
			return
		}
		if response := stunResponse(buf[:n], client); response != nil {
			_, _ = socket.WriteTo(response, client) // if the response is lost, the browser repeats its request
		}
	}
}

// stunResponse returns the response to a binding request, and nil for any other packet.
func stunResponse(packet []byte, client net.Addr) []byte {
	defer panics.Log(nil, "answer a STUN request")
	address, ok := client.(*net.UDPAddr)
	if !ok || !stun.IsMessage(packet) {
		return nil
	}
	request := &stun.Message{Raw: packet}
	if request.Decode() != nil || request.Type != stun.BindingRequest {
		return nil
	}
	response, err := stun.Build(stun.NewTransactionIDSetter(request.TransactionID), stun.BindingSuccess,
		&stun.XORMappedAddress{IP: address.IP, Port: address.Port})
	if err != nil {
		return nil
	}
	return response.Raw
}
