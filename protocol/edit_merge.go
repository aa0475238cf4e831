package protocol

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// Base has the values that a client had read before its user changed them. It keeps two users who edit the same settings from
// undoing each other's changes. The edge builds it from the field "base" of a request.
type Base struct {
	// Fields has an entry for each field that the request sends, by JSON name, such as "name" or "rule.words". The entry is
	// empty if the base lacks the field.
	Fields map[string]json.RawMessage
}

// Merge changes *req, so that carrying it out applies only what its user has changed. It does nothing if b is nil.
//
//   - A field that is absent, or equal to its base, keeps the stored value.
//   - A list gains and loses the elements by which it differs from its base.
//   - Any other change gets ErrEditConflict, unless the stored value equals the base or the new value.
//   - A field without a base is written as it is.
//
// All empty values are equal: null, "", 0, false and []. The JSON of stored has the current values under the request's names; of
// several, the last one with a name counts. The error repeats these values, so pass only what the caller may see, and check the
// permissions first. Nothing else may change the values between Merge and the write.
//
// The tag merge describes a field of the request: "whole" is a list whose order matters, "ignoreCase" a text, and "optional" a
// field without a pointer whose zero value means that it is absent.
func (b *Base) Merge(req any, stored ...any) error {
	if b == nil {
		return nil
	}
	current, err := jsonFields(stored...)
	if err != nil {
		return err
	}
	conflicts := map[string]any{}
	if err = b.mergeFields(reflect.ValueOf(req).Elem(), "", current, conflicts); err != nil || len(conflicts) == 0 {
		return err
	}
	encoded, err := json.Marshal(conflicts)
	if err != nil {
		return err
	}
	return ErrEditConflict.With(ErrorDetails{Current: encoded})
}

// MergeRead is Merge for values that must be read from Postgres. It calls read only if there is a base.
func (b *Base) MergeRead(req any, read func() (stored any, err error)) error {
	if b == nil {
		return nil
	}
	stored, err := read()
	if err != nil {
		return err
	}
	return b.Merge(req, stored)
}

func jsonFields(objects ...any) (map[string]json.RawMessage, error) {
	fields := map[string]json.RawMessage{}
	for _, object := range objects {
		var own map[string]json.RawMessage
		encoded, err := json.Marshal(object)
		if err == nil {
			err = json.Unmarshal(encoded, &own)
		}
		if err != nil {
			return nil, fmt.Errorf("encode the stored values: %w", err)
		}
		maps.Copy(fields, own)
	}
	return fields, nil
}

// MergesByField reports whether a field of a request is an object whose own fields are merged one by one.
func MergesByField(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && !IsPatch(reflect.Zero(t).Interface())
}

// mergeFields adds the stored values that conflict with the request to conflicts.
func (b *Base) mergeFields(req reflect.Value, prefix string, stored map[string]json.RawMessage, conflicts map[string]any) error {
	for field, value := range req.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "-" || field.Tag.Get("path") != "" {
			continue
		}
		if MergesByField(field.Type) {
			inner, err := jsonFields(stored[name])
			if err == nil {
				err = b.mergeFields(value, prefix+name+".", inner, conflicts)
			}
			if err != nil {
				return err
			}
			continue
		}
		f := editedField{name: name, tag: field.Tag, field: value, value: value}
		if IsPatch(value.Interface()) {
			f.value = value.FieldByName("Value")
		}
		base, isSent := b.Fields[prefix+name]
		if err := f.merge(isSent, base, stored[name], conflicts); err != nil {
			return err
		}
	}
	return nil
}

type editedField struct {
	name  string
	tag   reflect.StructTag
	field reflect.Value
	value reflect.Value // the field, or the value of a Patch
}

func (f editedField) merge(isSent bool, encodedBase, encodedStored json.RawMessage, conflicts map[string]any) error {
	isOptional := f.value.Kind() == reflect.Pointer || f.tag.Get("merge") == "optional"
	if isOptional && f.field.IsZero() || isSent && len(encodedBase) == 0 {
		return nil
	}
	stored, err := f.decode(encodedStored)
	if err != nil {
		return fmt.Errorf("decode the stored %s: %w", f.name, err)
	}
	base, err := f.decode(encodedBase)
	if err != nil {
		return Invalid([]FieldError{{Field: BaseField, Rule: "isValid", Message: BaseField + "." + f.name + " is not valid"}})
	}
	isUnchanged := !isSent || f.equal(f.value, base)
	switch {
	case isUnchanged && isOptional:
		f.field.SetZero()
	case isUnchanged:
		f.value.Set(stored)
	case f.equal(stored, base), f.equal(stored, f.value): // the request is right as it is
	case !f.mergeList(base, stored):
		conflicts[f.name] = stored.Interface()
	}
	return nil
}

