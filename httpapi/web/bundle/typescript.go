package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs/description"
	"github.com/rookery-chat/rookery/protocol"
)

// typesFile contains the types of the protocol for the client.
const typesFile = "client/sdk/types.ts"

// typeWriter translates Go types of the protocol to TypeScript.
type typeWriter struct {
	descriptions description.Set
	declarations map[string]string       // TypeScript, by name of the type
	goTypes      map[string]reflect.Type // the Go type behind each declared interface, by name
}

// A field's TypeScript depends on whether its struct is in a request or in a reply. Events count as replies.
const inRequest, inReply = true, false // values of the argument isRequest

// sendOperations lists the operations to which the native websocket replies with protocol.Sent. The client receives
// the message itself as an event.
var sendOperations = []string{"message.send", "dm.send", "thread.reply"}

// clientTypes returns the content of typesFile: all operations with the types of their request and reply, all events
// with the type of their payload, and the declarations of these types.
func clientTypes(descriptions description.Set) string {
	w := &typeWriter{descriptions: descriptions, declarations: map[string]string{}, goTypes: map[string]reflect.Type{}}
	var operations, events strings.Builder
	for _, op := range socketOperations() {
		reply := op.ResponseType()
		if slices.Contains(sendOperations, op.Name) {
			reply = reflect.TypeFor[protocol.Sent]()
		}
		in, out := w.reference(op.Request(), inRequest), w.reference(reply, inReply)
		fmt.Fprintf(&operations, "%s  %q: { in: %s; out: %s };\n", comment("  ", descriptions.Operations[op.Name]), op.Name, in, out)
	}
	payloads := protocol.EventPayloads()
	for _, name := range slices.Sorted(maps.Keys(payloads)) {
		fmt.Fprintf(&events, "%s  %q: %s;\n", comment("  ", descriptions.Events[name]), name, w.reference(payloads[name], inReply))
	}
	w.declarations["AuditKind"] = "export type AuditKind = " + unionOf(protocol.AuditKinds()) + ";\n"
	w.declarations["Reason"] = "export type Reason = " + unionOf(protocol.Reasons()) + ";\n"
	w.reference(reflect.TypeFor[protocol.ErrorDetails](), inReply)
	var declarations strings.Builder
	for _, name := range slices.Sorted(maps.Keys(w.declarations)) {
		declarations.WriteString("\n" + w.declarations[name])
	}
	return fmt.Sprintf(typesTemplate, &operations, &events, &declarations)
}

func socketOperations() []*protocol.Operation {
	return slices.DeleteFunc(protocol.Operations(), func(op *protocol.Operation) bool { return op.RESTOnly || op.Debug })
}

