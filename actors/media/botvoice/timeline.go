package botvoice

import (
	"time"

	"github.com/pion/rtp"
)

const (
	sampleRate    = 48_000
	frameDuration = 20 * time.Millisecond
	minPause      = 200 * time.Millisecond // a shorter gap counts as jitter
	silentFrame   = "\xf8\xff\xfe"
)

// timeline numbers the packets of a track. A bot's timestamps stand still while it pauses, so listeners would take what
// follows for late. Between pauses the bot's own steps are kept, so that listeners notice lost packets.
type timeline struct {
	header   rtp.Header // of the last packet
	sentAt   time.Time
	previous *frame // nil during a pause
}

func (t *timeline) isPaused(now time.Time) bool { return now.Sub(t.sentAt) >= minPause }

func (t *timeline) audio(f frame, now time.Time) *rtp.Packet {
	t.header.Version, t.header.Marker = rtpVersion, t.previous == nil || t.isPaused(now)
	if t.header.Marker {
		t.header.SequenceNumber++
		t.header.Timestamp += uint32(max(now.Sub(t.sentAt), frameDuration).Milliseconds() * (sampleRate / 1000))
	} else {
		t.header.SequenceNumber += f.sequence - t.previous.sequence
		t.header.Timestamp += f.timestamp - t.previous.timestamp
	}
	t.sentAt, t.previous = now, &f
	return &rtp.Packet{Header: t.header, Payload: f.opus}
}

// silence returns a packet to send while isPaused is true.
func (t *timeline) silence(now time.Time) *rtp.Packet {
	packet := t.audio(frame{opus: []byte(silentFrame)}, now)
	t.previous = nil
	return packet
}
