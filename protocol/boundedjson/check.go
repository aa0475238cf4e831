package boundedjson

import (
	"encoding/json"
	"errors"
	"reflect"

	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// Limits of one JSON text.
const (
	MaxDepth    = 100  // levels of lists and objects
	MaxElements = 5000 // of one list or map

	// The decoded value may take allowance bytes, and maxGrowth more for each byte of the text.
	allowance = 256 << 10
	maxGrowth = 6

	elementOverhead = 32 // bytes, so that tiny elements aren't free
)

// Errors for a text that exceeds a limit. Clients see them.
var (
	ErrTooDeep         = errors.New("JSON is nested too deep")
	ErrTooManyElements = errors.New("JSON has too many elements")
)

// Unmarshal is json.Unmarshal after Check.
func Unmarshal(data []byte, into any) error {
	if err := Check(data, reflect.TypeOf(into)); err != nil {
		return err
	}
	return json.Unmarshal(data, into)
}

// Check returns an error if decoding data into a value of type t would exceed a limit. With a nil type it checks only the
// depth. It takes linear time, and leaves errors of syntax to the decoder.
func Check(data []byte, t reflect.Type) error {
	w := walk{data: data, budget: allowance + maxGrowth*len(data)}
	w.skipSeparators()
	return w.value(t, 0)
}

type walk struct {
	data   []byte
	at     int
	budget int // bytes that are left
}

// value passes one value, whose type is nil if decoding skips it.
func (w *walk) value(t reflect.Type, depth int) error {
	if w.at == len(w.data) {
		return nil
	}
	first := w.data[w.at]
	if isNull := first == 'n'; !isNull {
		var size int
		t, size = dereference(t)
		w.budget -= size
	}
	switch {
	case w.budget < 0:
		return ErrTooManyElements
	case first != '[' && first != '{':
		w.at = rawjson.SkipValue(w.data, w.at)
		return nil
	case depth == MaxDepth:
		return ErrTooDeep
	}
	w.at++
	return w.contents(layoutOf(t), first == '{', depth+1)
}

// contents passes the rest of a list or an object.
func (w *walk) contents(l *layout, isObject bool, depth int) error {
	for count := 1; w.skipSeparators(); count++ {
		if c := w.data[w.at]; c == ']' || c == '}' {
			w.at++
			break
		}
		var name []byte
		if isObject {
			name = w.data[w.at:rawjson.SkipValue(w.data, w.at)]
			w.at += len(name)
			w.skipSeparators()
		}
		t := l.element
		if isObject && l.fields != nil {
			t = l.field(name)
		} else if t != nil {
			if w.budget -= int(t.Size()) + elementOverhead; count > MaxElements {
				return ErrTooManyElements
			}
		}
		if err := w.value(t, depth); err != nil {
			return err
		}
	}
	return nil
}

// skipSeparators reports whether any text is left.
func (w *walk) skipSeparators() bool {
	for w.at < len(w.data) && (w.data[w.at] <= ' ' || w.data[w.at] == ',' || w.data[w.at] == ':') {
		w.at++
	}
	return w.at < len(w.data)
}
