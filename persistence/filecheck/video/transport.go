package video

import (
	"bufio"
	"errors"
	"io"
	"slices"
)

// An MPEG transport stream (ISO 13818-1), as camcorders and dash cams write it, consists of packets.
const (
	packetSize    = 188
	timestampSize = 4 // AVCHD has one before each packet
	syncByte      = 0x47
	startCode     = "\x00\x00\x01"
	firstStreamID = 0x20 // packets with lower IDs have standard tables
)

type packet []byte

func (p packet) id() int64        { return number(p, 1, 2) & 0x1fff }
func (p packet) startsUnit() bool { return p[1]&0x40 != 0 }

func (p packet) payload() []byte {
	const hasAdaptationField = 0x20
	if p[3]&hasAdaptationField != 0 {
		return p[min(5+int(number(p, 4, 1)), len(p)):]
	}
	return p[4:]
}

func isTransportStream(head []byte, prefix int) bool {
	var packets int
	var hasMedia bool
	for ; len(head) >= prefix+packetSize; head = head[prefix+packetSize:] {
		p := packet(head[prefix:][:packetSize])
		if p[0] != syncByte {
			return false
		}
		packets++
		hasMedia = hasMedia || p.startsUnit() && isPlayed(p.payload())
	}
	return packets >= 4 && hasMedia
}

// isPlayed reports whether a payload begins video, sound or the table that lists them. The table itself is of little use here,
// because it can come later, and has one type for both sound and data.
func isPlayed(payload []byte) bool {
	const programTable, private, extended, firstAudio, lastVideo = 0x02b, 0xbd, 0xfd, 0xc0, 0xef
	if text(payload, 0, 3) != startCode {
		return number(payload, 1+int(number(payload, 0, 1)), 2)>>4 == programTable
	}
	kind := number(payload, 3, 1)
	if kind == private || kind == extended { // sound such as AC-3
		return !isLog(payload)
	}
	return kind >= firstAudio && kind <= lastVideo
}

// isLog reports whether a unit with a start code has a drone's KLV or a GPS receiver's NMEA.
func isLog(payload []byte) bool {
	return slices.Contains([]string{"\x06\x0e\x2b", "$GP", "$GN", "$GS"}, text(payload, 9+int(number(payload, 8, 1)), 3))
}

// stream is judged anew at each unit until an intact header shows what it is, so a damaged header costs only its own unit.
type stream struct {
	frameCleaner
	isKept, isKnown bool
}

// transportReader empties the packets of all streams that aren't played, and the bytes outside of packets.
type transportReader struct {
	in          *bufio.Reader
	prefix      int               // bytes before each packet
	streams     map[int64]*stream // by ID
	isOutOfSync bool
	cleaned     []byte // what Read returns next; a part of the buffer of in
}

func (r *transportReader) Read(p []byte) (int, error) {
	if len(r.cleaned) == 0 {
		size := r.prefix + packetSize
		ahead, err := r.in.Peek(2 * size)
		if len(ahead) == 0 || err != nil && !errors.Is(err, io.EOF) {
			return 0, err
		}
		startsPacket := func(at int) bool { return number(ahead, at+r.prefix, 4)>>24 == syncByte }
		r.isOutOfSync = !startsPacket(0) || r.isOutOfSync && !startsPacket(size)
		if r.isOutOfSync {
			r.cleaned = ahead[:1]
			clear(r.cleaned)
		} else {
			r.cleaned = ahead[:min(size, len(ahead))]
			r.clean(r.cleaned[r.prefix:])
		}
		_, _ = r.in.Discard(len(r.cleaned)) // they are buffered
	}
	n := copy(p, r.cleaned)
	r.cleaned = r.cleaned[n:]
	return n, nil
}

func (r *transportReader) clean(p packet) {
	id, payload := p.id(), p.payload()
	if r.streams[id] == nil {
		r.streams[id] = &stream{}
	}
	s := r.streams[id]
	if !s.isKnown && p.startsUnit() {
		s.isKept = id < firstStreamID || isPlayed(payload)
		s.isKnown = text(payload, 0, 3) == startCode && (s.isKept || isLog(payload))
	}
	if !s.isKept {
		clear(payload)
		return
	}
	s.clean(payload)
}
