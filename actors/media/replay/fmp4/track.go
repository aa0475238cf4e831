package fmp4

import (
	"slices"

	"github.com/abema/go-mp4"
)

// track is the content of a trak box. An initialisation segment has tracks without samples.
type track struct {
	number       uint32
	rate         uint32        // units per second
	descriptions []*Parameters // the codec configurations of video; empty for audio
	channels     int           // of audio; 0: the track is video
	aac          []byte        // the AAC decoder configuration; empty: the audio is Opus
	samples      []clipSample
	chunks       []*chunk // groups of successive samples that are next to each other in the file

	startDelay uint64 // until the track starts to play, in VideoRate
	skipped    uint64 // length of the first samples that are decoded but not played, in 1/rate s
	presented  uint64 // how long the track plays, in VideoRate
}

func (t *track) isAudio() bool { return t.channels > 0 }

// box encodes a trak box. dataOffset is where the data of all tracks starts in the file.
func (t *track) box(dataOffset int64) []byte {
	trackType, volume := "vide", int16(0)                // "vide" is video, "soun" is sound
	mediaHeader := box(&mp4.Vmhd{FullBox: withFlags(1)}) // a vmhd box must have flags 1
	if t.isAudio() {
		trackType, mediaHeader, volume = "soun", box(&mp4.Smhd{}), 0x100 // full volume
	}
	var width, height int
	for _, p := range t.descriptions {
		width, height = max(width, p.Width), max(height, p.Height)
	}
	var duration uint32
	for i := range t.samples {
		duration += t.samples[i].duration
	}
	return box(&mp4.Trak{},
		box(&mp4.Tkhd{ // flags 3: players show the track
			FullBox: withFlags(3), TrackID: t.number, DurationV0: uint32(t.startDelay + t.presented), Volume: volume, Matrix: unityMatrix,
			Width: uint32(width) << 16, Height: uint32(height) << 16, // fixed-point numbers
		}),
		t.editList(),
		box(&mp4.Mdia{},
			box(&mp4.Mdhd{Timescale: t.rate, DurationV0: duration, Language: [3]byte{'u', 'n', 'd'}}), // und: undetermined
			box(&mp4.Hdlr{HandlerType: [4]byte([]byte(trackType))}),
			box(&mp4.Minf{},
				mediaHeader,
				box(&mp4.Dinf{}, box(&mp4.Dref{EntryCount: 1}, box(&mp4.Url{FullBox: withFlags(mp4.UrlSelfContained)}))),
				box(&mp4.Stbl{}, t.sampleDescriptions(), t.sampleDurations(), t.keyFrames(), t.samplesOfChunks(), t.sampleSizes(), t.chunkOffsets(dataOffset)),
			),
		),
	)
}

// editList encodes an edts box, which makes players wait for startDelay and not play the skipped samples.
func (t *track) editList() []byte {
	if len(t.samples) == 0 {
		return nil
	}
	edits := []mp4.ElstEntry{{SegmentDurationV0: uint32(t.presented), MediaTimeV0: int32(t.skipped), MediaRateInteger: 1}}
	if t.startDelay > 0 {
		edits = slices.Insert(edits, 0, mp4.ElstEntry{SegmentDurationV0: uint32(t.startDelay), MediaTimeV0: -1, MediaRateInteger: 1}) // -1: play nothing
	}
	return box(&mp4.Edts{}, box(&mp4.Elst{EntryCount: uint32(len(edits)), Entries: edits}))
}

// sampleDescriptions and the following methods encode the boxes of the stbl box, which describe the samples.
func (t *track) sampleDescriptions() []byte {
	var list [][]byte
	if t.isAudio() {
		list = append(list, audioDescription(t.channels, t.aac))
	}
	for _, p := range t.descriptions {
		list = append(list, p.description())
	}
	return box(&mp4.Stsd{EntryCount: uint32(len(list))}, list...)
}

