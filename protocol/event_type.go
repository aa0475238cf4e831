package protocol

import (
	"encoding/json"
	"maps"
	"reflect"
)

// EventType is the name of an event for clients, with the type P of its payload.
type EventType[P any] struct{ Name string }

var eventPayloads = map[string]reflect.Type{}

// DefineEvent adds an event to the table of events. It panics if the name is taken.
//
//go:noinline
func DefineEvent[P any](name string) EventType[P] {
	if _, isTaken := eventPayloads[name]; isTaken {
		panic("protocol: the event " + name + " is defined twice")
	}
	eventPayloads[name] = reflect.TypeFor[P]()
	return EventType[P]{Name: name}
}

// EventPayloads returns the type of each event's payload, by the name of the event.
func EventPayloads() map[string]reflect.Type { return maps.Clone(eventPayloads) }

// With returns an event of this type. Event.To gives it receivers.
//
//go:noinline
func (t EventType[P]) With(payload P) Event {
	encoded, err := json.Marshal(payload)
	if err != nil { // only invalid JSON in a json.RawMessage can cause it
		panic("protocol: encode " + t.Name + ": " + err.Error())
	}
	return t.WithEncoded(encoded)
}

// WithEncoded is like With, for a payload that is already the JSON of a P.
//
//go:noinline
func (t EventType[P]) WithEncoded(payload []byte) Event { return Event{Name: t.Name, Payload: payload} }
