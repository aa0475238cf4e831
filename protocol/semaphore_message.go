package protocol

import (
	"bytes"

	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// shortenMessage leaves out the fields of a message that Semaphore Chat doesn't have.
func shortenMessage(name string, payload []byte) (string, []byte) {
	return name, appendShortened(make([]byte, 0, len(payload)), payload, "", false /* dropsNulls */)
}

// shortenNewMessage also leaves out null fields. A changed message keeps them, because they replace earlier values.
func shortenNewMessage(name string, payload []byte) (string, []byte) {
	return name, appendShortened(make([]byte, 0, len(payload)), payload, "", true /* dropsNulls */)
}

// appendShortened appends a JSON object without the fields that the clients don't read. parent names the field that has the
// object, and is "" for a whole payload.
func appendShortened(b, object []byte, parent string, dropsNulls bool) []byte {
	if !bytes.HasPrefix(object, []byte("{")) {
		return append(b, object...)
	}
	b = append(b, '{')
	for at := rawjson.SkipSpace(object, 1); at < len(object) && object[at] == '"'; {
		keyEnd := rawjson.SkipValue(object, at)
		start := skipSeparator(object, keyEnd)
		end := rawjson.SkipValue(object, start)
		key, value := object[at:keyEnd], object[start:end]
		at = skipSeparator(object, end)
		if isUnread(parent, key) || dropsNulls && string(value) == "null" && string(key) != `"authorId"` { // null: a deleted account
			continue
		}
		b = append(append(appendComma(b), key...), ':')
		switch string(key) {
		case `"message"`, `"reply"`, `"replyTo"`:
			b = appendShortened(b, value, "message", dropsNulls)
		case `"spans"`:
			b = appendShortenedSpans(b, value, dropsNulls)
		default:
			b = append(b, value...)
		}
	}
	return append(b, '}')
}

func appendShortenedSpans(b, spans []byte, dropsNulls bool) []byte {
	b = append(b, '[')
	for at := rawjson.SkipSpace(spans, 1); at < len(spans) && spans[at] == '{'; {
		end := rawjson.SkipValue(spans, at)
		b = appendShortened(appendComma(b), spans[at:end], "span", dropsNulls)
		at = skipSeparator(spans, end)
	}
	return append(b, ']')
}

func isUnread(parent string, key []byte) bool {
	switch string(key) {
	case `"sender"`:
		return parent == ""
	case `"searchText"`, `"extra"`:
		return parent == "message"
	case `"id"`, `"messageId"`, `"position"`:
		return parent == "span"
	default:
		return false
	}
}

// skipSeparator returns the index after the comma, colon or closing bracket that follows a value.
func skipSeparator(text []byte, valueEnd int) int {
	return rawjson.SkipSpace(text, min(rawjson.SkipSpace(text, valueEnd)+1, len(text)))
}

// appendComma appends a comma, unless an object or array has just begun.
func appendComma(b []byte) []byte { return appendIf(b, b[len(b)-1] != '{' && b[len(b)-1] != '[', ",") }
