package archive

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// MaxValue is the size of the largest value that Elements and Lines return, in bytes. It is high, because one line of
// a Mattermost export contains a whole thread.
const MaxValue = 64 << 20

// ErrTooLong is the error for a value that is larger than MaxValue. The next one can be read.
var ErrTooLong = fmt.Errorf("it is larger than %d MB", MaxValue>>20)

// ErrNoList is the error for a text that is not a list in JSON.
var ErrNoList = errors.New("it is not a list in JSON")

// newTextReader reads UTF-8, or what a byte order mark declares: people save exports again with editors.
func newTextReader(r io.Reader) *bufio.Reader {
	return bufio.NewReaderSize(transform.NewReader(r, unicode.BOMOverride(transform.Nop)), 1<<16)
}

// Elements reads the elements of a JSON array one at a time. It only finds where each element ends, and leaves
// validation to the caller. So an invalid element does not affect the others.
type Elements struct {
	r      *bufio.Reader
	limit  int    // MaxValue, or less in tests
	value  []byte // the last element
	count  int
	inList bool // the opening bracket of the list was read
}

// NewElements returns a reader of a list.
func NewElements(r io.Reader) *Elements {
	return &Elements{r: newTextReader(r), limit: MaxValue}
}

// Count returns how many elements were read: the number of the last one, beginning with 1.
func (e *Elements) Count() int { return e.count }

// Next returns the next element, which is valid until the next call. At the end of the list the error is io.EOF. The
// caller can continue after ErrTooLong, but not after any other error.
func (e *Elements) Next() ([]byte, error) {
	if !e.inList {
		c, err := e.skip(blanks)
		switch {
		case err != nil && !errors.Is(err, io.EOF):
			return nil, err
		case c != '[':
			return nil, ErrNoList
		}
		e.inList = true
	}
	c, err := e.skip(blanks + ",")
	if err != nil {
		return nil, unexpectedEOF(err)
	}
	if c == ']' {
		return nil, io.EOF
	}
	e.count++
	return e.read(c)
}

const blanks = " \t\r\n"

// skip consumes bytes up to and including the first one that is not in cutset, and returns that byte.
func (e *Elements) skip(cutset string) (byte, error) {
	for {
		c, err := e.r.ReadByte()
		if err != nil || strings.IndexByte(cutset, c) < 0 {
			return c, err
		}
	}
}

// read returns the value whose first byte is c, which skip has read already.
func (e *Elements) read(c byte) ([]byte, error) {
	e.value = e.value[:0]
	depth, inString, escaped, tooLong := 0, false, false, false
	for {
		if len(e.value) < e.limit {
			e.value = append(e.value, c)
		} else {
			tooLong = true
		}
		switch {
		case escaped:
			escaped = false
		case inString:
			inString = c != '"' // a quote ends the string
			escaped = c == '\\' // a backslash escapes the next byte
		case c == '"':
			inString = true
		case c == '{' || c == '[':
			depth++
		case c == '}' || c == ']':
			depth--
		}
		if !inString && depth <= 0 {
			ended, err := e.endsAfter(c)
			if err != nil {
				return nil, err
			}
			if ended {
				break
			}
		}
		var err error
		if c, err = e.r.ReadByte(); err != nil {
			return nil, unexpectedEOF(err)
		}
	}
	if tooLong {
		return nil, ErrTooLong
	}
	return e.value, nil
}

// endsAfter reports whether the element ends with c, the byte that was read last. No string or bracket may be open.
// An object ends with its closing brace, even if no comma follows. Any other element ends before a "," or "]".
func (e *Elements) endsAfter(c byte) (bool, error) {
	if c == '}' {
		return true, nil
	}
	next, err := e.r.Peek(1)
	if err != nil {
		return false, unexpectedEOF(err)
	}
	return next[0] == ',' || next[0] == ']', nil
}

// unexpectedEOF turns io.EOF into io.ErrUnexpectedEOF, because callers would take io.EOF for the regular end of the
// list.
func unexpectedEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

// Lines reads the lines of a text one after the other.
type Lines struct {
	r      *bufio.Reader
	limit  int    // MaxValue, or less in tests
	value  []byte // the last line
	count  int
	offset int64
}

// NewLines returns a reader of lines.
func NewLines(r io.Reader) *Lines { return &Lines{r: newTextReader(r), limit: MaxValue} }

// Count returns how many lines were read: the number of the last one, beginning with 1.
func (l *Lines) Count() int { return l.count }

// Offset returns how many bytes were read.
func (l *Lines) Offset() int64 { return l.offset }

// Next returns the next line, including its line break. The line is valid until the next call. At the end of the text
// the error is io.EOF. The caller can continue after ErrTooLong, but not after any other error.
func (l *Lines) Next() ([]byte, error) {
	l.value = l.value[:0]
	tooLong := false
	for {
		part, err := l.r.ReadSlice('\n')
		l.offset += int64(len(part))
		if room := l.limit - len(l.value); len(part) > room {
			part, tooLong = part[:room], true
		}
		l.value = append(l.value, part...)
		isUnterminatedLastLine := errors.Is(err, io.EOF) && len(l.value) > 0
		switch {
		case errors.Is(err, bufio.ErrBufferFull):
			continue
		case err != nil && !isUnterminatedLastLine:
			return nil, err
		}
		l.count++
		if tooLong {
			return nil, ErrTooLong
		}
		return l.value, nil
	}
}
