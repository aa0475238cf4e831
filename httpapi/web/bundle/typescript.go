package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// typesFile contains the types of the protocol for the client.
const typesFile = "client/sdk/types.ts"

// asyncAPI is the part of the AsyncAPI document that becomes TypeScript. Tests check real frames against that document.
type asyncAPI struct {
	Operations map[string]struct{ Description string }
	Channels   map[string]struct {
		Messages map[string]struct{ Payload schema }
	}
	Components struct{ Schemas map[string]schema }
}

// schema has the keywords of JSON Schema that TypeScript can express.
type schema struct {
	Ref                  string `json:"$ref"`
	Type                 any    // a name, or a list of a name and "null"
	Description          string
	Enum                 []any
	AllOf, AnyOf         []schema
	Items                *schema
	Properties           map[string]schema
	Required             []string
	AdditionalProperties *schema
}

// typeWriter translates schemas to TypeScript.
type typeWriter struct {
	components   map[string]schema
	declarations map[string]string // TypeScript, by the name of the type
	actions      string            // the union of all permissions
}

func socketOperations() []*protocol.Operation {
	return slices.DeleteFunc(protocol.Operations(), func(op *protocol.Operation) bool { return op.RESTOnly || op.Debug })
}

// clientTypes returns the content of typesFile: all operations with the types of their request and reply, all events
// with the type of their payload, and the declarations of these types.
func clientTypes() (string, error) {
	noLimits := func(protocol.RateClass) string { return "" }
	encoded, err := apidocs.AsyncAPI(apidocs.Config{Operations: socketOperations(), SocketLimits: noLimits})
	if err != nil {
		return "", err
	}
	var api asyncAPI
	if err := json.Unmarshal(encoded, &api); err != nil {
		return "", err
	}
	w := &typeWriter{components: api.Components.Schemas, actions: unionOf(protocol.EveryAction().Names())}
	w.declarations = map[string]string{
		"Action":    "export type Action = " + w.actions + ";\n",
		"AuditKind": "export type AuditKind = " + unionOf(protocol.AuditKinds()) + ";\n",
		"Reason":    "export type Reason = " + unionOf(protocol.Reasons()) + ";\n",
	}
	w.declare("ErrorDetails")
	var operations, events, declarations strings.Builder
	for _, id := range slices.Sorted(maps.Keys(api.Channels)) {
		messages, about := api.Channels[id].Messages, comment("  ", api.Operations[id].Description)
		content := messages[id].Payload.Properties["d"]
		event := strings.TrimPrefix(id, "on.")
		if reply, hasReply := messages[id+".ok"]; hasReply && id != rookeryws.OpFocus { // the Socket keeps the focus
			in, out := w.expression(content), w.expression(reply.Payload.Properties["ok"])
			fmt.Fprintf(&operations, "%s  %q: { in: %s; out: %s };\n", about, id, in, out)
		} else if protocol.EventPayloads()[event] != nil {
			fmt.Fprintf(&events, "%s  %q: %s;\n", about, event, w.expression(content))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(w.declarations)) {
		declarations.WriteString("\n" + w.declarations[name])
	}
	return fmt.Sprintf(typesTemplate, &operations, &events, &declarations), nil
}

// typesTemplate is the format string for typesFile. Its arguments are the operations, the events and the declarations.
const typesTemplate = `// Written by ` + "`make web`" + ` from the operations table. Do not edit.

/** What each operation is given, and what it answers. */
export interface Operations {
%s}

/** What each event carries. */
export interface Events {
%s}
%s`

// expression returns the TypeScript for a schema, such as "string" or "Message[]". It also declares the named types in it.
func (w *typeWriter) expression(s schema) string {
	if types, isList := s.Type.([]any); isList {
		s.Type = types[0]
		return w.expression(s) + " | null"
	}
	var alternatives []string
	for _, part := range append(s.AllOf, s.AnyOf...) { // allOf only wraps one reference
		alternatives = append(alternatives, w.expression(part))
	}
	for _, value := range s.Enum {
		if value != nil {
			alternatives = append(alternatives, fmt.Sprintf("%q", value))
		}
	}
	switch union := strings.Join(alternatives, " | "); {
	case union == w.actions:
		return "Action"
	case union != "":
		return union
	case s.Ref != "":
		return w.declare(path.Base(s.Ref))
	case s.Items != nil:
		item := w.expression(*s.Items)
		if strings.Contains(item, "|") {
			item = "(" + item + ")"
		}
		return item + "[]"
	case s.AdditionalProperties != nil:
		return "Record<string, " + w.expression(*s.AdditionalProperties) + ">"
	case s.Properties != nil:
		return "{\n" + w.fields(s) + "}"
	case s.Type == "integer":
		return "number"
	case s.Type == nil, s.Type == "object":
		return "unknown"
	}
	return fmt.Sprint(s.Type)
}

// declare adds the interface of a component to the declarations, and returns how to refer to it.
func (w *typeWriter) declare(name string) string {
	s := w.components[name]
	if len(s.Properties) == 0 {
		return "Record<string, never>"
	}
	if _, isDeclared := w.declarations[name]; !isDeclared {
		w.declarations[name] = "" // ends the recursion if the type contains itself
		w.declarations[name] = comment("", s.Description) + "export interface " + name + " " + w.expression(s) + "\n"
	}
	return name
}

// fields returns a line for each property, such as "name?: string;".
func (w *typeWriter) fields(s schema) string {
	var lines strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
		property, mark := s.Properties[name], "?"
		if slices.Contains(s.Required, name) {
			mark = ""
		}
		fmt.Fprintf(&lines, "%s  %s%s: %s;\n", comment("  ", property.Description), name, mark, w.expression(property))
	}
	return lines.String()
}

// comment returns a line that editors show as the documentation of the next one, or "" if there is no text.
func comment(indent, text string) string {
	if text == "" {
		return ""
	}
	return indent + "/** " + strings.ReplaceAll(text, "*/", `*\/`) + " */\n"
}

// unionOf returns a TypeScript union such as "a" | "b".
func unionOf[S ~string](values []S) string {
	quoted := make([]string, len(values))
	for i, v := range values {
		quoted[i] = fmt.Sprintf("%q", v)
	}
	return strings.Join(quoted, " | ")
}
