package loosejson

import (
	"encoding/json"
	"errors"
	"reflect"
)

// Decode is like json.Unmarshal, but tolerates most values of the wrong type:
//
//   - {"age":"x"} for a struct with an int field: the field stays empty. wrongField is "age", the first such field.
//   - "x" for a slice or a map: the value stays empty, and wrongField is "".
//   - "x" for a struct: Decode returns an error.
//
// It refuses a value that exceeds MaxDepth or MaxElements.
func Decode(data []byte, to any) (wrongField string, err error) {
	if err := checkLimits(data); err != nil {
		return "", err
	}
	err = json.Unmarshal(data, to)
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		if isOutsideAnyField := mismatch.Field == ""; isOutsideAnyField && mismatch.Type.Kind() == reflect.Struct {
			return "", errors.New("it is not an object in JSON")
		}
		return mismatch.Field, nil
	}
	if err != nil {
		return "", errors.New("it is not valid JSON")
	}
	return "", nil
}

// Text is a string that also accepts a JSON number or boolean. Programs that rewrite exports turn strings such as
// "1.50" into numbers, and Text keeps all their digits. null, an array or an object leaves the Text empty.
type Text string

// UnmarshalJSON implements json.Unmarshaler. It accepts every JSON type, because an error would stop the decoding of the
// surrounding object.
func (t *Text) UnmarshalJSON(data []byte) error {
	switch data[0] {
	case '"':
		return json.Unmarshal(data, (*string)(t))
	case 'n', '{', '[': // null, an object or an array
		return nil
	default: // a number or a boolean
		*t = Text(data)
		return nil
	}
}
