package botvoice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol/panics"
)

// DefaultPort is the usual UDP port for the audio of bots.
const DefaultPort = 7883

const (
	maxStreams       = 500
	maxStreamsPerBot = 25
	maxPacketBytes   = 1500
)

var errTooManyStreams = fmt.Errorf("a node has at most %d voice connections of bots, and %d of one bot", maxStreams, maxStreamsPerBot)

// port receives the packets of all bots on this node.
type port struct {
	number int // see Config.Port
	log    *slog.Logger

	mu       sync.Mutex
	socket   *net.UDPConn       // nil before the first stream
	streams  map[uint32]*stream // by SSRC
	isClosed bool
}

// add returns the SSRC and the port number with which packets reach a stream. public is the node's address.
func (p *port) add(s *stream, public net.IP) (ssrc uint32, number int, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	ofBot := 0
	for _, other := range p.streams {
		if other.bot == s.bot {
			ofBot++
		}
	}
	switch {
	case p.isClosed:
		return 0, 0, context.Canceled
	case len(p.streams) >= maxStreams || ofBot >= maxStreamsPerBot:
		return 0, 0, errTooManyStreams
	case p.socket == nil:
		if p.socket, err = p.listen(public); err != nil {
			return 0, 0, fmt.Errorf("open --bot-voice-port: %w", err)
		}
		p.log.Info("opened the UDP port for the audio of bots", "address", p.socket.LocalAddr().String())
		go p.read()
	}
	for ssrc == 0 || p.streams[ssrc] != nil {
		ssrc = uint32(rand.Int32()) // Java's libraries read it as a signed number
	}
	p.streams[ssrc] = s
	return ssrc, p.socket.LocalAddr().(*net.UDPAddr).Port, nil
}

func (p *port) listen(public net.IP) (*net.UDPConn, error) {
	var ip net.IP
	if public.IsLoopback() {
		ip = public
	}
	socket, err := net.ListenUDP("udp", &net.UDPAddr{IP: ip, Port: cmp.Or(p.number, DefaultPort)})
	if err != nil && p.number == 0 {
		return net.ListenUDP("udp", &net.UDPAddr{IP: ip})
	}
	return socket, err
}

func (p *port) remove(ssrc uint32) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.streams, ssrc)
}

func (p *port) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.isClosed = true; p.socket != nil {
		_ = p.socket.Close()
	}
}

func (p *port) read() {
	var buffer [maxPacketBytes]byte
	for {
		size, sender, err := p.socket.ReadFromUDPAddrPort(buffer[:])
		if errors.Is(err, net.ErrClosed) {
			return
		} else if err == nil {
			p.deliver(buffer[:size], sender)
		}
	}
}

func (p *port) deliver(packet []byte, sender netip.AddrPort) {
	defer panics.Log(p.log, "read a voice packet of a bot")
	ssrc := ssrcOf(packet)
	p.mu.Lock()
	s := p.streams[ssrc]
	p.mu.Unlock()
	if s == nil {
		return
	}
	if answer := s.receive(packet, sender, time.Now()); answer != nil {
		_, _ = p.socket.WriteToUDPAddrPort(answer, sender) // like any packet, it may be lost
	}
}
