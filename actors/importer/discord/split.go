package discord

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/rookery-chat/rookery/actors/importer/archive"
)

const (
	maxField  = 1 << 20   // bytes of each field of a document, except the messages
	pieceSize = 128 << 10 // bytes that are read at once
)

// Why a message or field cannot be read.
var (
	errTruncated = errors.New("the file ends in the middle of it")
	errDamaged   = errors.New("it is not valid JSON")

	errUnreadable = errors.New("the file cannot be read to its end")
)

// splitter divides a JSON document into its fields and messages, without decoding them.
//
// After damage it finds the next message by its indentation: the exporter writes each message on lines of its own, and
// a JSON string cannot contain a line break. In a file without indentation, everything after the damage is lost.
type splitter struct {
	in        *bufio.Reader
	err       error  // the error that ended reading, such as io.EOF
	rest      []byte // the unconsumed bytes of the current line; a long line is read in several pieces
	lineStart bool   // rest is the beginning of a line
	lineEnded bool   // the piece that was read last ends with a line break, so the next piece begins a line

	value         []byte // what readValue returns: the next call overwrites it
	messagePrefix []byte // how the first line of each message begins, such as "    {"; nil: unknown
}

func newSplitter(in io.Reader) *splitter {
	// People open exports in editors that store them as UTF-16, or with a byte order mark.
	decoded := transform.NewReader(in, unicode.BOMOverride(transform.Nop))
	return &splitter{in: bufio.NewReaderSize(decoded, pieceSize), lineEnded: true}
}

// fill reads the next piece into s.rest if that is empty. A piece is a line, or a part of a long line. fill returns false
// at the end of the file.
func (s *splitter) fill() bool {
	for len(s.rest) == 0 && s.err == nil {
		s.lineStart = s.lineEnded
		s.rest, s.err = s.in.ReadSlice('\n')
		if errors.Is(s.err, bufio.ErrBufferFull) {
			s.err = nil // a long line comes in several pieces
		}
		s.lineEnded = bytes.HasSuffix(s.rest, []byte("\n"))
	}
	return len(s.rest) > 0
}

// skip consumes the first n bytes of s.rest.
func (s *splitter) skip(n int) {
	s.rest = s.rest[n:]
	if n > 0 {
		s.lineStart = false
	}
}

// peek skips all leading characters that are in cutset. It returns the next character without consuming it, or 0 at the
// end of the file.
func (s *splitter) peek(cutset string) byte {
	for s.fill() {
		s.skip(len(s.rest) - len(bytes.TrimLeft(s.rest, cutset)))
		if len(s.rest) > 0 {
			return s.rest[0]
		}
	}
	return 0
}

const (
	blanks     = " \t\r\n"
	separators = blanks + ","
	maxFields  = 1000 // of a document
)

// document reads the JSON document.
//
//   - It calls onField for each top-level field, and stops when onField returns false. value is nil for the array
//     "messages", and for a field that is too large.
//   - It calls onMessage for each element of the array "messages". problem is set if the element cannot be read.
//
// The callbacks must not keep the byte slices, because their memory is reused.
func (s *splitter) document(onField func(name string, value []byte) (keepReading bool),
	onMessage func(raw []byte, problem error) error) error {
	if s.peek(blanks) != '{' {
		return errDamaged
	}
	s.skip(1)
	for range maxFields {
		switch s.peek(separators) {
		case '}':
			return nil
		case 0:
			return s.endError()
		case '"': // the name of the next field
		default:
			return errDamaged
		}
		raw, err := s.readValue(maxField)
		var name string
		if err != nil || json.Unmarshal(raw, &name) != nil {
			return errDamaged
		}
		firstOfValue := s.peek(blanks + ":") // skips the colon after the name
		if firstOfValue == '[' && name == "messages" {
			if !onField(name, nil) {
				return nil
			}
			s.skip(1)
			if err := s.messages(onMessage); err != nil {
				return err
			}
			s.messagePrefix = nil // from here on, no line begins a message
			continue
		}
		value, err := s.readValue(maxField)
		switch {
		case errors.Is(err, archive.ErrTooLong):
			value = nil
		case err != nil:
			return err
		}
		if !onField(name, value) {
			return nil
		}
	}
	return errDamaged // too many fields
}