func (t *track) sampleDurations() []byte {
	var runs []uint32 // pairs: the number of successive samples with the same duration, and this duration
	for i := range t.samples {
		duration := t.samples[i].duration
		if n := len(runs); n > 0 && runs[n-1] == duration {
			runs[n-2]++ // one more sample in the last pair
		} else {
			runs = append(runs, 1, duration)
		}
	}
	return tableBox("stts", noFlags, len(runs)/2, runs)
}

// keyFrames lists the numbers of the key frames, from 1. It returns nil for audio, where players can start with any packet.
func (t *track) keyFrames() []byte {
	if t.isAudio() || len(t.samples) == 0 {
		return nil
	}
	var numbers []uint32
	for i := range t.samples {
		if t.samples[i].isKey {
			numbers = append(numbers, uint32(i+1))
		}
	}
	return tableBox("stss", noFlags, len(numbers), numbers)
}

// samplesOfChunks lists each chunk's number (from 1), sample count and description. It omits a chunk like the previous one.
func (t *track) samplesOfChunks() []byte {
	var list []uint32
	for i, c := range t.chunks {
		if i == 0 || c.samples != t.chunks[i-1].samples || c.description != t.chunks[i-1].description {
			list = append(list, uint32(i+1), c.samples, c.description)
		}
	}
	return tableBox("stsc", noFlags, len(list)/3, list)
}

func (t *track) sampleSizes() []byte {
	list := []uint32{uint32(len(t.samples))} // stsz holds a size common to all samples, the count, and each size
	for i := range t.samples {
		list = append(list, uint32(len(t.samples[i].parameterSets))+t.samples[i].size) // a sample includes its parameter sets
	}
	return tableBox("stsz", noFlags, 0 /* no common size */, list)
}

func (t *track) chunkOffsets(dataOffset int64) []byte {
	list := make([]uint32, len(t.chunks))
	for i, c := range t.chunks {
		list[i] = uint32(dataOffset + c.position)
	}
	return tableBox("stco", noFlags, len(list), list)
}

const maxAACConfig = 64 // bytes of an AudioSpecificConfig, which usually has 2 to 5

// audioDescription encodes the sample description of audio. aac is the AAC decoder configuration, or empty for Opus.
func audioDescription(channels int, aac []byte) []byte {
	kind, config := mp4.BoxTypeOpus(), box(&mp4.DOps{OutputChannelCount: uint8(channels), InputSampleRate: AudioRate})
	if len(aac) > 0 {
		kind, config = mp4.BoxTypeMp4a(), elementaryStream(aac)
	}
	return box(&mp4.AudioSampleEntry{
		Type: kind, DataReferenceIndex: 1,
		ChannelCount: uint16(channels), SampleSize: 16, SampleRate: AudioRate << 16, // a fixed-point number
	}, config)
}

// elementaryStream encodes an esds box (ISO 14496-1, 7.2.6). The library would not be shorter, because it does not
// compute the sizes of descriptors.
func elementaryStream(aac []byte) []byte {
	// Each descriptor starts with its tag and the size of its content. Sizes are in bytes.
	const (
		aacObject, audioStream = 0x40, 0x15 // codes for the codec and for the type of stream
		header                 = 2          // tag and size of a descriptor
		streamFields           = 3          // id and flags
		decoderFields          = 13         // aacObject, audioStream, buffer size and bit rates
		slConfigSize           = 1          // content of the last descriptor, which configures the "sync layer"
	)
	aacSize := byte(len(aac))
	decoderSize := decoderFields + header + aacSize
	streamSize := streamFields + header + decoderSize + header + slConfigSize
	return rawBox("esds",
		[]byte{0, 0, 0, 0},                          // version and flags
		[]byte{mp4.ESDescrTag, streamSize, 0, 0, 0}, // the zeros are the streamFields
		[]byte{mp4.DecoderConfigDescrTag, decoderSize, aacObject, audioStream},
		make([]byte, decoderFields-2), // the decoderFields after these two codes: buffer size and bit rates, both unknown
		[]byte{mp4.DecSpecificInfoTag, aacSize}, aac,
		[]byte{mp4.SLConfigDescrTag, slConfigSize, 2}, // MP4 files must have the value 2
	)
}
