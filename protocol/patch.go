package protocol

import (
	"reflect"
)

// ValueOr returns the value of an optional field, or byDefault if the field is absent or null.
func ValueOr[T any](field *T, byDefault T) T {
	if field == nil {
		return byDefault
	}
	return *field
}

// Patch is a field of an update request. The client can leave the field out (no change), send null (remove the value)
// or send a new value. The edge builds the Patch from the client's JSON. The tags below are only for other nodes.
type Patch[T any] struct {
	Given bool `json:"g"` // false: the field is absent
	Value *T   `json:"v"` // nil: the field is null or absent
}

// WrappedType implements boundedjson.Wrapper.
func (Patch[T]) WrappedType() reflect.Type { return reflect.TypeFor[T]() }

// To returns a patch that sets a value.
func To[T any](v T) Patch[T] { return Patch[T]{Given: true, Value: &v} }

// Cleared returns a patch that removes the value.
func Cleared[T any]() Patch[T] { return Patch[T]{Given: true} }

// Or returns the value after the patch: the new one, or old if the field is absent.
func (p Patch[T]) Or(old *T) *T {
	if p.Given {
		return p.Value
	}
	return old
}

// patch marks the type for IsPatch.
func (Patch[T]) patch() {}

// IsPatch reports whether v is a Patch, or a pointer to one.
func IsPatch(v any) bool {
	_, ok := v.(interface{ patch() })
	return ok
}