// messages reads the elements of the array of messages, and its end.
func (s *splitter) messages(onMessage func(raw []byte, problem error) error) error {
	for s.fill() {
		start := len(s.rest) - len(bytes.TrimLeft(s.rest, separators)) // index of the first byte that is not a separator
		if start == len(s.rest) {
			s.skip(start)
			continue
		}
		switch first := s.rest[start]; {
		case first == ']' && s.endsMessages(start):
			s.skip(start + 1)
			return nil
		case first == '{':
			isIndented := s.lineStart && start > 0
			if s.messagePrefix == nil && isIndented { // the first indented message shows how all of them begin
				s.messagePrefix = bytes.Clone(s.rest[:start+1])
			}
			s.skip(start)
			raw, err := s.readValue(archive.MaxValue)
			if err := onMessage(raw, err); err != nil {
				return err
			}
		default: // an element of another type, or what is left of a damaged message
			s.skip(start)
			if err := s.skipValue(); err != nil {
				return err
			}
			if err := onMessage(nil, errDamaged); err != nil {
				return err
			}
			s.skipToNextMessage()
		}
	}
	return s.endError()
}

// skipValue skips the next value, or one byte if no value can begin with it. It fails only if the file ends in the value.
// s.rest must not be empty.
func (s *splitter) skipValue() error {
	if first := s.rest[0]; first == '}' || first == ']' || first == ':' {
		s.skip(1)
		return nil
	}
	if _, err := s.readValue(maxField); errors.Is(err, errTruncated) {
		return err
	}
	return nil
}

// endsMessages reports whether the closing bracket at s.rest[index] ends the array of messages. If not, it is what is
// left of a damaged message.
func (s *splitter) endsMessages(index int) bool {
	if s.messagePrefix == nil {
		return true
	}
	if s.lineStart { // brackets inside of a message are indented further than the message
		messageIndent := len(s.messagePrefix) - len("{")
		return index <= messageIndent
	}
	// The bracket is on the same line as the previous message. In a reformatted file, the array may end like this:
	//
	//	{"id": "9"}],    another field follows on the next line
	//	{"id": "9"}]}    the document ends too
	previousMessage, afterBracket := s.value, s.rest[index+1:]
	nothingElseFollows := len(bytes.Trim(afterBracket, blanks+",}")) == 0
	return nothingElseFollows && json.Valid(previousMessage)
}

// skipToNextMessage skips damaged lines, up to the next message or the end of the array. It does nothing if the
// indentation of messages is unknown.
func (s *splitter) skipToNextMessage() {
	for s.messagePrefix != nil && s.fill() {
		if s.lineStart {
			indent := s.messagePrefix[:len(s.messagePrefix)-len("{")]
			beginsMessage := bytes.HasPrefix(s.rest, s.messagePrefix)
			endsArray := !bytes.HasPrefix(s.rest, indent) // the line is indented less than a message
			if beginsMessage || endsArray {
				return
			}
		}
		s.skip(len(s.rest))
	}
}

// readValue reads the next JSON value, of at most limit bytes. With an error, it returns only the beginning of the
// value.
func (s *splitter) readValue(limit int) ([]byte, error) {
	s.value = s.value[:0]
	var state valueState
	tooLarge := false
	for s.fill() {
		if s.lineStart && s.messagePrefix != nil && bytes.HasPrefix(s.rest, s.messagePrefix) {
			return s.value, errDamaged // the next message begins inside of this one
		}
		n, ended := state.scan(s.rest)
		tooLarge = tooLarge || len(s.value)+n > limit
		if !tooLarge { // a value that is too large is still read to its end, but the rest is not kept
			s.value = append(s.value, s.rest[:n]...)
		}
		s.skip(n)
		switch {
		case ended && tooLarge:
			return s.value, archive.ErrTooLong
		case ended:
			return s.value, nil
		}
	}
	return s.value, s.endError()
}

// endError returns why there is no more to read.
func (s *splitter) endError() error {
	if s.err != nil && !errors.Is(s.err, io.EOF) {
		return errUnreadable
	}
	return errTruncated
}

// valueState is how far a value was read.
type valueState struct {
	depth     int // of brackets
	inString  bool
	escaped   bool // in a string, after the backslash that escapes the next byte
	inLiteral bool // in a number, true, false or null
}

// scan returns how many bytes of a piece belong to the value, and whether it ends there.
func (v *valueState) scan(piece []byte) (n int, ended bool) {
	for i, c := range piece {
		if v.inString {
			switch {
			case v.escaped:
				v.escaped = false
			case c == '\\':
				v.escaped = true
			case c == '"', c == '\n': // JSON strings have no line breaks, so a line break ends a damaged string
				v.inString = false
				if v.depth == 0 {
					return i + 1, true
				}
			}
			continue
		}
		switch c {
		case '"':
			v.inString = true
		case '{', '[':
			v.depth++
		case '}', ']':
			if v.depth == 0 { // the bracket closes the enclosing object or array, and is not part of the value
				return i, true
			}
			if v.depth--; v.depth == 0 {
				return i + 1, true
			}
		case ' ', '\t', '\r', '\n', ',':
			if v.depth == 0 && v.inLiteral {
				return i, true
			}
		default:
			v.inLiteral = true
		}
	}
	return len(piece), false
}
