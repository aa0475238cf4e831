package raw

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
)

const (
	chunkSize        = 256 << 10
	longestSignature = 64 // bytes, rounded up
	maxMatches       = 1 << 16

	exifSignature = "Exif\x00\x00"
)

// signatures precede what is embedded in a file. scan gets the offset after the signature, and checks the rest of its fixed bits.
var signatures = []struct {
	text string
	scan func(s *scanner, offset int64)
}{
	{exifSignature, (*scanner).scanEXIF},
	{"CMT1", func(s *scanner, at int64) { s.scanTIFF(at, s.size, false) }}, // CR3: the box of the main directory
	{"CMT4", func(s *scanner, at int64) { s.scanTIFF(at, s.size, true) }},  // CR3: the box of the GPS directory
	// These are followed by a length: MRW's block, and Photoshop's two resources with a copy of the EXIF data.
	{"\x00TTW", (*scanner).scanAfterLength},
	{"8BIM\x04\x22\x00\x00", (*scanner).scanAfterLength},
	{"8BIM\x04\x23\x00\x00", (*scanner).scanAfterLength},
	{"http://www.w3.org/1999/02/22-rdf-syntax-ns#", (*scanner).scanXMP},
}

type match struct {
	end  int64
	scan func(*scanner, int64)
}

// findSignatures reads the whole file, and returns the matches in order.
func (s *scanner) findSignatures() (matches []match) {
	buffer := make([]byte, min(s.size, longestSignature+chunkSize))
	var chunk []byte
	for offset := int64(0); offset < s.size; offset += chunkSize {
		kept := copy(buffer, chunk[max(0, len(chunk)-longestSignature):]) // a signature may begin in the previous chunk
		chunk = buffer[:kept+int(min(chunkSize, s.size-offset))]
		if !s.fill(chunk[kept:], offset) {
			return nil
		}
		for _, signature := range signatures {
			text := []byte(signature.text)
			for rest := chunk[max(0, kept-len(text)+1):]; ; {
				var isFound bool
				if _, rest, isFound = bytes.Cut(rest, text); !isFound {
					break
				}
				if len(matches) == maxMatches {
					s.hasGaps = true
					break
				}
				matches = append(matches, match{offset + int64(len(chunk)-kept-len(rest)), signature.scan})
			}
		}
	}
	slices.SortFunc(matches, func(a, b match) int { return cmp.Compare(a.end, b.end) })
	return matches
}

func (s *scanner) scanAfterLength(offset int64) { s.scanTIFF(offset+4, s.size, false) }

// scanEXIF stays within the segment of a JPEG, so that a wrong offset can't blank pixels.
func (s *scanner) scanEXIF(offset int64) {
	end := s.size
	if marker := offset - int64(len(exifSignature)) - 4; marker >= 0 {
		if header := s.read(marker, 4); hasPrefix(header, "\xff\xe1") {
			end = min(end, marker+2+int64(binary.BigEndian.Uint16(header[2:])))
		}
	}
	s.scanTIFF(offset, end, false)
}
