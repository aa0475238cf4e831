package boundedjson

import (
	"bytes"
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// Wrapper is implemented by a struct that has the JSON form of another type, as an optional value does.
type Wrapper interface {
	WrappedType() reflect.Type
}

// layout says where the contents of a list or an object go in a Go type.
type layout struct {
	wrapped reflect.Type // of a Wrapper
	fields  []field      // of a struct, before those of its embedded structs
	element reflect.Type // of other types; nil: decoding skips the contents
}

type field struct {
	name []byte
	t    reflect.Type
}

var layouts sync.Map // reflect.Type -> *layout

func layoutOf(t reflect.Type) *layout {
	l, isKnown := layouts.Load(t)
	if !isKnown {
		l, _ = layouts.LoadOrStore(t, newLayout(t))
	}
	return l.(*layout)
}

func newLayout(t reflect.Type) *layout {
	l := &layout{}
	if t == nil {
		return l
	}
	switch v := reflect.New(t).Interface().(type) {
	case Wrapper:
		return &layout{wrapped: v.WrappedType()}
	case *json.RawMessage: // other code decodes it later
		return &layout{element: reflect.TypeFor[unknown]()}
	case json.Unmarshaler, *unknown:
		l.element = reflect.TypeFor[unknown]()
	case *any:
		l.element = t
	}
	switch t.Kind() {
	case reflect.Slice, reflect.Map:
		l.element = t.Elem()
	case reflect.Struct:
		l.fields = fieldsOf(t)
	default:
	}
	return l
}

// unknown stands for a value whose type only its decoder knows.
type unknown struct{}

func fieldsOf(t reflect.Type) (fields []field) {
	visible := reflect.VisibleFields(t)
	slices.SortStableFunc(visible, func(a, b reflect.StructField) int { return len(a.Index) - len(b.Index) })
	for _, f := range visible {
		if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); f.IsExported() && name != "-" && (name != "" || !f.Anonymous) {
			fields = append(fields, field{[]byte(cmp.Or(name, f.Name)), f.Type})
		}
	}
	return fields
}

// field returns the type of the field with a quoted name, or nil. Like encoding/json, it ignores case.
func (l *layout) field(quoted []byte) reflect.Type {
	name := bytes.Trim(quoted, `"`)
	if bytes.IndexByte(name, '\\') >= 0 {
		unquoted, _ := rawjson.Unquote(quoted)
		name = []byte(unquoted)
	}
	for _, f := range l.fields {
		if bytes.EqualFold(f.name, name) {
			return f.t
		}
	}
	return nil
}

// dereference follows pointers and wrappers, and also returns the bytes that decoding allocates for them.
func dereference(t reflect.Type) (_ reflect.Type, size int) {
	for t != nil {
		switch {
		case t.Kind() == reflect.Pointer:
			t = t.Elem()
		case t.Kind() == reflect.Struct && layoutOf(t).wrapped != nil:
			t = layoutOf(t).wrapped
		default:
			return t, size
		}
		size += int(t.Size())
	}
	return nil, 0
}
