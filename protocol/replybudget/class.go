package replybudget

import (
	"reflect"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// Class says for which turns a request waits.
type Class uint8

// Classes.
const (
	NoTurn Class = iota // a change, or a read that something else limits
	Read
	Page // a read that lists messages, and so may return tens of megabytes
)

var classes = func() map[string]Class {
	byName := map[string]Class{}
	for _, op := range protocol.Operations() {
		switch {
		case !op.IsRead():
		case listsText(op.ResponseType(), nil):
			byName[op.Name] = Page
		default:
			byName[op.Name] = Read
		}
	}
	return byName
}()

// ClassOf returns the class of an operation.
func ClassOf(op *protocol.Operation) Class { return classes[op.Name] }

// listsText reports whether a type has the spans of a message inside a list. outer are the types that contain it.
func listsText(t reflect.Type, outer []reflect.Type) bool {
	if t == reflect.TypeFor[[]protocol.Span]() {
		return slices.ContainsFunc(outer, func(o reflect.Type) bool { return o.Kind() == reflect.Slice || o.Kind() == reflect.Map })
	}
	if slices.Contains(outer, t) {
		return false
	}
	outer = append(outer, t)
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return listsText(t.Elem(), outer)
	case reflect.Struct:
		for field := range t.Fields() {
			if listsText(field.Type, outer) {
				return true
			}
		}
	default: // contains no other type
	}
	return false
}
