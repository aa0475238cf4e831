package apidocs

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/apidocs/description"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// componentPrefix begins references to the named schemas of a document.
const componentPrefix = "#/components/schemas/"

// direction says who writes a value.
type direction uint8

const (
	// In a reply or an event, every field is required unless the encoder may omit it.
	inReply direction = iota
	// In a request, the validation rules of the fields say which fields are required and which values are valid.
	inRequest
)

// schemas makes JSON schemas of Go types. Named structs become components of the document, to which other schemas
// refer.
type schemas struct {
	nameOf     func(reflect.Type, direction) string
	wrapsRefs  bool                    // for JSON Schema draft 7, which ignores the keywords beside $ref
	fieldTypes map[string]reflect.Type // replace the types of fields, by field.key
	components map[string]object       // by name
	types      map[string]reflect.Type // of the components, by name
	isBuilt    map[form]bool
	err        error
}

// form is a type in requests or in replies.
type form struct {
	reflect.Type
	direction
}

func newSchemas(nameOf func(reflect.Type, direction) string) *schemas {
	return &schemas{nameOf: nameOf, components: map[string]object{}, types: map[string]reflect.Type{}, isBuilt: map[form]bool{}}
}

// rawJSON is the type of fields whose JSON the server does not decode.
var rawJSON = reflect.TypeFor[json.RawMessage]()

// either stands for a value that has one of two types.
type either[A, B any] struct{}

func (either[A, B]) alternatives() (a, b reflect.Type) {
	return reflect.TypeFor[A](), reflect.TypeFor[B]()
}

// of returns the schema of a type. The caller may change it.
func (s *schemas) of(t reflect.Type, d direction) object {
	t = dereference(t)
	if special := specialSchema(t); special != nil {
		return special
	}
	if e, ok := reflect.Zero(t).Interface().(interface{ alternatives() (a, b reflect.Type) }); ok {
		a, b := e.alternatives()
		return object{"anyOf": []object{s.of(a, d), s.of(b, d)}}
	}
	switch t.Kind() {
	case reflect.String:
		return object{"type": "string"}
	case reflect.Bool:
		return object{"type": "boolean"}
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return object{"type": "integer"}
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return object{"type": "integer", "minimum": 0}
	case reflect.Float32, reflect.Float64:
		return object{"type": "number"}
	case reflect.Slice, reflect.Array:
		return arrayOf(s.of(t.Elem(), d))
	case reflect.Map:
		return object{"type": "object", "additionalProperties": s.of(t.Elem(), d)}
	case reflect.Interface:
		return object{}
	case reflect.Struct:
		if t.Name() == "" {
			return s.objectOf(fieldsOf(t), d)
		}
		return s.component(t, fieldsOf(t), d)
	default:
		s.err = errors.Join(s.err, fmt.Errorf("%v has no schema", t))
		return object{}
	}
}

// component adds the schema of a named struct with these fields to the document, and returns a reference to it.
//
// If requests and replies share the name, the component describes replies, except for publishedAsRequests. That is the
// stricter form: it also requires fields that a request may leave out.
func (s *schemas) component(t reflect.Type, fields []field, d direction) object {
	name := s.nameOf(t, d)
	if other := s.types[name]; other != nil && other != t {
		s.err = errors.Join(s.err, fmt.Errorf("the schemas of %v and %v are both called %s", t, other, name))
	}
	s.types[name] = t
	if !s.isBuilt[form{t, d}] {
		s.isBuilt[form{t, d}] = true // before the fields, because a type can contain itself
		schema := s.describe(s.objectOf(fields, d), description.Type(t))
		if d == inRequest && slices.ContainsFunc(protocol.Edits(), func(op *protocol.Operation) bool { return op.Request() == t }) {
			schema["properties"].(object)[protocol.BaseField] = object{"type": "object", "description": aboutBase}
		}
		isPreferred := (d == inRequest) == slices.Contains(publishedAsRequests, t)
		if s.components[name] == nil || isPreferred {
			s.components[name] = schema
		}
	}
	return object{"$ref": componentPrefix + name}
}

const aboutBase = "The values that you had read, for the fields that you change. Then a list changes only by its difference from " +
	"the base, and a value that someone else has changed to something different is refused with EDIT_CONFLICT."

func (s *schemas) objectOf(fields []field, d direction) object {
	properties := object{}
	var required []string
	for _, f := range fields {
		schema := s.valueOf(f, d)
		if f.isNullable(d) {
			schema = orNull(schema)
		}
		properties[f.jsonName] = s.describe(schema, f.description())
		if f.isRequired(d) {
			required = append(required, f.jsonName)
		}
	}
	return objectWith(properties, required...)
}

