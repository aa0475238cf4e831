package fmp4

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/abema/go-mp4"
)

// Sample is a frame or an audio packet.
type Sample struct {
	Data     []byte
	Duration uint32 // in the units of the track: 1/90000 s for video, 1/48000 s for audio
	IsKey    bool   // a decoder can start with it
}

// TrackRun is the part of a track that a segment contains. Its samples follow each other without gaps.
type TrackRun struct {
	Start   uint64 // since the recording began, in the units of the track
	Samples []Sample
}

// WriteSegment writes a media segment and returns its size in bytes. sequence is the segment's number. The boxes are:
//   - styp names the standards that the file follows.
//   - moof is the index. Inside it, mfhd has the segment's number, and one traf per track lists the samples.
//   - mdat contains the data of the samples: first video, then audio.
func WriteSegment(w io.Writer, sequence uint32, video, audio TrackRun) (size int64, err error) {
	videoSize, audioSize := video.size(), audio.size()
	encodeIndex := func(dataOffset int) []byte {
		videoTraf := video.encodeTraf(videoTrack, dataOffset)
		audioTraf := audio.encodeTraf(audioTrack, dataOffset+videoSize)
		return box(&mp4.Moof{}, box(&mp4.Mfhd{SequenceNumber: sequence}), videoTraf, audioTraf) // box(fields, inner boxes...)
	}
	indexSize := len(encodeIndex(0))                               // a trial run: the real offset of the data depends on this size
	index := encodeIndex(indexSize + 8)                            // the data follows the index and the 8-byte header of mdat
	styp := rawBox("styp", []byte("msdh\x00\x00\x00\x00msdhmsix")) // main standard, its version (0), compatible standards
	header := slices.Concat(styp, index, boxHeader("mdat", videoSize+audioSize))
	out := bufio.NewWriter(w) // Flush returns the first error of Write
	_, _ = out.Write(header)
	for _, s := range slices.Concat(video.Samples, audio.Samples) {
		_, _ = out.Write(s.Data)
	}
	return int64(len(header) + videoSize + audioSize), out.Flush()
}

func (r *TrackRun) size() (sum int) {
	for _, s := range r.Samples {
		sum += len(s.Data)
	}
	return sum
}

// Flags of samples and boxes.
const (
	noFlags           = 0
	flagKey           = 0x02000000 // the sample depends on no other sample
	flagDelta         = 0x01010000 // the sample depends on others, and is not a key frame
	flagNotKey        = 0x00010000 // the bit in flagDelta that means "not a key frame"; parse tests only this bit
	flagOffsetsInMoof = 0x020000   // data offsets count from the start of moof
	flagsOfRun        = 0x000701   // a trun box has a data offset, and the duration, size and flags of each sample
)

// encodeTraf encodes a traf (track fragment) box, or returns nil without samples. dataOffset counts from the start of moof.
func (r *TrackRun) encodeTraf(track uint32, dataOffset int) []byte {
	if len(r.Samples) == 0 {
		return nil
	}
	numbers := []uint32{uint32(dataOffset)} // the trun (track run) box has the data offset, then three numbers per sample
	for _, s := range r.Samples {
		flags := uint32(flagDelta)
		if s.IsKey {
			flags = flagKey
		}
		numbers = append(numbers, s.Duration, uint32(len(s.Data)), flags)
	}
	return box(&mp4.Traf{},
		box(&mp4.Tfhd{FullBox: withFlags(flagOffsetsInMoof), TrackID: track}), // which track
		box(&mp4.Tfdt{Version: 1, BaseMediaDecodeTimeV1: r.Start}),            // its start time; version 1 has 64 bits
		tableBox("trun", flagsOfRun, len(r.Samples), numbers),                 // its samples
	)
}

const maxIndexSize = 4 << 20 // bytes of the index (moof box) of a segment

// SegmentIndex lists the samples of a segment without their data.
type SegmentIndex struct {
	File         *os.File // the segment, open
	Size         int64    // of the file, in bytes
	Sequence     uint32
	Video, Audio TrackIndex
}

// TrackIndex lists the samples of a track in a segment.
type TrackIndex struct {
	Start   uint64 // as in TrackRun
	Offset  int64  // of the first sample in the file; the others follow
	Samples []SampleInfo
}

