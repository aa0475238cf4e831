package apidocs

import (
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/swaggest/jsonschema-go"

	"github.com/rookery-chat/rookery/protocol"
)

// componentPrefix begins references to the named schemas of the document.
const componentPrefix = "#/components/schemas/"

// schemas makes JSON schemas of Go types. Named structs become components of the document, to which other schemas
// refer.
type schemas struct {
	reflector  jsonschema.Reflector
	components map[string]object // by name; if both requests and replies use a type, the schema built last wins
	err        error             // the first error that occurred
}

func newSchemas() *schemas { return &schemas{components: map[string]object{}} }

// Values for the argument isRequest of schemas.of.
const (
	inRequest = true
	inReply   = false
)

// of returns the schema of a type. In a request, the validation rules of the fields say which fields are required and
// which values are valid. In a reply, the rules are ignored, and every field is required unless its JSON tag has
// omitempty or omitzero.
func (s *schemas) of(t reflect.Type, isRequest bool) object {
	if special := specialSchema(t); special != nil {
		return s.toMap(*special)
	}
	schema, err := s.reflector.Reflect(reflect.New(t).Elem().Interface(),
		jsonschema.DefinitionsPrefix(componentPrefix),
		jsonschema.RootRef, // if t is a named struct, the result is only a reference to its component
		jsonschema.InterceptDefName(func(t reflect.Type, _ string) string { return componentName(t) }),
		jsonschema.CollectDefinitions(s.collect), // called with the schema of each named type
		jsonschema.InterceptProp(func(p jsonschema.InterceptPropParams) error { return completeProperty(p, isRequest) }),
	)
	if err != nil && s.err == nil {
		s.err = fmt.Errorf("schema of %v: %w", t, err)
	}
	return s.toMap(schema)
}

// collect adds the schema of a named type to the components. It skips protocol.Patch and the types that specialSchema
// knows, because their schemas are inlined wherever they are used.
func (s *schemas) collect(name string, schema jsonschema.Schema) {
	if t := schema.ReflectType; t != nil && (specialSchema(t) != nil || isPatch(t)) {
		return
	}
	s.add(name, s.toMap(schema))
}

// add adds a component and returns a reference to it.
func (s *schemas) add(name string, schema object) object {
	s.components[name] = schema
	return object{"$ref": componentPrefix + name}
}

// toMap converts a schema to a plain JSON object for the document.
func (s *schemas) toMap(schema jsonschema.Schema) object {
	m, err := schema.ToSchemaOrBool().ToSimpleMap()
	if err != nil && s.err == nil {
		s.err = err
	}
	return m
}

// componentName returns the name of a type's schema in the components. Usually that is the Go name followed by "Dto".
func componentName(t reflect.Type) string {
	return schemaName(invalidInNames.ReplaceAllString(dereference(t).Name(), "_"))
}

var invalidInNames = regexp.MustCompile(`[^A-Za-z0-9._-]+`)