func objectWith(properties object, required ...string) object {
	schema := object{"type": "object", "properties": properties}
	if len(required) > 0 {
		schema["required"] = required
	}
	return schema
}

// valueOf returns the schema of a field's values other than null.
func (s *schemas) valueOf(f field, d direction) object {
	schema := s.of(cmp.Or(s.fieldTypes[f.key()], f.valueType()), d)
	if values := f.Tag.Get("enum"); values != "" {
		schema["enum"] = enumOf(strings.Split(values, ","))
	}
	if d == inRequest {
		for _, r := range f.rules() {
			r.applyTo(schema)
		}
	}
	return schema
}

// describe adds a description to a schema, unless the text is empty.
func (s *schemas) describe(schema object, text string) object {
	if text == "" {
		return schema
	}
	if s.wrapsRefs && schema["$ref"] != nil {
		schema = object{"allOf": []object{schema}}
	}
	schema["description"] = text
	return schema
}

// typeName returns the name of a Go type, with only the characters that the name of a component may have.
func typeName(t reflect.Type) string { return invalidInNames.ReplaceAllString(t.Name(), "_") }

var invalidInNames = regexp.MustCompile(`[^A-Za-z0-9._-]+`)

// dereference returns the type that t points to, through any number of pointers. It returns other types unchanged.
func dereference(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// specialSchema returns the schema of a type that encodes itself as JSON, such as ids and times. It returns nil for all
// other types.
func specialSchema(t reflect.Type) object {
	switch {
	case t == reflect.TypeFor[protocol.Instant]():
		return object{"type": "string", "format": "date-time"}
	case t.Kind() == reflect.Array && t.Len() == 16 && t.Elem().Kind() == reflect.Uint8: // an id
		return object{"type": "string", "format": "uuid"}
	case t == reflect.TypeFor[protocol.Action]():
		return object{"type": "string", "enum": actionNames}
	case t == reflect.TypeFor[protocol.ActionSet]():
		return arrayOf(specialSchema(reflect.TypeFor[protocol.Action]()))
	case t == reflect.TypeFor[rookeryws.Position]():
		return object{"type": "array", "items": object{"type": "integer", "minimum": 0}, "minItems": 2, "maxItems": 4}
	case t == rawJSON:
		return object{"type": "object"}
	}
	return nil
}

func arrayOf(items object) object { return object{"type": "array", "items": items} }

func enumOf(values []string) (enum []any) {
	for _, v := range values {
		enum = append(enum, v)
	}
	return enum
}

// actionNames are the names of all permissions, such as "KICK_USER".
var actionNames = func() (names []any) {
	for _, a := range protocol.AllActions() {
		names = append(names, a.String())
	}
	return names
}()

// orNull returns a schema in which null is valid too.
func orNull(schema object) object {
	name, hasType := schema["type"].(string)
	if !hasType {
		return object{"anyOf": []object{schema, {"type": "null"}}}
	}
	schema["type"] = []string{name, "null"}
	if enum, ok := schema["enum"].([]any); ok {
		schema["enum"] = append(slices.Clone(enum), nil)
	}
	return schema
}

// applyTo adds the keyword of JSON Schema that corresponds to a rule. Rules without such a keyword are ignored.
func (r rule) applyTo(schema object) {
	number, _ := strconv.ParseInt(r.argument, 10, 64) // 0 for rules without a number, which do not use it
	isText := schema["type"] == "string"
	switch r.name {
	case "nonempty":
		if isText && schema["minLength"] == nil && schema["format"] == nil { // a text with a format is never empty
			schema["minLength"] = 1
		}
	case "min":
		if isText {
			schema["minLength"] = number
		} else {
			schema["minimum"] = number
		}
	case "max", "atMost": // they differ only in the error for a value of a wrong type
		if isText {
			schema["maxLength"] = number
		} else {
			schema["maximum"] = number
		}
	case "arrayMin":
		schema["minItems"] = number
	case "arrayMax":
		schema["maxItems"] = number
	case "enum":
		schema["enum"] = enumOf(strings.Split(r.argument, ";"))
	case "uuid", "pathUUID":
		schema["format"] = "uuid"
	case "eachUUID":
		if items, ok := schema["items"].(object); ok {
			items["format"] = "uuid"
		}
	case "email":
		schema["format"] = "email"
	case "language":
		schema["maxLength"] = protocol.MaxLanguageTag
	case "emojiName":
		schema["maxLength"] = protocol.MaxEmojiName
	case "pattern":
		schema["pattern"] = r.argument
	case "queryInt": // its argument is the default
		schema["default"] = number
	case "int", "whole": // integers of 32 and 64 bits; the schema does not state the size
		schema["type"] = "integer"
	}
}
