package discord

import (
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"errors"
	"reflect"
	"strings"
)

// unmarshalPart is json.Unmarshal for the UnmarshalJSON method of a type that has fields.
func unmarshalPart(data []byte, into any) error {
	return withPath(json.Unmarshal(data, into), data, into)
}

// withPath completes the Field of a type error. Package json passes on the error of an UnmarshalJSON method without its
// position, so this decodes once more, in a mode that reports it but stops at the first error.
func withPath(err error, data []byte, into any) error {
	if _, isWrongType := errors.AsType[*json.UnmarshalTypeError](err); !isWrongType {
		return err
	}
	scratch := reflect.New(reflect.TypeOf(into).Elem()).Interface()
	located := jsonv2.Unmarshal(data, scratch, json.DefaultOptionsV1(), json.ReportErrorsWithLegacySemantics(false))
	if outer, ok := errors.AsType[*jsonv2.SemanticError](located); ok {
		if inner, ok := errors.AsType[*json.UnmarshalTypeError](outer.Err); ok {
			inner.Field = strings.Trim(strings.ReplaceAll(string(outer.JSONPointer), "/", ".")+"."+inner.Field, ".")
			return inner
		}
	}
	return err
}
