package archive

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/actors/importer"
)

// KindField is the kind under which the report counts fields that a source does not read.
const KindField importer.Kind = "fields"

// maxFieldNames is how many different fields the report names, because each gets a line of its own.
const maxFieldNames = 200

// UnreadFields reports the fields of a record that have content, but no place in the struct into which a source decodes
// the record. So a field that a newer version of the other server adds is not lost silently.
type UnreadFields struct {
	ignored         map[string]bool
	ignoredPrefixes []string
	raw             map[string]any
	structs         map[reflect.Type]map[string]reflect.Type // the types of the fields, by their names in JSON
	named           map[string]bool                          // the paths that the report has named
}

// NewUnreadFields returns the reporter for one export.
//
// ignored lists, separated by white space, the names of fields that are not worth a report at any level: internal ids,
// counters, and copies of what is imported. A "*" at the end of a name stands for any text.
//
// raw is for lists that a struct keeps as json.RawMessage: it maps the name of the field to a value of the type of its
// elements. The content of other raw fields counts as read.
func NewUnreadFields(ignored string, raw map[string]any) *UnreadFields {
	u := &UnreadFields{
		ignored: map[string]bool{}, raw: raw, structs: map[reflect.Type]map[string]reflect.Type{}, named: map[string]bool{},
	}
	for name := range strings.FieldsSeq(ignored) {
		if prefix, isPrefix := strings.CutSuffix(name, "*"); isPrefix {
			u.ignoredPrefixes = append(u.ignoredPrefixes, prefix)
		} else {
			u.ignored[name] = true
		}
	}
	return u
}

// Report reports the unread fields of one record. Decode must have accepted data for the value that to points to. kind
// says what the record is. A nil UnreadFields reports nothing.
func (u *UnreadFields) Report(out importer.Output, location string, kind importer.Kind, data []byte, to any) {
	if _, isDiscarded := out.(Discard); u == nil || isDiscarded {
		return
	}
	var paths []string
	u.find(gjson.ParseBytes(data), reflect.TypeOf(to), nil, &paths)
	for _, path := range paths {
		out.LeaveOut(location, KindField, "the field "+path+" of "+string(kind)+" is not imported")
	}
}

// find appends the paths of the unread fields in value to found, each once. parents are the fields that enclose value.
func (u *UnreadFields) find(value gjson.Result, t reflect.Type, parents []string, found *[]string) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || value.Type != gjson.JSON {
		return
	}
	isList, fields := value.IsArray(), u.fieldsOf(t)
	value.ForEach(func(key, inner gjson.Result) bool {
		fieldType, isRead := fields[key.Str]
		switch {
		case isList:
			u.find(inner, t, parents, found)
		case isRead && inner.Type == gjson.JSON:
			u.find(inner, fieldType, append(parents, key.Str), found)
		case !isRead && !u.ignores(key.Str) && hasContent(inner):
			if path := u.pathOf(append(parents, key.Str)); !slices.Contains(*found, path) {
				*found = append(*found, path)
			}
		}
		return true
	})
}

func (u *UnreadFields) ignores(name string) bool {
	return u.ignored[name] || slices.ContainsFunc(u.ignoredPrefixes, func(p string) bool { return strings.HasPrefix(name, p) })
}

func (u *UnreadFields) fieldsOf(t reflect.Type) map[string]reflect.Type {
	fields, known := u.structs[t]
	if known {
		return fields
	}
	fields = map[string]reflect.Type{}
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if element, isRaw := u.raw[name]; isRaw {
			fields[name] = reflect.TypeOf(element)
		} else if name != "" {
			fields[name] = f.Type
		}
	}
	u.structs[t] = fields
	return fields
}

// plainField matches the names of fields that are safe in a terminal.
var plainField = regexp.MustCompile(`^[\w-]{1,60}$`)

// pathOf returns how the report names a field, such as "profile.phone".
func (u *UnreadFields) pathOf(names []string) string {
	const unnamed = "with another name"
	if !plainField.MatchString(names[len(names)-1]) { // the others come from structs
		return unnamed
	}
	path := `"` + strings.Join(names, ".") + `"`
	if !u.named[path] && len(u.named) == maxFieldNames {
		return unnamed
	}
	u.named[path] = true
	return path
}

// hasContent reports whether a value has anything but null, false, 0 and empty texts.
func hasContent(value gjson.Result) bool {
	if value.Type != gjson.JSON {
		return value.Type == gjson.True || value.Num != 0 || value.Str != ""
	}
	found := false
	value.ForEach(func(_, inner gjson.Result) bool {
		found = hasContent(inner)
		return !found
	})
	return found
}
