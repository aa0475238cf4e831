package botvoice

import (
	"crypto/cipher"
	"net/netip"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	framesPerSecond      = 60  // bots send 50
	frameBurst           = 100 // for a bot that catches up after a delay
	discoveriesPerSecond = 5
)

// stream filters the packets of one session. Only the port's goroutine calls receive.
type stream struct {
	bot    protocol.UserID
	cipher atomic.Pointer[cipher.AEAD] // nil until the bot has chosen one
	frames chan frame

	frameLimit, discoveryLimit *rate.Limiter
	hasStarted                 bool
	lastTimestamp              uint32
}

func newStream(bot protocol.UserID) *stream {
	return &stream{
		bot: bot, frames: make(chan frame, frameBurst),
		frameLimit:     rate.NewLimiter(framesPerSecond, frameBurst),
		discoveryLimit: rate.NewLimiter(discoveriesPerSecond, discoveriesPerSecond),
	}
}

// receive queues the frame of a packet, or returns the answer to it.
func (s *stream) receive(packet []byte, sender netip.AddrPort, now time.Time) (answer []byte) {
	if isDiscovery(packet) && s.discoveryLimit.AllowN(now, 1) {
		return answerDiscovery(ssrcOf(packet), sender)
	}
	aead := s.cipher.Load()
	if aead == nil {
		return nil
	}
	f, ok := decrypt(*aead, packet)
	isOld := s.hasStarted && int32(f.timestamp-s.lastTimestamp) <= 0 // the sequence number would wrap after 22 minutes
	// The limit comes last, so that forged and replayed packets can't use it up.
	if !ok || isOld || !s.frameLimit.AllowN(now, 1) {
		return nil
	}
	s.hasStarted, s.lastTimestamp = true, f.timestamp
	select {
	case s.frames <- f:
	default: // the publisher is reconnecting
	}
	return nil
}