// dereference returns the type that t points to, through any number of pointers. It returns other types unchanged.
func dereference(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// isPatch reports whether a type is a protocol.Patch: a new value, null to remove the old one, or absent for no change.
func isPatch(t reflect.Type) bool { return protocol.IsPatch(reflect.Zero(dereference(t)).Interface()) }

// specialSchema returns the schema of a type that encodes itself as JSON, such as ids and times,
// or of a slice of such a type. It returns nil for all other types.
func specialSchema(t reflect.Type) *jsonschema.Schema {
	t = dereference(t)
	s := &jsonschema.Schema{}
	switch {
	case t == reflect.TypeFor[protocol.Instant]():
		s.WithType(jsonschema.String.Type()).WithFormat("date-time")
	case t.Kind() == reflect.Array && t.Len() == 16 && t.Elem().Kind() == reflect.Uint8: // an id
		s.WithType(jsonschema.String.Type()).WithFormat("uuid")
	case t == reflect.TypeFor[protocol.Action]():
		s.WithType(jsonschema.String.Type()).WithEnum(actionNames...)
	case t == reflect.TypeFor[protocol.ActionSet]():
		return arrayOf(specialSchema(reflect.TypeFor[protocol.Action]()))
	case t == rawJSON:
		s.WithType(jsonschema.Object.Type())
	case t.Kind() == reflect.Slice && specialSchema(t.Elem()) != nil:
		return arrayOf(specialSchema(t.Elem()))
	default:
		return nil
	}
	return s
}

func arrayOf(items *jsonschema.Schema) *jsonschema.Schema {
	s := &jsonschema.Schema{}
	s.WithType(jsonschema.Array.Type())
	s.WithItems(*(&jsonschema.Items{}).WithSchemaOrBool(items.ToSchemaOrBool()))
	return s
}

// rawJSON is the type of fields whose JSON the server does not decode. They contain an object, null, or the spans of a
// message: the parts of its text.
var rawJSON = reflect.TypeFor[json.RawMessage]()

// spansSchema returns the schema for fields of the type rawJSON that contain the spans of a message.
func spansSchema() jsonschema.Schema {
	ref := componentPrefix + componentName(reflect.TypeFor[protocol.Span]())
	return *arrayOf(&jsonschema.Schema{Ref: &ref})
}

// actionNames are the names of all permissions, such as "KICK_USER".
var actionNames = func() (names []any) {
	for _, a := range protocol.AllActions() {
		names = append(names, a.String())
	}
	return names
}()

// basicSchema returns the schema of a string, a boolean or a number. For all other types it returns a schema that
// allows every value.
func basicSchema(t reflect.Type) (s jsonschema.Schema) {
	switch dereference(t).Kind() {
	case reflect.String:
		s.WithType(jsonschema.String.Type())
	case reflect.Bool:
		s.WithType(jsonschema.Boolean.Type())
	case reflect.Int, reflect.Int64:
		s.WithType(jsonschema.Integer.Type())
	case reflect.Float64:
		s.WithType(jsonschema.Number.Type())
	default:
	}
	return s
}

// valueType returns the type that clients see in a field: *T for a protocol.Patch[T], otherwise the field's own type.
func valueType(field reflect.StructField) reflect.Type {
	if !isPatch(field.Type) {
		return field.Type
	}
	value, _ := field.Type.FieldByName("Value")
	return value.Type
}

// fieldSchema returns the schema of a field's value. Usually that is p.PropertySchema, which the library has derived from
// the Go type. The exceptions are fields whose JSON differs from their Go type.
func fieldSchema(p jsonschema.InterceptPropParams) jsonschema.Schema {
	t := valueType(p.Field)
	switch special := specialSchema(t); {
	case t == rawJSON && p.Name == "spans":
		return spansSchema()
	case t != rawJSON && p.Name == "actions": // a list of permissions, even where the Go type is []string
		return *specialSchema(reflect.TypeFor[protocol.ActionSet]())
	case special != nil:
		return *special
	case isPatch(p.Field.Type): // a Patch of a struct or of an ordinary slice allows every value
		return basicSchema(t)
	}
	return *p.PropertySchema
}

// completeProperty sets the schema of a field, and decides whether the field is required and whether it may be null.
func completeProperty(p jsonschema.InterceptPropParams, isRequest bool) error {
	if !p.Processed || p.ParentSchema == nil { // the reflector calls twice: before and after it builds the field's schema
		return nil
	}
	*p.PropertySchema = fieldSchema(p)
	p.PropertySchema.RemoveType(jsonschema.Null) // the reflector allows null in every map and slice; we decide that below
	t := valueType(p.Field)
	isRawObject := t == rawJSON && p.Name != "spans"
	isNullable := t.Kind() == reflect.Pointer || isRawObject
	if isRequest {
		applyRules(p, isNullable)
	} else {
		applyJSONTag(p, isNullable)
	}
	return nil
}

// applyJSONTag makes a reply's field required unless the encoder may omit it, and allows null if the encoder may write null.
func applyJSONTag(p jsonschema.InterceptPropParams, isNullable bool) {
	omitsEmpty := strings.Contains(p.Field.Tag.Get("json"), ",omit") // omitempty or omitzero
	if !omitsEmpty {
		p.ParentSchema.Required = append(p.ParentSchema.Required, p.Name)
	}
	t := valueType(p.Field)
	isDoublePointer := t.Kind() == reflect.Pointer && t.Elem().Kind() == reflect.Pointer
	nilBecomesNull := isNullable && !omitsEmpty
	if nilBecomesNull || isDoublePointer { // a pointer to a nil pointer becomes null even with omitempty
		allowNull(p.PropertySchema)
	}
}

// applyRules adds the validation rules of a request's field to its schema. A field with rules is
// required unless one of them says otherwise.
func applyRules(p jsonschema.InterceptPropParams, isNullable bool) {
	rules := p.Field.Tag.Get("rule")
	isRequired := rules != ""
	for _, rule := range protocol.SplitRules(rules) {
		rule, _, _ = strings.Cut(rule, "|") // drop the error message: a rule is name[=argument][|message]
		name, argument, _ := strings.Cut(rule, "=")
		switch name {
		case "optional", "optionalBlank": // the server treats null like an absent field
			isRequired, isNullable = false, true
		case "queryInt", "queryOffset", "queryWindow", "queryUUID": // query parameters that clients may omit
			isRequired = false
		}
		applyRule(p.PropertySchema, name, argument)
	}
	if isRequired {
		p.ParentSchema.Required = append(p.ParentSchema.Required, p.Name)
	}
	// Parameters of the path or the query cannot be null. This package adds the tag "parameter" to their fields.
	isParameter := p.Field.Tag.Get("parameter") != ""
	if isNullable && !isRequired && !isParameter {
		allowNull(p.PropertySchema)
	}
}

// allowNull changes a schema so that null is valid too.
func allowNull(s *jsonschema.Schema) {
	switch {
	case s.Ref != nil:
		var null, ref jsonschema.Schema
		null.WithType(jsonschema.Null.Type())
		ref.Ref, s.Ref = s.Ref, nil
		s.AnyOf = []jsonschema.SchemaOrBool{ref.ToSchemaOrBool(), null.ToSchemaOrBool()}
	case s.Type != nil && s.Type.SimpleTypes != nil: // a single type: "string" becomes ["string", "null"]
		s.Type = (&jsonschema.Type{}).WithSliceOfSimpleTypeValues(*s.Type.SimpleTypes, jsonschema.Null)
		if s.Enum != nil {
			s.Enum = append(slices.Clone(s.Enum), nil)
		}
	}
}

// applyRule adds the keyword of JSON Schema that corresponds to a rule. Rules without such a keyword are ignored.
func applyRule(s *jsonschema.Schema, name, argument string) {
	number, _ := strconv.ParseInt(argument, 10, 64) // 0 for rules without a number, which do not use it
	bound := float64(number)
	isText := s.HasType(jsonschema.String)
	switch name {
	case "nonempty":
		if isText && s.MinLength == 0 && s.Format == nil { // a text with a format is never empty
			s.MinLength = 1
		}
	case "min":
		if isText {
			s.MinLength = number
		} else {
			s.Minimum = &bound
		}
	case "max", "atMost": // they differ only in the error for a value of a wrong type
		if isText {
			s.MaxLength = &number
		} else {
			s.Maximum = &bound
		}
	case "arrayMin":
		s.MinItems = number
	case "arrayMax":
		s.MaxItems = &number
	case "enum":
		s.Enum = nil
		for v := range strings.SplitSeq(argument, ";") {
			s.Enum = append(s.Enum, v)
		}
	case "uuid", "pathUUID":
		s.WithFormat("uuid")
	case "eachUUID": // sets the format in the schema of the array's elements, if there is such a schema
		if s.Items != nil && s.Items.SchemaOrBool != nil && s.Items.SchemaOrBool.TypeObject != nil {
			s.Items.SchemaOrBool.TypeObject.WithFormat("uuid")
		}
	case "email":
		s.WithFormat("email")
	case "language":
		s.WithMaxLength(protocol.MaxLanguageTag)
	case "pattern":
		s.WithPattern(argument)
	case "queryInt": // its argument is the default
		s.WithDefault(number)
	case "int", "whole": // integers of 32 and 64 bits; the schema does not state the size
		s.WithType(jsonschema.Integer.Type())
	}
}
