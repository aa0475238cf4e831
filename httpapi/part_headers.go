package httpapi

import (
	"bufio"
	"bytes"
	"io"
)

// maxHeaderLine is the size in bytes of the longest header line that is cleaned. That is enough for a file name of 255
// characters, however it is encoded.
const maxHeaderLine = 16 << 10

// partHeaderCleaner reads a multipart body and removes control characters from the headers of its parts. File names may
// contain them and browsers send them unchanged, but mime/multipart refuses such a part.
//
// The content of the parts stays unchanged. The cleaner recognizes headers only after a delimiter in exactly
// the form that browsers send. For a boundary "b" the body is:
//
//	--b                        first delimiter, at the very beginning
//	Content-Disposition: ...   headers: cleaned
//
//	content                    unchanged, up to the next delimiter "\r\n--b\r\n"
//	--b
type partHeaderCleaner struct {
	r         *bufio.Reader
	delimiter []byte // with the line breaks around it
	started   bool   // the first delimiter was read
	inHeaders bool   // the next bytes are headers of a part, not content

	// Pending output. Read returns the header line first, then the unchanged bytes, then the error.
	headerLine []byte // already read from r
	unchanged  int    // how many bytes to pass on from r as they are
	err        error
}

func newPartHeaderCleaner(r io.Reader, boundary string) *partHeaderCleaner {
	return &partHeaderCleaner{r: bufio.NewReaderSize(r, maxHeaderLine), delimiter: []byte("\r\n--" + boundary + "\r\n")}
}

func (c *partHeaderCleaner) Read(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	for {
		switch {
		case len(c.headerLine) > 0:
			n := copy(p, c.headerLine)
			c.headerLine = c.headerLine[n:]
			return n, nil
		case c.unchanged > 0:
			n, err := c.r.Read(p[:min(len(p), c.unchanged)])
			c.unchanged -= n
			return n, err
		case c.err != nil:
			return 0, c.err
		case !c.started:
			c.prepareFirstDelimiter()
		case c.inHeaders:
			c.prepareHeaderLine()
		default:
			c.prepareContent()
		}
	}
}

// The following methods set the pending output, which Read then returns.

// prepareFirstDelimiter lets the delimiter at the beginning of the body pass unchanged. If the body begins with anything
// else, those bytes are treated as content.
func (c *partHeaderCleaner) prepareFirstDelimiter() {
	c.started = true
	first := c.delimiter[len("\r\n"):]
	if b, _ := c.r.Peek(len(first)); bytes.Equal(b, first) { // if Peek fails, the next read reports the error
		c.unchanged, c.inHeaders = len(first), true
	}
}

// prepareHeaderLine cleans one line. An empty line ends the headers.
func (c *partHeaderCleaner) prepareHeaderLine() {
	line, err := c.r.ReadSlice('\n')
	if err != nil { // the body ends, or the line is too long; in both cases the bytes pass unchanged
		c.headerLine, c.inHeaders = bytes.Clone(line), false
		if err != bufio.ErrBufferFull { //nolint:errorlint // never wrapped
			c.err = err
		}
		return
	}
	text := bytes.TrimSuffix(line[:len(line)-1], []byte("\r"))
	lineBreak := line[len(text):]
	cleaned := make([]byte, 0, len(line))
	const del = 0x7f // the ASCII character DEL
	for _, b := range text {
		isControl := b < ' ' || b == del
		if !isControl || b == '\t' {
			cleaned = append(cleaned, b)
		}
	}
	c.inHeaders = len(cleaned) > 0
	cleaned = append(cleaned, lineBreak...)
	c.headerLine = cleaned
}

// prepareContent lets the buffered content pass unchanged, up to the end of the next delimiter.
func (c *partHeaderCleaner) prepareContent() {
	b, err := c.r.Peek(len(c.delimiter))
	if err != nil { // the rest is too short for another delimiter
		c.unchanged, c.err = len(b), err
		return
	}
	b, _ = c.r.Peek(c.r.Buffered()) // all that is buffered
	if contentSize := bytes.Index(b, c.delimiter); contentSize >= 0 {
		c.unchanged, c.inHeaders = contentSize+len(c.delimiter), true
		return
	}
	heldBack := len(c.delimiter) - 1 // the last bytes might be the beginning of a delimiter
	c.unchanged = len(b) - heldBack
}
