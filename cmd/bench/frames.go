//go:build linux

package main

import (
	"bytes"
	"crypto/sha1" // RFC 6455 asks for it
	"encoding/base64"
	"encoding/binary"

	"github.com/gobwas/ws"
)

// frameReader splits the bytes of a connection into websocket frames.
type frameReader struct {
	rest []byte // start of a frame or HTTP head that has not arrived completely
}

// readHead returns the HTTP head (first line and headers) that precedes the frames, and the bytes after it. b holds
// the bytes that have just arrived. The results are nil until the head is complete.
func (s *frameReader) readHead(b []byte) (head, after []byte) {
	b = s.withRest(b)
	i := bytes.Index(b, []byte("\r\n\r\n"))
	if i < 0 {
		s.keep(b)
		return nil, nil
	}
	return b[:i+4], b[i+4:]
}

// eachFrame calls fn for each complete frame and keeps an incomplete one. b holds the newly arrived bytes.
func (s *frameReader) eachFrame(b []byte, fn func(op ws.OpCode, payload []byte)) {
	b = s.withRest(b)
	for {
		op, payload, frameSize := parseFrame(b)
		if frameSize == 0 { // the frame is incomplete
			break
		}
		fn(op, payload)
		b = b[frameSize:]
	}
	s.keep(b)
}

// withRest returns s.rest followed by b, and clears s.rest.
func (s *frameReader) withRest(b []byte) []byte {
	if len(s.rest) == 0 {
		return b
	}
	b = append(s.rest, b...)
	s.rest = nil
	return b
}

// keep stores the bytes of an incomplete frame or HTTP head for the next call.
func (s *frameReader) keep(b []byte) {
	if len(b) > 0 {
		s.rest = bytes.Clone(b)
	}
}

// parseFrame parses a frame at the start of b. n is the length of the whole frame, or 0 if it is incomplete.
// RFC 6455, section 5.2, defines the layout.
func parseFrame(b []byte) (op ws.OpCode, payload []byte, n int) {
	if len(b) < 2 {
		return 0, nil, 0
	}
	masked, length := b[1]&0x80 != 0, int(b[1]&0x7f)
	headerSize := 2
	switch length {
	case 126: // the real length follows in 2 bytes
		headerSize += 2
		if len(b) < headerSize {
			return 0, nil, 0
		}
		length = int(binary.BigEndian.Uint16(b[2:]))
	case 127: // the real length follows in 8 bytes
		headerSize += 8
		if len(b) < headerSize {
			return 0, nil, 0
		}
		length = int(binary.BigEndian.Uint64(b[2:]))
	}
	if masked {
		headerSize += 4 // the masking key
	}
	n = headerSize + length
	if len(b) < n {
		return 0, nil, 0
	}
	payload = b[headerSize:n]
	if masked {
		key := [4]byte(b[headerSize-4 : headerSize])
		ws.Cipher(payload, key, 0) // unmasks the payload in place
	}
	return ws.OpCode(b[0] & 0x0f), payload, n
}

// clientFrame returns a masked frame, as clients must send it.
func clientFrame(op ws.OpCode, payload string) []byte {
	frame := ws.NewFrame(op, true /* final */, []byte(payload))
	maskingKey := [4]byte{1, 2, 3, 4} // any 4 bytes would do
	return ws.MustCompileFrame(ws.MaskFrameInPlaceWith(frame, maskingKey))
}

// serverFrame returns an unmasked text frame, as servers must send it.
func serverFrame(payload []byte) []byte { return ws.MustCompileFrame(ws.NewTextFrame(payload)) }

const upgradeKey = "dGhlIHNhbXBsZSBub25jZQ==" // 16 bytes in base64; their values do not matter

// upgradeRequest returns the HTTP request that opens a websocket.
func upgradeRequest(host, path, protocol string) []byte {
	b := "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
		"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: " + upgradeKey + "\r\n"
	if protocol != "" {
		b += "Sec-WebSocket-Protocol: " + protocol + "\r\n"
	}
	return []byte(b + "\r\n")
}

// upgradeAnswer returns the response that accepts an upgrade request.
func upgradeAnswer(head []byte) []byte {
	key := ""
	for line := range bytes.Lines(head) {
		name, value, _ := bytes.Cut(line, []byte{':'})
		if bytes.EqualFold(name, []byte("Sec-WebSocket-Key")) {
			key = string(bytes.TrimSpace(value))
		}
	}
	sum := sha1.Sum([]byte(key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11")) // RFC 6455, section 1.3
	return []byte("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" +
		"Sec-WebSocket-Accept: " + base64.StdEncoding.EncodeToString(sum[:]) + "\r\n\r\n")
}
