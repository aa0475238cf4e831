package httpapi

import (
	"bytes"
	"io"
	"strings"
	"unicode/utf8"
)

// maxTextSample is how many bytes at the start of a text file decide its charset.
const maxTextSample = 64 << 10

func (f *storedFile) isText() bool { return strings.HasPrefix(f.mimeType, "text/") }

// declareCharset adds the charset to the type of a text file, or else makes the file a download. It doesn't guess among
// older charsets such as Shift_JIS, because a wrong guess garbles the text. content must be at its start.
func (f *storedFile) declareCharset(content io.Reader) error {
	if !f.isText() {
		return nil
	}
	sample := make([]byte, min(f.size, maxTextSample))
	if _, err := io.ReadFull(content, sample); err != nil {
		return err
	}
	if charset := charsetOf(sample, f.size > maxTextSample); charset != "" {
		f.mimeType += "; charset=" + charset
	} else {
		f.disposition = strings.Replace(f.disposition, "inline", "attachment", 1)
	}
	return nil
}

// charsetOf returns the Unicode charset of a text that begins with sample, or "" if it has another.
func charsetOf(sample []byte, hasMore bool) string {
	switch {
	case bytes.HasPrefix(sample, []byte("\xff\xfe\x00\x00")): // UTF-32, which browsers take for UTF-16
		return ""
	case bytes.HasPrefix(sample, []byte("\xff\xfe")), bytes.HasPrefix(sample, []byte("\xfe\xff")):
		return "utf-16"
	case bytes.Contains(sample, []byte{0}), bytes.Contains(sample, []byte("\x1b$")): // UTF-16 and ISO-2022 can be valid UTF-8
		return ""
	}
	for n := 1; hasMore && n < utf8.UTFMax && !utf8.Valid(sample); n++ { // the last character may be cut off
		sample = sample[:len(sample)-1]
	}
	if !utf8.Valid(sample) {
		return ""
	}
	return "utf-8"
}
