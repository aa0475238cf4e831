package apidocs

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs/description"
	"github.com/rookery-chat/rookery/protocol"
)

// field is a field of a struct that clients see.
type field struct {
	reflect.StructField
	owner     reflect.Type // the struct that declares it
	jsonName  string
	isOmitted bool // the encoder may leave it out
}

// fieldsOf returns the fields of a struct, including those of embedded structs, as encoding/json sees them.
func fieldsOf(t reflect.Type) []field {
	var own, promoted []field
	for f := range t.Fields() {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case f.Anonymous && name == "":
			for _, inner := range fieldsOf(dereference(f.Type)) {
				inner.isOmitted = inner.isOmitted || f.Type.Kind() == reflect.Pointer
				promoted = append(promoted, inner)
			}
		case f.IsExported() && name != "-":
			own = append(own, field{f, t, cmp.Or(name, f.Name), strings.HasPrefix(options, "omit")}) // omitempty or omitzero
		}
	}
	promoted = slices.DeleteFunc(promoted, func(p field) bool {
		return slices.ContainsFunc(own, func(f field) bool { return f.jsonName == p.jsonName })
	})
	return append(promoted, own...)
}

// key identifies the field in tables, for example "Message.AuthorID".
func (f field) key() string { return f.owner.Name() + "." + f.Name }

func (f field) description() string {
	if f.owner.PkgPath() != protocolPath {
		return sessionFields[f.key()]
	}
	return description.Field(f.owner, f.Name)
}

var protocolPath = reflect.TypeFor[protocol.Message]().PkgPath()

// valueType returns the type that clients see in the field. For a protocol.Patch[T] that is *T.
func (f field) valueType() reflect.Type {
	switch {
	case f.Type == rawJSON && rawFields[f.key()] != nil:
		return rawFields[f.key()]
	case f.Type != rawJSON && f.jsonName == "actions": // a list of permissions, even where the Go type is []string
		return reflect.TypeFor[protocol.ActionSet]()
	case protocol.IsPatch(reflect.Zero(f.Type).Interface()):
		value, _ := f.Type.FieldByName("Value")
		return value.Type
	}
	return f.Type
}

// rawFields has the real types of the fields that hold encoded JSON. The others contain an object or null.
var rawFields = map[string]reflect.Type{
	"AuditChange.After":      reflect.TypeFor[any](),
	"AuditChange.Before":     reflect.TypeFor[any](),
	"MemberWindow.Groups":    reflect.TypeFor[[]protocol.RosterGroup](),
	"MessageChanged.Message": reflect.TypeFor[protocol.Message](),
	"NewMessage.Message":     reflect.TypeFor[protocol.Message](),
	"NoticeMessage.Spans":    reflect.TypeFor[[]protocol.Span](),
	"ThreadChanged.Message":  reflect.TypeFor[protocol.Message](),
	"ThreadReplied.Reply":    reflect.TypeFor[protocol.Message](),
	"WindowRow.Row":          reflect.TypeFor[either[protocol.Membership, protocol.RosterRow]](),
}

// nullableLists names the lists for which null means something else than an empty list. The server never sends others as null.
var nullableLists = []string{"Import.Found", "StartCommunity.Categories", "StartCommunity.Channels"}

// rule is a validation rule of a request's field, such as max=100.
type rule struct{ name, argument string }

func (f field) rules() (rules []rule) {
	for _, text := range protocol.SplitRules(f.Tag.Get("rule")) {
		text, _, _ = strings.Cut(text, "|") // drop the error message: a rule is name[=argument][|message]
		name, argument, _ := strings.Cut(text, "=")
		rules = append(rules, rule{name, argument})
	}
	return rules
}

func (f field) hasRule(names ...string) bool {
	return slices.ContainsFunc(f.rules(), func(r rule) bool { return slices.Contains(names, r.name) })
}

// isRequired reports whether the field is always present. In a request, a field with rules is required unless one of them
// says otherwise.
func (f field) isRequired(d direction) bool {
	if d == inReply {
		return !f.isOmitted
	}
	isOptional := f.hasRule("optional", "optionalBlank", "queryInt", "queryOffset", "queryWindow", "queryUUID")
	return f.Tag.Get("path") != "" || f.Tag.Get("required") == "true" || f.Tag.Get("rule") != "" && !isOptional
}

// isNullable reports whether the field may be null.
func (f field) isNullable(d direction) bool {
	t := f.valueType()
	canBeNil := t.Kind() == reflect.Pointer || t == rawJSON || slices.Contains(nullableLists, f.key())
	if d == inRequest { // the server treats null like an absent field
		return !f.isRequired(d) && (canBeNil || f.hasRule("optional", "optionalBlank"))
	}
	isDoublePointer := t.Kind() == reflect.Pointer && t.Elem().Kind() == reflect.Pointer
	return canBeNil && !f.isOmitted || isDoublePointer // a pointer to a nil pointer becomes null even with omitempty
}
