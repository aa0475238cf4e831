package turnrelay

import (
	"errors"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
)

// socketBuffer holds the burst of a key frame while the client's connection is busy. The system may grant less.
const socketBuffer = 1 << 20 // bytes

var errPeer = errors.New("the peer is not the media server")

// mediaSocket is the UDP socket of an allocation. It exchanges packets only with the media server, and translates
// between that server's public and local address, so that packets never leave the machine.
type mediaSocket struct {
	*net.UDPConn
	public *net.UDPAddr
	// On a machine with several addresses, LiveKit answers on only one of them, and doesn't say which. So packets go
	// to all of them until one has answered.
	local atomic.Pointer[[]netip.AddrPort]

	closed    chan struct{}
	closeOnce sync.Once
}

func openMediaSocket(public *net.UDPAddr, local []netip.AddrPort) (*mediaSocket, error) {
	if len(local) == 0 {
		return nil, errNoAddress
	}
	conn, err := net.ListenUDP("udp", &net.UDPAddr{IP: local[0].Addr().AsSlice()})
	if err != nil {
		return nil, err
	}
	_ = conn.SetReadBuffer(socketBuffer)
	s := &mediaSocket{UDPConn: conn, public: public, closed: make(chan struct{})}
	s.local.Store(&local)
	return s, nil
}

func (s *mediaSocket) WriteTo(packet []byte, peer net.Addr) (n int, err error) {
	if to, ok := peer.(*net.UDPAddr); !ok || to.Port != s.public.Port || !to.IP.Equal(s.public.IP) {
		return 0, errPeer
	}
	for _, address := range *s.local.Load() {
		n, err = s.WriteToUDPAddrPort(packet, address)
	}
	return n, err
}

func (s *mediaSocket) ReadFrom(buf []byte) (int, net.Addr, error) {
	for {
		n, sender, err := s.ReadFromUDPAddrPort(buf)
		if err != nil {
			return 0, nil, err
		}
		if local := *s.local.Load(); slices.Contains(local, sender) {
			if len(local) > 1 {
				s.local.Store(&[]netip.AddrPort{sender})
			}
			return n, s.public, nil
		}
	}
}

func (s *mediaSocket) Close() error {
	s.closeOnce.Do(func() { close(s.closed) })
	return s.UDPConn.Close()
}
