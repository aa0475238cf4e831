package unapplied

import (
	"slices"

	"github.com/tidwall/gjson"
)

// Field is a top-level field of a JSON request.
type Field struct {
	Name      string
	Restricts func(value gjson.Result) bool
	Feature   string // completes "Rookery does not support"
}

// Refusal is the text of the error.
func (f *Field) Refusal() string {
	return "Rookery does not support " + f.Feature + " (" + f.Name + ")"
}

// Find returns the first field in a body whose value restricts, or nil.
func Find(body []byte, fields []Field) (found *Field) {
	if len(fields) == 0 {
		return nil
	}
	gjson.ParseBytes(body).ForEach(func(name, value gjson.Result) bool {
		if i := slices.IndexFunc(fields, func(f Field) bool { return f.Name == name.Str && f.Restricts(value) }); i >= 0 {
			found = &fields[i]
		}
		return found == nil
	})
	return found
}

// IsOn is true for true and for numbers other than 0, also as text.
func IsOn(value gjson.Result) bool { return value.Bool() || value.Int() != 0 }

// IsOff is true for all values except null and those that are on.
func IsOff(value gjson.Result) bool { return value.Type != gjson.Null && !IsOn(value) }

// IsSet is true for all values except null and "".
func IsSet(value gjson.Result) bool { return value.String() != "" }
