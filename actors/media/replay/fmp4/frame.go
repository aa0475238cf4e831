package fmp4

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/bluenviron/mediacommon/v2/pkg/codecs/h264"
	"github.com/pion/rtp/codecs"
)

// Types of NAL units, of which a frame of H.264 consists (H.264, table 7-1).
const (
	nalKeyFrame  = 5
	nalInfo      = 6 // supplemental enhancement information (SEI)
	nalSPS       = 7
	nalPPS       = 8
	nalDelimiter = 9
	nalFiller    = 12 // the types between nalDelimiter and nalFiller mark the end of a sequence or stream
)

// Frame is a frame of H.264: everything that has one RTP timestamp.
type Frame struct {
	Timestamp uint32 // of RTP
	IsKey     bool
	SPS, PPS  [][]byte // parameter sets that came with it
	Data      []byte   // the other NAL units, each prefixed with its length in 4 bytes
}

// NewFrame returns a frame with copies of the NAL units. The units must not have start codes (the prefix 00 00 01).
func NewFrame(nals [][]byte) *Frame {
	var f Frame
	for _, nal := range nals {
		if len(nal) > 0 {
			f.addNALCopy(nal)
		}
	}
	return &f
}

func (f *Frame) addNALCopy(nal []byte) {
	switch kind := nal[0] & 0x1f; { // the type is in the lower 5 bits
	case kind == nalSPS:
		f.SPS = appendParameterSet(f.SPS, nal)
	case kind == nalPPS:
		f.PPS = appendParameterSet(f.PPS, nal)
	case kind == nalInfo, kind >= nalDelimiter && kind <= nalFiller: // decoders do not need these
	default:
		f.IsKey = f.IsKey || kind == nalKeyFrame
		f.Data = append(binary.BigEndian.AppendUint32(f.Data, uint32(len(nal))), nal...)
	}
}

// appendParameterSet appends a copy of set, unless it is a duplicate or the list is already too long. The list may
// exceed its limit by one, so that a later check can see that the sender has sent too many.
func appendParameterSet(sets [][]byte, set []byte) [][]byte {
	if len(sets) > maxParameterSets || slices.ContainsFunc(sets, func(b []byte) bool { return bytes.Equal(b, set) }) {
		return sets
	}
	return append(sets, bytes.Clone(set))
}

// Depacketizer assembles frames from RTP payloads, which must come in order. A frame ends where the timestamp changes:
// some senders set the marker bit of RTP too early, between the parameter sets and their key frame.
type Depacketizer struct {
	MaxSize int // of a frame, in bytes; a larger frame counts as lost

	frame          Frame
	unpacker       codecs.H264Packet // extracts NAL units from payloads, and collects the fragments of a NAL unit
	size           int               // bytes of the current frame's payloads
	started        bool              // a payload of the current frame has arrived
	damaged        bool              // the current frame is incomplete or too large
	packetsMissing bool              // packets were lost just before the next payload
}

// Push adds a payload. It returns the frame that ended before this payload, if any, and whether a frame was lost.
func (d *Depacketizer) Push(timestamp uint32, payload []byte) (done *Frame, lost bool) {
	if len(payload) == 0 {
		return nil, false // padding
	}
	if d.started && timestamp != d.frame.Timestamp {
		done, lost = d.Flush()
	}
	if !d.started {
		d.started, d.frame.Timestamp = true, timestamp
	}
	if d.packetsMissing { // the missing packets may belong to this frame
		d.packetsMissing = false
		d.markDamaged()
	}
	if d.damaged {
		return done, lost
	}
	if d.size += len(payload); d.size > d.MaxSize {
		d.markDamaged()
		return done, lost
	}
	d.unpacker.IsAVC = true                            // prefix each NAL unit with its length, not with a start code
	prefixedNALs, err := d.unpacker.Unmarshal(payload) // empty until the last fragment of a NAL unit has arrived
	var nals h264.AVCC                                 // a [][]byte
	if err == nil && len(prefixedNALs) > 0 {
		err = nals.Unmarshal(prefixedNALs) // splits them at the prefixes
	}
	if err != nil {
		d.markDamaged()
	}
	for _, nal := range nals {
		d.frame.addNALCopy(nal)
	}
	return done, lost
}

// PacketsLost reports a gap in the packets; call it before the next Push. The frames on both sides of the gap count as lost.
func (d *Depacketizer) PacketsLost() {
	d.packetsMissing = true
	d.markDamaged()
}

// Flush ends the current frame and returns it. done is nil if there is no frame, or if it was lost.
func (d *Depacketizer) Flush() (done *Frame, lost bool) {
	frame, started, damaged := d.frame, d.started, d.damaged
	d.frame, d.size, d.started, d.damaged = Frame{}, 0, false, false
	d.unpacker = codecs.H264Packet{}
	switch {
	case !started:
		return nil, false
	case damaged:
		return nil, true
	case len(frame.Data) == 0 && len(frame.SPS) == 0: // no picture and no SPS, for example only filler
		return nil, false
	}
	return &frame, false
}

// markDamaged discards the current frame, including its payloads that have not arrived yet.
func (d *Depacketizer) markDamaged() {
	d.damaged = true
	d.unpacker = codecs.H264Packet{}
	d.frame.Data, d.frame.SPS, d.frame.PPS = nil, nil, nil
}
