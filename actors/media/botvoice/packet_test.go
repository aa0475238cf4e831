package botvoice

import (
	"bytes"
	"crypto/cipher"
	"encoding/binary"
	"net/netip"
	"slices"
	"testing"
	"time"

	"github.com/pion/rtp"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	testCipher, _ = newCipher(modeAES, [32]byte{1})
	testSender    = netip.MustParseAddrPort("127.0.0.1:258")
	discovery     = append([]byte(discoveryRequest), make([]byte, discoveryBytes-4)...)
)

func encrypt(aead cipher.AEAD, header, body []byte) []byte {
	nonce := make([]byte, aead.NonceSize())
	nonce[3] = 7
	return slices.Concat(header, aead.Seal(nil, nonce, body, header), nonce[:counterBytes])
}

func audioAt(timestamp uint32) []byte {
	header := binary.BigEndian.AppendUint32([]byte{0x80, opusPayloadType, 0, 0}, timestamp)
	return encrypt(testCipher, append(header, 0, 0, 0, 1), []byte("opus"))
}

func TestDecrypt(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		aead, _ := newCipher(rapid.SampledFrom([]string{modeAES, modeXChaCha}).Draw(t, "mode"), [32]byte{2})
		p := rtp.Packet{Payload: rapid.SliceOfN(rapid.Byte(), 1, maxFrameBytes).Draw(t, "opus"), Header: rtp.Header{
			Version: rtpVersion, PayloadType: opusPayloadType, SSRC: 9, CSRC: rapid.SliceOfN(rapid.Uint32(), 0, 15).Draw(t, "sources"),
			SequenceNumber: rapid.Uint16().Draw(t, "sequence"), Timestamp: rapid.Uint32().Draw(t, "timestamp"),
			PaddingSize: rapid.Byte().Draw(t, "padding"),
		}}
		p.Padding = p.Header.PaddingSize > 0
		start := headerBytes + wordBytes*len(p.CSRC)
		if rapid.Bool().Draw(t, "has extension") {
			p.SetExtension(1, []byte("level"))
			start += wordBytes
		}
		plain, _ := p.Marshal()
		packet := encrypt(aead, plain[:start], plain[start:])
		f, _ := decrypt(aead, packet)
		if ssrcOf(packet) != p.SSRC || f.sequence != p.SequenceNumber || f.timestamp != p.Timestamp || !bytes.Equal(f.opus, p.Payload) {
			t.Fatalf("got %v from %v", f, p)
		}
		packet[rapid.IntRange(0, len(packet)-1).Draw(t, "changed")]++
		if _, ok := decrypt(aead, packet); ok {
			t.Fatal("a changed packet was accepted")
		}
	})
}

// FuzzPacket also encrypts its input, as a bot with a key could.
func FuzzPacket(f *testing.F) {
	f.Add(discovery, []byte{})
	f.Add(audioAt(1)[:headerBytes], []byte(silentFrame))
	f.Add([]byte("\xb0\x78sqtimessrc\xbe\xde\x00\x01"), []byte("wordopus\x01"))
	f.Fuzz(func(t *testing.T, header, body []byte) {
		s := newStream(protocol.UserID{})
		s.cipher.Store(&testCipher)
		for _, packet := range [][]byte{header, encrypt(testCipher, header, body)} {
			if answer := s.receive(packet, testSender, time.Now()); len(answer) > len(packet) {
				t.Errorf("stream %d: the answer is larger than the request", ssrcOf(packet))
			}
		}
		for range len(s.frames) {
			if size := len((<-s.frames).opus); size == 0 || size > maxFrameBytes {
				t.Errorf("got a frame of %d bytes", size)
			}
		}
	})
}

func TestStreamLimits(t *testing.T) {
	s, now := newStream(protocol.UserID{}), time.Now()
	s.cipher.Store(&testCipher)
	for _, second := range []struct {
		name   string
		packet func(i uint32) []byte
		want   int
	}{
		{"replayed", func(uint32) []byte { return audioAt(1<<32 - 1) }, 1},
		{"a flood after the timestamp wraps", audioAt, frameBurst},
		{"its next second", func(i uint32) []byte { return audioAt(1000 + i) }, framesPerSecond},
		{"old", audioAt, 0},
		{"forged", func(i uint32) []byte { return append(audioAt(2000+i), 0) }, 0},
		{"discovery", func(uint32) []byte { return discovery }, discoveriesPerSecond},
	} {
		now = now.Add(time.Second)
		accepted := 0
		for i := range uint32(1000) {
			if s.receive(second.packet(i), testSender, now) != nil || len(s.frames) > 0 && (<-s.frames).opus != nil {
				accepted++
			}
		}
		if accepted != second.want {
			t.Errorf("%s: accepted %d packets, want %d", second.name, accepted, second.want)
		}
	}
}

func TestTimeline(t *testing.T) {
	var line timeline
	now := time.Now()
	last := line.audio(frame{}, now)
	for _, step := range []struct {
		name                    string
		afterMs                 int
		frame                   uint16 // 0: silence
		wantPackets, wantFrames int
	}{
		{"jitter", 90, 1, 1, 1}, {"loss", 0, 4, 3, 3}, {"short pause", 300, 5, 1, 15}, {"silence", 400, 0, 1, 20}, {"after it", 1, 9, 1, 1},
	} {
		now = now.Add(time.Duration(step.afterMs) * time.Millisecond)
		var p *rtp.Packet
		if step.frame == 0 {
			p = line.silence(now)
		} else {
			p = line.audio(frame{sequence: step.frame, timestamp: 960 * uint32(step.frame)}, now)
		}
		if int(p.SequenceNumber-last.SequenceNumber) != step.wantPackets || int(p.Timestamp-last.Timestamp) != 960*step.wantFrames {
			t.Errorf("%s: %v follows %v", step.name, p, last)
		}
		last = p
	}
}