// SampleInfo is a Sample without its data.
type SampleInfo struct {
	Size, Duration uint32
	IsKey          bool
}

// Duration returns how long the samples last, in the units of the track.
func (index *TrackIndex) Duration() (sum uint64) {
	for _, s := range index.Samples {
		sum += uint64(s.Duration)
	}
	return sum
}

// ReadSegmentIndex reads the index of a file that WriteSegment has written. The caller must close SegmentIndex.File.
func ReadSegmentIndex(path string) (index *SegmentIndex, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("open a segment: %w", err)
	}
	defer func() {
		if err != nil {
			_ = file.Close()
		}
	}()
	index = &SegmentIndex{File: file}
	if index.Size, err = file.Seek(0, io.SeekEnd); err != nil {
		return nil, fmt.Errorf("read a segment: %w", err)
	}
	found, err := mp4.ExtractBox(file, nil /* not inside a box */, mp4.BoxPath{mp4.BoxTypeMoof()})
	if err != nil || len(found) != 1 || found[0].Size > maxIndexSize {
		return nil, ErrFormat
	}
	moof := make([]byte, found[0].Size)
	if _, err := file.ReadAt(moof, int64(found[0].Offset)); err != nil {
		return nil, fmt.Errorf("read a segment: %w", err)
	}
	return index, index.parse(moof, int64(found[0].Offset))
}

// parse reads a moof box, which starts at moofOffset in the file. Its boxes contain only 32-bit numbers, which parse
// decodes itself: package mp4 would need a hundred times as long for all samples.
func (index *SegmentIndex) parse(moof []byte, moofOffset int64) error {
	boxes, err := mp4.ExtractBoxes(bytes.NewReader(moof), nil /* not inside a box */, []mp4.BoxPath{
		{mp4.BoxTypeMoof(), mp4.BoxTypeMfhd()},
		{mp4.BoxTypeMoof(), mp4.BoxTypeTraf(), mp4.BoxTypeTfhd()},
		{mp4.BoxTypeMoof(), mp4.BoxTypeTraf(), mp4.BoxTypeTfdt()},
		{mp4.BoxTypeMoof(), mp4.BoxTypeTraf(), mp4.BoxTypeTrun()},
	})
	if err != nil {
		return fmt.Errorf("%w: %w", ErrFormat, err)
	}
	track := &index.Video // the track that the next boxes describe; video comes first, and a tfhd box switches to audio
	for _, info := range boxes {
		if info.Size < info.HeaderSize {
			return ErrFormat
		}
		content := moof[info.Offset+info.HeaderSize : info.Offset+info.Size]
		numbers := make([]uint32, len(content)/4)
		if _, err := binary.Decode(content, binary.BigEndian, numbers); err != nil {
			return fmt.Errorf("%w: %w", ErrFormat, err)
		}
		switch n := len(numbers); {
		case info.Type == mp4.BoxTypeMfhd() && n == 2: // flags, segment number
			index.Sequence = numbers[1]
		case info.Type == mp4.BoxTypeTfhd() && n == 2: // flags, track
			if numbers[1] == audioTrack {
				track = &index.Audio
			}
		case info.Type == mp4.BoxTypeTfdt() && n == 3: // flags, upper and lower half of the start time
			track.Start = uint64(numbers[1])<<32 | uint64(numbers[2])
		case info.Type == mp4.BoxTypeTrun() && n > 3 && n%3 == 0: // flags, sample count, data offset; then 3 numbers per sample
			track.Offset = moofOffset + int64(numbers[2])
			end := track.Offset
			for s := range slices.Chunk(numbers[3:], 3) {
				duration, size, flags := s[0], s[1], s[2]
				track.Samples = append(track.Samples, SampleInfo{Duration: duration, Size: size, IsKey: flags&flagNotKey == 0})
				end += int64(size)
			}
			if end > index.Size {
				return fmt.Errorf("%w: samples are missing", ErrFormat)
			}
		default:
			return fmt.Errorf("%w: its index has unexpected boxes", ErrFormat)
		}
	}
	return nil
}
