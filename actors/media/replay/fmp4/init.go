package fmp4

import (
	"bytes"
	"slices"

	"github.com/abema/go-mp4"
)

// Units per second in which the times of tracks count.
const (
	VideoRate = 90000
	AudioRate = 48000
)

// Track numbers in files.
const (
	videoTrack = 1
	audioTrack = 2
)

// Init is the content of an initialisation segment, which players read before the first media segment.
type Init struct {
	Video    Parameters
	Channels int // of audio; 0: there is no audio
	// AAC is the AudioSpecificConfig (ISO 14496-3, 1.6.2.1) of audio at AudioRate; empty: the audio is Opus.
	AAC []byte
}

// Bytes encodes the initialisation segment.
func (i *Init) Bytes() []byte {
	tracks := []*track{{number: videoTrack, rate: VideoRate, descriptions: []*Parameters{&i.Video}}}
	if i.Channels > 0 {
		tracks = append(tracks, &track{number: audioTrack, rate: AudioRate, channels: i.Channels, aac: i.AAC})
	}
	var trackDefaults [][]byte // for each track, a box with the default values of its samples
	for _, t := range tracks {
		trackDefaults = append(trackDefaults, box(&mp4.Trex{TrackID: t.number, DefaultSampleDescriptionIndex: 1}))
	}
	mvex := box(&mp4.Mvex{}, trackDefaults...) // declares that the samples are in media segments, and not in this one
	moov := movie(tracks, 0 /* duration */, 0 /* dataOffset */, mvex)
	const mainStandard, version, allStandards = "iso6", "\x00\x00\x00\x00", "iso6" + "mp41" + "dash" + "hlsf"
	return append(rawBox("ftyp", []byte(mainStandard+version+allStandards)), moov...)
}

// movie encodes a moov box with the tracks and extraBoxes. duration is in VideoRate. dataOffset is where the samples start.
func movie(tracks []*track, duration uint32, dataOffset int64, extraBoxes ...[]byte) []byte {
	boxes := [][]byte{box(&mp4.Mvhd{
		Timescale: VideoRate, DurationV0: duration, NextTrackID: audioTrack + 1,
		Rate: 0x10000, Volume: 0x100, Matrix: unityMatrix, // normal speed, full volume, no rotation or scaling
	})}
	for _, t := range tracks {
		boxes = append(boxes, t.box(dataOffset))
	}
	return box(&mp4.Moov{}, append(boxes, extraBoxes...)...)
}

// ParseInit decodes what Bytes has encoded.
func ParseInit(b []byte) (Init, error) {
	descriptions := mp4.BoxPath{mp4.BoxTypeMoov(), mp4.BoxTypeTrak(), mp4.BoxTypeMdia(), mp4.BoxTypeMinf(), mp4.BoxTypeStbl(), mp4.BoxTypeStsd()}
	inDescriptions := func(path ...mp4.BoxType) mp4.BoxPath { return slices.Concat(descriptions, path) }
	boxes, err := mp4.ExtractBoxesWithPayload(bytes.NewReader(b), nil /* not inside a box */, []mp4.BoxPath{
		inDescriptions(mp4.BoxTypeAvc1(), mp4.BoxTypeAvcC()), inDescriptions(mp4.BoxTypeOpus()), // H.264 and Opus
		inDescriptions(mp4.BoxTypeMp4a()), inDescriptions(mp4.BoxTypeMp4a(), mp4.BoxTypeEsds()), // AAC and its configuration
	})
	var init Init
	for _, found := range boxes { // empty if err is not nil
		switch fields := found.Payload.(type) {
		case *mp4.AVCDecoderConfiguration:
			sps, pps := fromLibrarySets(fields.SequenceParameterSets), fromLibrarySets(fields.PictureParameterSets)
			init.Video, err = NewParameters(sps, pps)
		case *mp4.AudioSampleEntry:
			init.Channels = int(fields.ChannelCount)
		case *mp4.Esds:
			for _, d := range fields.Descriptors {
				if d.Tag == mp4.DecSpecificInfoTag {
					init.AAC = d.Data
				}
			}
		}
	}
	if err == nil && (len(init.Video.SPS) == 0 || init.Channels > 2 || len(init.AAC) > maxAACConfig) {
		err = ErrFormat
	}
	return init, err
}
