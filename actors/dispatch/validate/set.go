package validate

import (
	"encoding"
	"encoding/json"
	"reflect"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
)

// setter stores a checked value in its field, dst. It returns false if the value does not fit the Go type; dst is then invalid.
type setter func(dst reflect.Value, v jsonValue) bool

// setterOf returns the setter for fields of type t. A setter is never called for a missing field. It is called for null
// only if the field is a protocol.Patch, the type that distinguishes null ("remove the value") from a missing field.
func setterOf(t reflect.Type) setter {
	switch {
	case t.Kind() == reflect.Pointer:
		set := setterOf(t.Elem())
		return func(dst reflect.Value, v jsonValue) bool {
			dst.Set(reflect.New(t.Elem()))
			return set(dst.Elem(), v)
		}
	case isPatch(t):
		return patchSetter(t)
	case t == reflect.TypeFor[protocol.Instant]():
		return setInstant
	case t == reflect.TypeFor[[]protocol.SpanInput]():
		return setSpans
	case reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()): // such as ids, which parse their own text
		return func(dst reflect.Value, v jsonValue) bool {
			field := dst.Addr().Interface().(encoding.TextUnmarshaler)
			return v.Type == gjson.String && field.UnmarshalText([]byte(v.Str)) == nil
		}
	}
	switch t.Kind() {
	case reflect.String:
		return func(dst reflect.Value, v jsonValue) bool {
			dst.SetString(copyText(v)) // a copy, because v.Str would keep the whole request body in memory
			return v.Type == gjson.String
		}
	case reflect.Int, reflect.Int64:
		return func(dst reflect.Value, v jsonValue) bool {
			dst.SetInt(int64(v.Num))
			return isInteger(v, maxSafeInteger) // the limit is the largest integer that JavaScript represents exactly
		}
	case reflect.Float64:
		return func(dst reflect.Value, v jsonValue) bool {
			dst.SetFloat(v.Num)
			return v.Type == gjson.Number
		}
	default: // such as booleans and lists. v.Raw is the JSON from the body; text from a path or query does not fit
		return func(dst reflect.Value, v jsonValue) bool {
			return json.Unmarshal([]byte(v.Raw), dst.Addr().Interface()) == nil
		}
	}
}

func isPatch(t reflect.Type) bool { return protocol.IsPatch(reflect.Zero(t).Interface()) }

// patchValueType returns the type of the field Value in a protocol.Patch[T], which is *T.
func patchValueType(patch reflect.Type) reflect.Type {
	return patch.Field(fieldIndex(patch, "Value")).Type
}

// patchSetter returns the setter for a protocol.Patch. It sets Given, and also Value unless the client sent null.
func patchSetter(patch reflect.Type) setter {
	setValue := setterOf(patchValueType(patch))
	givenIndex, valueIndex := fieldIndex(patch, "Given"), fieldIndex(patch, "Value")
	return func(dst reflect.Value, v jsonValue) bool {
		dst.Field(givenIndex).SetBool(true)
		return v.Type == gjson.Null || setValue(dst.Field(valueIndex), v)
	}
}

func setInstant(dst reflect.Value, v jsonValue) bool {
	at, ok := jsDate(v)   // accepts text, or milliseconds since 1970
	dst.SetInt(int64(at)) // an Instant is an integer
	return ok
}

func setSpans(dst reflect.Value, v jsonValue) bool {
	spans := []protocol.SpanInput{}
	v.ForEach(func(_, element jsonValue) bool {
		span, _ := readSpan(element) // no error: the spans have been validated already
		spans = append(spans, span)
		return true // go on with the next element
	})
	dst.Set(reflect.ValueOf(spans))
	return v.IsArray()
}
