package cluster

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// These maps hold the Go types that messages between nodes may have, and their names in Envelope.Type. A name there must
// never change, because nodes of different releases work together. The types need exported fields; a test checks that.
var (
	typesByName = map[string]reflect.Type{}
	namesByType = map[reflect.Type]string{}
)

func init() {
	for name, t := range protocol.WireTypes() {
		registerType(name, t)
	}
}

func registerType(name string, t reflect.Type) { typesByName[name], namesByType[t] = t, name }

// encode encodes a value for another node. The type name of a pointer begins with "*". For nil the envelope is empty.
func encode(v any) (_ *wirepb.Envelope, err error) {
	defer panics.Recover(&err) // types can have their own encoders
	if v == nil {
		return &wirepb.Envelope{}, nil
	}
	t, prefix := reflect.TypeOf(v), ""
	if t.Kind() == reflect.Pointer {
		t, prefix = t.Elem(), "*"
	}
	name, ok := namesByType[t]
	if !ok {
		return nil, fmt.Errorf("type %T is not registered for messages between nodes", v)
	}
	body, err := encoder.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("encode %T: %w", v, err)
	}
	return &wirepb.Envelope{Type: prefix + name, Body: body}, nil
}

// decode reverses encode. It returns a pointer if a pointer was encoded, and otherwise a value.
func decode(e *wirepb.Envelope) (_ any, err error) {
	defer panics.Recover(&err) // types can have their own decoders
	if e.GetType() == "" {
		return nil, nil
	}
	name, pointer := strings.CutPrefix(e.Type, "*")
	t, ok := typesByName[name]
	if !ok {
		return nil, fmt.Errorf("type %q is not registered for messages between nodes", e.Type)
	}
	body, err := decompress(e.Body)
	if err != nil {
		return nil, fmt.Errorf("decompress %q: %w", e.Type, err)
	}
	v := reflect.New(t)
	if err := decoder.Unmarshal(body, v.Interface()); err != nil {
		return nil, fmt.Errorf("decode %q: %w", e.Type, err)
	}
	if pointer {
		return v.Interface(), nil
	}
	return v.Elem().Interface(), nil
}

// Timestamps are encoded as text (RFC 3339 with nanoseconds), because CBOR's numeric form is a float, which loses
// nanoseconds. The decoder accepts invalid UTF-8, so that such a string does not cause the whole message to be dropped.
var (
	encoder = must(cbor.EncOptions{
		Time:          cbor.TimeRFC3339Nano,
		NilContainers: cbor.NilContainerAsNull,
	}.EncMode())
	decoder = must(cbor.DecOptions{
		DefaultMapType:   reflect.TypeFor[map[string]any](),
		UTF8:             cbor.UTF8DecodeInvalid,
		MaxArrayElements: maxMessage, // a message has at most this many bytes, and an element takes at least one
		MaxMapPairs:      maxMessage,
		MaxNestedLevels:  64,
	}.DecMode())
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
