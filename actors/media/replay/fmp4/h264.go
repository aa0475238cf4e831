package fmp4

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/abema/go-mp4"
	"github.com/bluenviron/mediacommon/v2/pkg/codecs/h264"
)

const (
	maxParameterSets    = 8     // the limit applies to SPS and PPS separately
	maxParameterSetSize = 1024  // bytes
	maxFrameSide        = 16384 // pixels of width or height
)

// ErrParameters means that H.264 parameter sets are invalid or too large.
var ErrParameters = errors.New("unusable H.264 parameter sets")

// Parameters are the H.264 parameter sets that a decoder needs before the first frame. Each is a NAL unit.
type Parameters struct {
	SPS, PPS      [][]byte // sequence parameter sets and picture parameter sets
	Width, Height int      // of the shown frame, according to the first SPS
}

// NewParameters checks parameter sets and reads the size of frames from the first SPS.
func NewParameters(sps, pps [][]byte) (Parameters, error) {
	p := Parameters{SPS: sps, PPS: pps}
	if len(sps) == 0 || len(pps) == 0 || len(sps) > maxParameterSets || len(pps) > maxParameterSets {
		return p, fmt.Errorf("%w: %d for sequences, %d for pictures", ErrParameters, len(sps), len(pps))
	}
	for _, set := range slices.Concat(sps, pps) {
		if len(set) > maxParameterSetSize || len(set) < 2 { // the first byte is only the type
			return p, fmt.Errorf("%w: a set of %d bytes", ErrParameters, len(set))
		}
	}
	// The last part of an SPS, the VUI, has only optional hints for players, so an error in it is tolerated. Unmarshal sets
	// first.VUI just before it reads that part. So if first.VUI is nil, the error is in an earlier part.
	var first h264.SPS
	if err := first.Unmarshal(sps[0]); err != nil && first.VUI == nil {
		return p, fmt.Errorf("%w: %w", ErrParameters, err)
	}
	p.Width, p.Height = first.Width(), first.Height()
	if p.Width < 1 || p.Width > maxFrameSide || p.Height < 1 || p.Height > maxFrameSide {
		return p, fmt.Errorf("%w: frames of %dx%d", ErrParameters, p.Width, p.Height)
	}
	return p, nil
}

// Equal reports whether both have the same parameter sets.
func (p *Parameters) Equal(o *Parameters) bool {
	return slices.EqualFunc(p.SPS, o.SPS, bytes.Equal) && slices.EqualFunc(p.PPS, o.PPS, bytes.Equal)
}

// description encodes the sample description of video (ISO 14496-15, 5.3.3.1).
func (p *Parameters) description() []byte {
	sps := p.SPS[0] // has at least 4 bytes, because NewParameters has parsed it
	entry := &mp4.VisualSampleEntry{
		Type: mp4.BoxTypeAvc1(), DataReferenceIndex: 1,
		Width: uint16(p.Width), Height: uint16(p.Height),
		Horizresolution: 0x480000, Vertresolution: 0x480000, // 72 dpi
		FrameCount: 1, Depth: 0x18, PreDefined3: -1, // standard values: one frame per sample, color without alpha
	}
	decoderConfig := &mp4.AVCDecoderConfiguration{
		Type:                 mp4.BoxTypeAvcC(),
		ConfigurationVersion: 1, Profile: sps[1], ProfileCompatibility: sps[2], Level: sps[3],
		Reserved: 0b111111, Reserved2: 0b111, LengthSizeMinusOne: 3, // reserved bits must be set; NAL lengths have 4 bytes
		NumOfSequenceParameterSets: uint8(len(p.SPS)), SequenceParameterSets: toLibrarySets(p.SPS),
		NumOfPictureParameterSets: uint8(len(p.PPS)), PictureParameterSets: toLibrarySets(p.PPS),
	}
	return box(entry, box(decoderConfig))
}

func toLibrarySets(sets [][]byte) (list []mp4.AVCParameterSet) {
	for _, set := range sets {
		list = append(list, mp4.AVCParameterSet{Length: uint16(len(set)), NALUnit: set})
	}
	return list
}

func fromLibrarySets(list []mp4.AVCParameterSet) (sets [][]byte) {
	for _, set := range list {
		sets = append(sets, set.NALUnit)
	}
	return sets
}
