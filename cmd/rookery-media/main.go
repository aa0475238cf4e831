package main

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

	"github.com/livekit/livekit-server/pkg/config"
	"github.com/livekit/livekit-server/pkg/routing"
	"github.com/livekit/livekit-server/pkg/service"
	"github.com/livekit/livekit-server/pkg/telemetry/prometheus"
	"github.com/livekit/livekit-server/version"
	"golang.org/x/term"
)

const usage = `rookery-media is the media server of Rookery: LiveKit ` + version.Version + `, which carries voice and video.
Keep it in the same directory as rookery, which starts and configures it. Its only options are --version and --help.`

func main() {
	switch args := strings.Join(os.Args[1:], " "); {
	case args == "--version": // with this, the server checks that the file runs
		fmt.Println("LiveKit", version.Version)
		return
	case args == "--help" || args == "-h":
		fmt.Println(usage)
		return
	case len(os.Args) > 1 || term.IsTerminal(int(os.Stdin.Fd())):
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	showName()
	if err := serve(os.Stdin); err != nil {
		fmt.Fprintln(os.Stderr, "rookery-media:", err)
		os.Exit(1)
	}
}

// serve reads a configuration from the first line of stdin, and runs a LiveKit server until stdin is closed or the
// lease ends.
//
// The process must exit when serve returns. serve does not shut LiveKit down, because a shutdown asks all clients to
// leave permanently. Clients that merely lose their connection reconnect to the next server.
func serve(stdin io.Reader) error {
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
	localIP, natHost := conf.RTC.NodeIP.PrimaryIP(), cmp.Or(conf.RTC.STUNServers...) // see childConfig in package sfu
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
	server, err := service.InitializeServer(conf, node)
	if err != nil {
		return nil, fmt.Errorf("make the server: %w", err)
	}
	return server, startTURN(conf, net.ParseIP(localIP), server.RoomManager())
}