// decode returns a value of the field's type, which is zero if encoded is empty.
func (f editedField) decode(encoded json.RawMessage) (reflect.Value, error) {
	v := reflect.New(f.value.Type())
	if len(encoded) == 0 {
		return v.Elem(), nil
	}
	return v.Elem(), json.Unmarshal(encoded, v.Interface())
}

func (f editedField) equal(a, b reflect.Value) bool {
	if f.tag.Get("merge") == "ignoreCase" {
		return strings.EqualFold(canonicalJSON(a), canonicalJSON(b))
	}
	return canonicalJSON(a) == canonicalJSON(b)
}

// canonicalJSON returns "" for every empty value.
func canonicalJSON(v reflect.Value) string {
	v = reflect.Indirect(v)
	if !v.IsValid() || v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0 {
		return ""
	}
	encoded, _ := json.Marshal(v.Interface()) // cannot fail: the value was decoded from JSON
	return string(encoded)
}

// mergeList applies the difference between the field and base to stored, and sets the field to the result. New elements come last.
// It reports false if the field is no such list, if both users have changed one element, or if the result breaks a limit.
func (f editedField) mergeList(base, stored reflect.Value) bool {
	listType := f.value.Type()
	if listType.Kind() == reflect.Pointer {
		listType = listType.Elem()
	}
	if listType.Kind() != reflect.Slice || f.tag.Get("merge") == "whole" {
		return false
	}
	_, before := elementsOf(base)
	storedKeys, theirs := elementsOf(stored)
	sentKeys, mine := elementsOf(f.value)
	merged := reflect.MakeSlice(listType, 0, len(storedKeys))
	addedKeys := slices.DeleteFunc(sentKeys, func(key string) bool { return theirs[key].exists() })
	for _, key := range slices.Concat(storedKeys, addedKeys) {
		chosen := mine[key]
		switch {
		case chosen.content == before[key].content:
			chosen = theirs[key]
		case theirs[key].content != before[key].content && theirs[key].content != chosen.content:
			return false
		}
		if chosen.exists() {
			merged = reflect.Append(merged, chosen.value)
		}
	}
	if f.value.Kind() == reflect.Pointer {
		f.value.Set(reflect.New(listType)) // the old list may be shared with the command
	}
	reflect.Indirect(f.value).Set(merged)
	return f.allowsLength(merged.Len())
}

func (f editedField) allowsLength(length int) bool {
	return !slices.ContainsFunc(SplitRules(f.tag.Get("rule")), func(rule string) bool {
		rule, _, _ = strings.Cut(rule, "|")
		name, argument, _ := strings.Cut(rule, "=")
		limit, _ := strconv.Atoi(argument)
		return name == "arrayMax" && length > limit || name == "arrayMin" && length < limit
	})
}

// listElement is zero for an element that a list lacks.
type listElement struct {
	value   reflect.Value
	content string
}

func (e listElement) exists() bool { return e.value.IsValid() }

// elementsOf returns the distinct elements of a list, and their keys in order. The key is the ID of an element, or else its content.
func elementsOf(list reflect.Value) (keys []string, byKey map[string]listElement) {
	byKey = map[string]listElement{}
	if list = reflect.Indirect(list); !list.IsValid() {
		return nil, byKey
	}
	for _, value := range list.Seq2() {
		element := value.Interface()
		if mapping, ok := element.(RoleMapping); ok {
			mapping.CommunityID = nil // only replies need to have it
			element = mapping
		}
		content, _ := json.Marshal(element) // cannot fail: the list was decoded from JSON
		key := string(content)
		if tag, ok := element.(ForumTag); ok && !tag.ID.IsZero() {
			key = tag.ID.String()
		}
		if !byKey[key].exists() {
			keys = append(keys, key)
			byKey[key] = listElement{value, string(content)}
		}
	}
	return keys, byKey
}