// comment returns a line that editors show as the documentation of the next one, or "" if there is no text.
func comment(indent, text string) string {
	if text == "" {
		return ""
	}
	return indent + "/** " + strings.ReplaceAll(text, "*/", `*\/`) + " */\n"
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

var (
	instantType = reflect.TypeFor[protocol.Instant]()
	actionType  = reflect.TypeFor[protocol.Action]()
	actionsType = reflect.TypeFor[protocol.ActionSet]()
	rawJSONType = reflect.TypeFor[json.RawMessage]()
	noneType    = reflect.TypeFor[protocol.None]()
)

// reference returns the TypeScript expression for a Go type, such as "string" or "Message[]". It also declares the
// named types that the expression uses. isRequest says whether the type is part of a request (see the method fields).
func (w *typeWriter) reference(t reflect.Type, isRequest bool) string {
	isID := t.Kind() == reflect.Array && t.Elem().Kind() == reflect.Uint8
	switch {
	case t == noneType && isRequest:
		return "Record<string, never>"
	case t == noneType, t == rawJSONType:
		return "unknown"
	case t == instantType, isID:
		return "string"
	case t == actionType:
		all := protocol.EveryAction()
		w.declarations["Action"] = "export type Action = " + unionOf(all.Names()) + ";\n"
		return "Action"
	case t == actionsType:
		return w.reference(actionType, isRequest) + "[]"
	}
	switch t.Kind() {
	case reflect.Pointer:
		return w.reference(t.Elem(), isRequest)
	case reflect.String:
		return "string"
	case reflect.Bool:
		return "boolean"
	case reflect.Slice, reflect.Array:
		item := w.reference(t.Elem(), isRequest)
		if strings.Contains(item, "|") { // a union needs parentheses
			item = "(" + item + ")"
		}
		return item + "[]"
	case reflect.Map:
		return "Record<string, " + w.reference(t.Elem(), isRequest) + ">"
	case reflect.Struct:
		if t.Name() == "" {
			return "{ " + strings.Join(strings.Fields(w.fields(t, isRequest)), " ") + " }"
		}
		return w.declare(t, isRequest)
	case reflect.Interface:
		return "unknown"
	default:
		return "number"
	}
}

// declare adds the interface of a struct to the declarations and returns its name.
func (w *typeWriter) declare(t reflect.Type, isRequest bool) string {
	name, _, _ := strings.Cut(t.Name(), "[")            // without type parameters
	if known, ok := w.goTypes[name]; ok && known != t { // another package has a type with this name
		packageName := t.PkgPath()[strings.LastIndexByte(t.PkgPath(), '/')+1:]
		name += "Of" + strings.ToUpper(packageName) // for example, rtc.Token would become TokenOfRTC
	}
	if _, ok := w.declarations[name]; ok {
		return name
	}
	w.goTypes[name] = t
	w.declarations[name] = "" // ends the recursion if the type contains itself
	w.declarations[name] = comment("", w.descriptions.Type(t)) + "export interface " + name + " {\n" + w.fields(t, isRequest) + "}\n"
	return name
}

// fields returns a line of TypeScript for each field of a struct, such as "name?: string;".
func (w *typeWriter) fields(t reflect.Type, isRequest bool) string {
	var lines strings.Builder
	for _, f := range reflect.VisibleFields(t) {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		if !f.IsExported() || name == "-" || name == "" { // an embedded struct has no name; its fields follow in this loop
			continue
		}
		fieldType, isNullable := f.Type, f.Type.Kind() == reflect.Pointer
		// A protocol.Patch wraps a field of an update request. Clients send the bare value, or null to remove the value.
		if protocol.IsPatch(reflect.Zero(fieldType).Interface()) {
			value, _ := fieldType.FieldByName("Value")
			fieldType, isNullable = value.Type, true
		}
		definition := w.fieldReference(name, fieldType, isRequest)
		if values := allowedValues(f.Tag, isRequest); values != nil {
			definition = unionOf(values)
		}
		var isOptional bool
		if isRequest {
			isOptional = !isRequired(f.Tag)
		} else {
			isOptional = strings.HasPrefix(options, "omit") // omitempty or omitzero
		}
		omitsNull := !isRequest && isOptional // a reply leaves out an optional field instead of sending null
		if isNullable && !omitsNull {
			definition += " | null"
		}
		if isOptional {
			name += "?"
		}
		fmt.Fprintf(&lines, "%s  %s: %s;\n", comment("  ", w.descriptions.Field(t, f.Name)), name, definition)
	}
	return lines.String()
}

// fieldReference is like reference, for the field with the given JSON name. It gives a precise type to a few fields whose
// Go type is vague. For example, "spans" is a json.RawMessage in Go, but becomes Span[].
func (w *typeWriter) fieldReference(name string, t reflect.Type, isRequest bool) string {
	switch {
	case t == rawJSONType && name == "spans":
		// Use inReply even in a request. A Span has no validation rules, so inRequest would make all its fields optional.
		return w.reference(reflect.TypeFor[[]protocol.Span](), inReply)
	case t == rawJSONType && (name == "message" || name == "reply"): // a Message that was encoded earlier
		return w.reference(reflect.TypeFor[protocol.Message](), inReply)
	case t == reflect.TypeFor[protocol.Schedule](): // like a Span, it has no validation rules
		return w.reference(t, inReply)
	case name == "actions": // the Go type of some of these fields is []string
		return w.reference(actionsType, isRequest)
	}
	return w.reference(t, isRequest)
}

// isRequired reports whether the rules of a request's field demand a value.
func isRequired(tag reflect.StructTag) bool {
	rules, ok := tag.Lookup("rule")
	if !ok || rules == "" {
		return false
	}
	for _, item := range protocol.SplitRules(rules) {
		name, _, _ := strings.Cut(item, "=")
		// A rule such as queryInt lets clients omit the parameter. queryLimit is the exception, because it has no default.
		isOptionalQuery := strings.HasPrefix(name, "query") && name != "queryLimit"
		if strings.HasPrefix(name, "optional") || isOptionalQuery {
			return false
		}
	}
	return true
}

// allowedValues returns the values that a field may have, or nil if it may have any. A tag such as enum:"ACTIVE,DRAINING"
// lists them. In a request, the validation rules take priority over that tag.
func allowedValues(tag reflect.StructTag, isRequest bool) []string {
	if values := enumOfRules(tag); isRequest && values != nil {
		return values
	}
	if values := tag.Get("enum"); values != "" {
		return strings.Split(values, ",")
	}
	return nil
}

// enumOfRules returns the values in a tag such as rule:"optional,enum=all;mentions;none", or nil if it has no enum rule.
func enumOfRules(tag reflect.StructTag) []string {
	for _, item := range protocol.SplitRules(tag.Get("rule")) {
		rule, _, _ := strings.Cut(item, "|") // without the error message
		if values, ok := strings.CutPrefix(rule, "enum="); ok {
			return strings.Split(values, ";")
		}
	}
	return nil
}

// unionOf returns a TypeScript union such as "a" | "b".
func unionOf[S ~string](values []S) string {
	quoted := make([]string, len(values))
	for i, v := range values {
		quoted[i] = fmt.Sprintf("%q", v)
	}
	return strings.Join(quoted, " | ")
}
