package turnrelay

import (
	"errors"
	"net"
	"sync"
)

// socketBuffer holds the burst of a key frame while the client's connection is busy. The system may grant less.
const socketBuffer = 1 << 20 // bytes

var errPeer = errors.New("the peer is not the media server")

// mediaSocket is the UDP socket of an allocation. It exchanges packets only with the media server.
type mediaSocket struct {
	*net.UDPConn
	media *net.UDPAddr

	closed    chan struct{}
	closeOnce sync.Once
}

func openMediaSocket(media *net.UDPAddr) (*mediaSocket, error) {
	conn, err := net.ListenUDP("udp", &net.UDPAddr{IP: media.IP})
	if err != nil {
		return nil, err
	}
	_ = conn.SetReadBuffer(socketBuffer)
	return &mediaSocket{UDPConn: conn, media: media, closed: make(chan struct{})}, nil
}

func (s *mediaSocket) isMediaServer(peer net.Addr) bool {
	address, ok := peer.(*net.UDPAddr)
	return ok && address.Port == s.media.Port && address.IP.Equal(s.media.IP)
}

func (s *mediaSocket) WriteTo(packet []byte, peer net.Addr) (int, error) {
	if !s.isMediaServer(peer) {
		return 0, errPeer
	}
	return s.UDPConn.WriteTo(packet, peer)
}

func (s *mediaSocket) ReadFrom(buf []byte) (int, net.Addr, error) {
	for {
		if n, sender, err := s.UDPConn.ReadFrom(buf); err != nil || s.isMediaServer(sender) {
			return n, sender, err
		}
	}
}

func (s *mediaSocket) Close() error {
	s.closeOnce.Do(func() { close(s.closed) })
	return s.UDPConn.Close()
}
