package sfu

import (
	"cmp"
	"fmt"
	"net"
)

// The usual media ports.
const (
	DefaultUDPPort = 7882
	DefaultTCPPort = 7881
)

// AutomaticPort as Config.TCPPort means DefaultTCPPort, or any free port if that is in use. With a loopback media
// address it means no port, because LiveKit would listen on all addresses.
const AutomaticPort = -1

const anyPort = 0 // makes probeUDPPort and probeTCPPort choose a port

// OffReason says why a path is off. It is empty if the path is on.
type OffReason string

// The reasons.
const (
	OffBySetting    OffReason = "setting"  // the operator has turned it off
	OffOnLoopback   OffReason = "loopback" // calls are only for this machine
	OffWithoutHTTPS OffReason = "no-https" // this server doesn't terminate TLS
)

// Paths lists the ways in which browsers can exchange media with a child. The port of a path that is off is 0.
type Paths struct {
	Host             string // a DNS name or an IP address
	UDPPort, TCPPort int
	TURNHost         string
	TURNPort         int

	TCPOff, TURNOff OffReason

	isBehindNAT bool
}

// String lists the ports for the operator.
func (p Paths) String() string {
	text := fmt.Sprintf("%s, UDP port %d", p.Host, p.UDPPort)
	if p.TCPPort != 0 {
		text += fmt.Sprintf(", TCP port %d", p.TCPPort)
	}
	if p.TURNPort != 0 {
		text += fmt.Sprintf(", TURN on HTTPS port %d", p.TURNPort)
	}
	return text
}

// Paths returns the paths of the latest child. Before the first one, it has the ports that were free at Start. It is
// the zero value if there is no built-in media server.
func (s *Server) Paths() Paths {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.paths
}

// TURNAddress returns the host:port at which nodes reach the child's TURN server; empty while there is none.
func (s *Server) TURNAddress() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.api == "" {
		return ""
	}
	return s.turnAddress
}

// freePaths chooses the ports of the next child. It fails if a port that the operator has chosen is in use.
func (c *Config) freePaths() (p Paths, err error) {
	p.Host, p.isBehindNAT = c.mediaHost(), c.isBehindNAT()
	switch {
	case c.HTTPSPort == 0:
		p.TURNOff = OffWithoutHTTPS
	case c.DisableTURN:
		p.TURNOff = OffBySetting
	default:
		p.TURNHost, p.TURNPort = c.HTTPSHost, c.HTTPSPort
	}
	wanted := cmp.Or(c.UDPPort, DefaultUDPPort)
	if p.UDPPort, err = probeUDPPort(c.mediaBindIP(), wanted); err != nil && c.UDPPort == 0 {
		p.UDPPort, err = probeUDPPort(c.mediaBindIP(), anyPort)
	}
	if err != nil {
		return p, fmt.Errorf("the media port %d (UDP) can't be used: %w", wanted, err)
	}
	switch {
	case c.TCPPort == 0:
		p.TCPOff = OffBySetting
	case c.TCPPort != AutomaticPort:
		if p.TCPPort, err = probeTCPPort(nil, c.TCPPort); err != nil { // LiveKit listens on all addresses
			return p, fmt.Errorf("the media port %d (TCP) can't be used: %w", c.TCPPort, err)
		}
	case c.MediaAddress.IsLoopback():
		p.TCPOff = OffOnLoopback
	default:
		if p.TCPPort, err = probeTCPPort(nil, DefaultTCPPort); err != nil {
			p.TCPPort, err = probeTCPPort(nil, anyPort)
		}
	}
	return p, err
}

// localMediaIPs returns the addresses of this machine at which packets for the media address may arrive. That is the
// media address itself, unless the machine is behind a NAT.
func localMediaIPs(media net.IP) (ips []net.IP) {
	interfaces, _ := net.Interfaces() // after an error the lists are empty
	for _, i := range interfaces {
		if i.Flags&net.FlagUp == 0 || (i.Flags&net.FlagLoopback != 0) != media.IsLoopback() {
			continue // LiveKit doesn't listen there
		}
		addresses, _ := i.Addrs()
		for _, address := range addresses {
			switch n, ok := address.(*net.IPNet); {
			case !ok:
			case n.IP.Equal(media):
				return []net.IP{media}
			case isSameFamily(n.IP, media) && (n.IP.To4() != nil || n.IP.IsGlobalUnicast()):
				ips = append(ips, n.IP)
			}
		}
	}
	return ips
}

// mediaBindIP returns the local address on which the child listens for media.
func (c *Config) mediaBindIP() net.IP {
	if c.MediaAddress.IsLoopback() { // Start has already replaced a nil address with loopback
		return c.MediaAddress
	}
	return net.IPv4zero // all addresses of this machine
}

// probeUDPPort checks that a port is free by binding it briefly, and returns it. For anyPort the system chooses a port.
func probeUDPPort(ip net.IP, port int) (int, error) {
	l, err := net.ListenUDP("udp", &net.UDPAddr{IP: ip, Port: port})
	if err != nil {
		return 0, err
	}
	port = l.LocalAddr().(*net.UDPAddr).Port
	return port, l.Close()
}

func probeTCPPort(ip net.IP, port int) (int, error) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: ip, Port: port})
	if err != nil {
		return 0, err
	}
	port = l.Addr().(*net.TCPAddr).Port
	return port, l.Close()
}
