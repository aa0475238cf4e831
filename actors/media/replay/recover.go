package replay

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
)

const (
	indexName    = "index.json" // lists the segments, for Recover
	maxIndexSize = 4 << 20      // bytes
	maxInitSize  = 64 << 10     // bytes
)

// Recover opens the directory of a recording whose process has ended. It ignores files that are incomplete or damaged.
func Recover(dir string) (*Buffer, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("recover a recording: %w", err)
	}
	buffer := newBuffer(dir, DefaultWindow) // the window is the length of video that a Buffer keeps
	var segmentNumbers []uint32
	for _, e := range entries {
		match := segmentFilePattern.FindStringSubmatch(e.Name())
		if match == nil || !e.Type().IsRegular() {
			continue
		}
		initNumber, segmentNumber := match[1], match[2] // init-1.mp4 gives "1", ""; segment_00007.m4s gives "", "00007"
		number, err := strconv.ParseUint(cmp.Or(initNumber, segmentNumber), 10, 32)
		if err != nil {
			continue
		}
		if segmentNumber != "" {
			segmentNumbers = append(segmentNumbers, uint32(number))
			continue
		}
		buffer.inits[uint32(number)], _ = readInit(filepath.Join(dir, e.Name())) // nil if it is damaged
	}
	slices.Sort(segmentNumbers)
	indexed := readIndex(filepath.Join(dir, indexName))
	for _, number := range segmentNumbers {
		if segment, ok := buffer.recoverSegment(number, indexed[number]); ok {
			buffer.segments = append(buffer.segments, segment)
			buffer.size += segment.Size
		}
	}
	return buffer, nil
}

// recoverSegment describes a segment from its file and its entry in index.json, if any. ok is false if it is unusable.
func (b *Buffer) recoverSegment(number uint32, entry Segment) (s Segment, ok bool) {
	s = Segment{Number: number, Discontinuous: entry.Discontinuous, Began: entry.Began}
	content, err := fmp4.ReadSegmentIndex(filepath.Join(b.dir, s.Name())) // lists the frames (samples) in the file
	if err != nil {
		return s, false
	}
	_ = content.File.Close()                                           // ReadSegmentIndex leaves the file open
	if content.Sequence != number || len(content.Video.Samples) == 0 { // the file contains another segment, or no video
		return s, false
	}
	for init := range b.inits { // with init-1, init-5 and init-9, segment 7 uses init-5
		if init <= number {
			s.Init = max(s.Init, init)
		}
	}
	s.Start, s.Duration = int64(content.Video.Start), int64(content.Video.Duration())
	s.StartsWithKeyFrame, s.Size = content.Video.Samples[0].IsKey, content.Size
	return s, b.inits[s.Init] != nil // false if its initialisation segment is missing or damaged
}

func readInit(path string) (*fmp4.Init, error) {
	data, err := readSmallFile(path, maxInitSize)
	if err != nil {
		return nil, err
	}
	init, err := fmp4.ParseInit(data)
	if err != nil {
		return nil, err
	}
	return &init, nil
}

// readIndex returns the entries of index.json by number. Without the file, the result is empty.
func readIndex(path string) map[uint32]Segment {
	var list []Segment
	if text, err := readSmallFile(path, maxIndexSize); err == nil {
		_ = json.Unmarshal(text, &list) // a damaged file counts as missing
	}
	byNumber := map[uint32]Segment{}
	for _, s := range list {
		byNumber[s.Number] = s
	}
	return byNumber
}

func readSmallFile(path string, limit int64) ([]byte, error) {
	stat, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if stat.Size() > limit {
		return nil, fmp4.ErrFormat
	}
	return os.ReadFile(path)
}
