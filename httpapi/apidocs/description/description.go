// Package description has the sentences with which the API reference and the TypeScript types explain operations, events, types
// and fields. They are the comments of package protocol: `make web` runs package extract, and writes descriptions.json.
package description

import (
	_ "embed"
	"encoding/json"
	"reflect"
	"sync"

	"github.com/rookery-chat/rookery/protocol"
)

// Set contains descriptions. Names of the API in them are in backticks.
type Set struct {
	Operations map[string]string `json:"operations"`
	Events     map[string]string `json:"events"`
	Types      map[string]string `json:"types"` // by the name in Go: "Message", or "Message.AuthorID" for a field
}

//go:embed descriptions.json
var encoded []byte

var all = sync.OnceValue(func() (s Set) {
	if err := json.Unmarshal(encoded, &s); err != nil {
		panic("description: " + err.Error())
	}
	return s
})

// Operation returns the description of an operation.
func Operation(name string) string { return all().Operations[name] }

// Event returns the description of an event.
func Event(name string) string { return all().Events[name] }

// Type returns the description of a type, or "".
func Type(t reflect.Type) string { return inProtocol(t, "") }

// Field returns the description of a field that owner declares, or "".
func Field(owner reflect.Type, name string) string { return inProtocol(owner, "."+name) }

func inProtocol(t reflect.Type, suffix string) string {
	if t.PkgPath() != reflect.TypeFor[protocol.Message]().PkgPath() {
		return ""
	}
	return all().Types[t.Name()+suffix]
}
