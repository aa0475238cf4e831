package rookeryws

import (
	"slices"

	"github.com/tidwall/gjson"
)

// minDittoBytes is the size below which a value is not worth searching for lists.
const minDittoBytes = 512

// WithDittos shortens the lists in valid JSON. An object that follows one with the same keys leaves out the fields that both
// have in common, and gets the key "^" in their place:
//
//	[{"id":1,"type":"TEXT","topic":null},{"^":1,"id":2}]
func WithDittos(text []byte) []byte {
	if len(text) < minDittoBytes {
		return text
	}
	return appendValue(make([]byte, 0, len(text)/2), gjson.ParseBytes(text))
}

type field struct{ key, value string } // both in JSON

func appendFieldsOf(list []field, object gjson.Result) []field {
	for key, value := range object.ForEach {
		list = append(list, field{key.Raw, value.Raw})
	}
	return list
}

func appendValue(b []byte, v gjson.Result) []byte {
	switch {
	case v.IsArray():
		return appendList(b, v)
	case v.IsObject():
		return appendObject(b, appendFieldsOf(nil, v), nil)
	}
	return append(b, v.Raw...)
}

func appendList(b []byte, list gjson.Result) []byte {
	var previous, current []field
	b = append(b, '[')
	for _, element := range list.ForEach {
		b = appendSeparator(b)
		previous, current = current, previous[:0]
		if element.IsObject() {
			current = appendFieldsOf(current, element)
			b = appendObject(b, current, previous)
		} else {
			b = append(b, element.Raw...)
		}
	}
	return append(b, ']')
}

func appendObject(b []byte, fields, previous []field) []byte {
	b = append(b, '{')
	isDitto := len(previous) > 0 && slices.EqualFunc(fields, previous, func(a, b field) bool { return a.key == b.key })
	if isDitto {
		b = append(b, `"^":1`...)
	}
	for i, f := range fields {
		if isDitto && f == previous[i] {
			continue
		}
		b = append(append(appendSeparator(b), f.key...), ':')
		if len(f.value) < minDittoBytes {
			b = append(b, f.value...)
		} else {
			b = appendValue(b, gjson.Parse(f.value))
		}
	}
	return append(b, '}')
}

func appendSeparator(b []byte) []byte {
	if last := b[len(b)-1]; last == '[' || last == '{' {
		return b
	}
	return append(b, ',')
}
