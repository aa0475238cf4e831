package sfu

import (
	"net"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestPathsThatAreOff(t *testing.T) {
	for name, row := range map[string]struct {
		cfg       Config
		tcp, turn OffReason
	}{
		"defaults":   {Config{TCPPort: AutomaticPort}, OffOnLoopback, OffWithoutHTTPS},
		"turned off": {Config{HTTPSPort: 443, DisableTURN: true}, OffBySetting, OffBySetting},
	} {
		row.cfg.MediaAddress = net.IPv4(127, 0, 0, 1)
		p, err := row.cfg.freePaths()
		if err != nil || p.UDPPort == 0 || p.TCPPort != 0 || p.TURNPort != 0 || p.TCPOff != row.tcp || p.TURNOff != row.turn {
			t.Errorf("%s: %#v, %v", name, p, err)
		}
	}
}

func TestDefaultTCPPortIsTaken(t *testing.T) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: DefaultTCPPort})
	if err != nil {
		testenv.Missing(t, "the default port: "+err.Error())
	}
	defer l.Close()
	cfg := Config{TCPPort: AutomaticPort, MediaAddress: net.IPv4(203, 0, 113, 5)}
	if p, err := cfg.freePaths(); err != nil || p.TCPPort == 0 || p.TCPPort == DefaultTCPPort {
		t.Errorf("%v, %v", p, err)
	}
}
