package video

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
)

// A text track that takes a file beyond these limits is emptied unread.
const (
	maxTextBytes  = 8 << 20
	maxTextChunks = 1 << 17
)

var (
	// textHandlers are the kinds of tracks for subtitles and chapters, in which drones and dash cams also log positions.
	textHandlers = []string{"text", "sbtl", "subt"}
	// textBoxes are the styles that can follow a text (3GPP TS 26.245 and QuickTime), and the cues of WebVTT.
	textBoxes = []string{"styl", "encd", "hlit", "hclr", "krok", "dlay", "href", "tbox", "blnk", "twrp", "frcd", "ftab", "vttc", "vtte"}

	positionPattern = regexp.MustCompile(`(?i:\b(gps|lat|latitude|lon|longitude))"?\s*[(:=][\s"NSEW:+-]*\d` + // GPS (20.5, 10.1)
		`|G[A-Z](RMC|GGA|GLL|GNS),` + // NMEA
		`|\d[.,]\d{4,}\D{1,16}\d+[.,]\d{4}` + // 10.1234, 20.5678
		`|[NS+-]\d+\.\d+[ ,]*[EW+-]\d+\.\d` + // N10.12 E20.56
		`|\d\.\d+[° ]*[NS][ ,]+\d+\.\d+[° ]*[EW]` + // 10.12 N, 20.56 E
		`|\d°\s*[\d.]+['′]`) // 10° 7'
)

// textTrack stays or is emptied as a whole, because not every line of a log can be recognized.
type textTrack struct{ mayHavePosition bool }

type textChunk struct {
	span
	*textTrack
}

func (m *movie) addText(chunk textChunk) {
	switch {
	case chunk.from < 0 || chunk.to > m.size || chunk.size() == 0: // the file may be truncated
	case len(m.texts) == maxTextChunks || m.textBytes+chunk.size() > maxTextBytes:
		chunk.mayHavePosition = true
	default:
		m.textBytes += chunk.size()
		m.texts = append(m.texts, chunk)
	}
}

// keepHarmlessTexts only moves forward in the file, so it reads no byte twice.
func (m *movie) keepHarmlessTexts() {
	slices.SortFunc(m.texts, func(a, b textChunk) int { return cmp.Compare(a.from, b.from) })
	var readUntil int64
	for _, chunk := range m.texts {
		chunk.mayHavePosition = chunk.mayHavePosition || chunk.from < readUntil || !isHarmlessChunk(m.read(chunk.span))
		readUntil = max(readUntil, chunk.to)
	}
	for _, chunk := range m.texts {
		if !chunk.mayHavePosition {
			m.samples = append(m.samples, chunk.span)
		}
	}
}

// isHarmlessChunk checks consecutive samples. Each has a length of two bytes, a text and optional boxes.
func isHarmlessChunk(chunk []byte) bool {
	for len(chunk) > 0 {
		textEnd, boxEnd, size := 2+number(chunk, 0, 2), number(chunk, 0, 4), int64(len(chunk))
		switch {
		case boxEnd >= boxHeader && boxEnd <= size && slices.Contains(textBoxes, text(chunk, 4, 4)):
			if positionPattern.Match(chunk[:boxEnd]) {
				return false
			}
			chunk = chunk[boxEnd:]
		case textEnd > size || chunk[0] >= ' ': // a text without a length, such as TTML
			return isHarmlessText(chunk)
		case isHarmlessText(chunk[2:textEnd]):
			chunk = chunk[textEnd:]
		default:
			return false
		}
	}
	return true
}

func isHarmlessText(b []byte) bool {
	if mark := text(b, 0, 2); mark == "\xfe\xff" || mark == "\xff\xfe" {
		b, _ = unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder().Bytes(b) // invalid input becomes RuneError
	}
	isBinary := func(r rune) bool { return r == utf8.RuneError || r < ' ' && r != '\t' && r != '\n' && r != '\r' }
	return !bytes.ContainsFunc(bytes.TrimRight(b, "\x00"), isBinary) && !positionPattern.Match(b)
}
