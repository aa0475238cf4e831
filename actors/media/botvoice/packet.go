package botvoice

import (
	"crypto/aes"
	"crypto/cipher"
	"encoding/binary"
	"net/netip"

	"golang.org/x/crypto/chacha20poly1305"
)

const (
	modeAES     = "aead_aes256_gcm_rtpsize"
	modeXChaCha = "aead_xchacha20_poly1305_rtpsize"
)

func newCipher(mode string, key [32]byte) (cipher.AEAD, error) {
	switch mode {
	case modeAES:
		block, _ := aes.NewCipher(key[:]) // fails only for another size
		return cipher.NewGCM(block)
	case modeXChaCha:
		return chacha20poly1305.NewX(key[:])
	}
	return nil, errMode
}

// An audio packet is an RTP header (RFC 3550), the encrypted rest, and a counter that begins the nonce.
const (
	headerBytes   = 12
	wordBytes     = 4
	counterBytes  = 4
	maxFrameBytes = 1276 // RFC 6716, section 3.2.1, and the table of contents

	rtpVersion      = 2
	paddingBit      = 0x20
	extensionBit    = 0x10
	sourceCountMask = 0x0f
	payloadTypeMask = 0x7f
	opusPayloadType = 120
)

// With a discovery packet, a bot asks for its own address. It has a type and a length, the SSRC, an address and a port.
const (
	discoveryBytes    = 74
	discoveryRequest  = "\x00\x01\x00\x46"
	discoveryResponse = "\x00\x02\x00\x46"
)

// frame is usually 20 ms of audio.
type frame struct {
	sequence  uint16
	timestamp uint32
	opus      []byte
}

func isDiscovery(packet []byte) bool {
	return len(packet) == discoveryBytes && string(packet[:4]) == discoveryRequest
}

func isAudio(packet []byte) bool {
	return len(packet) >= headerBytes && packet[0]>>6 == rtpVersion && packet[1]&payloadTypeMask == opusPayloadType
}

// ssrcOf returns the number of a packet's stream. It is 0 for other packets, such as keepalives.
func ssrcOf(packet []byte) uint32 {
	switch {
	case isDiscovery(packet):
		return binary.BigEndian.Uint32(packet[4:])
	case isAudio(packet):
		return binary.BigEndian.Uint32(packet[8:])
	}
	return 0
}

func answerDiscovery(ssrc uint32, sender netip.AddrPort) []byte {
	var address [64]byte
	copy(address[:], sender.Addr().Unmap().String())
	answer := binary.BigEndian.AppendUint32([]byte(discoveryResponse), ssrc)
	return binary.BigEndian.AppendUint16(append(answer, address[:]...), sender.Port())
}

// decrypt returns the frame of an audio packet. It shares no memory with the packet.
func decrypt(aead cipher.AEAD, packet []byte) (f frame, ok bool) {
	if !isAudio(packet) {
		return f, false
	}
	start, end := headerBytes+wordBytes*int(packet[0]&sourceCountMask), len(packet)-counterBytes
	hasExtension := packet[0]&extensionBit != 0
	if hasExtension {
		start += wordBytes // only its first word, which ends with the number of the others, is not encrypted
	}
	if start > end {
		return f, false
	}
	nonce := make([]byte, aead.NonceSize())
	copy(nonce, packet[end:])
	payload, err := aead.Open(nil, nonce, packet[start:end], packet[:start])
	if err != nil || len(payload) == 0 {
		return f, false
	}
	from, to := 0, len(payload)
	if hasExtension {
		from = wordBytes * int(binary.BigEndian.Uint16(packet[start-2:]))
	}
	if packet[0]&paddingBit != 0 {
		to -= int(payload[to-1])
	}
	if from >= to || to-from > maxFrameBytes {
		return f, false
	}
	return frame{binary.BigEndian.Uint16(packet[2:]), binary.BigEndian.Uint32(packet[4:]), payload[from:to]}, true
}
