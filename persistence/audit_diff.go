package persistence

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxAuditItems = 250 // of one list in an entry
	maskedSecret  = "********"
)

// diffValues returns the changes between two decoded JSON values of the field that at names. Objects are compared key
// by key. Of a field whose name ends with "Secret", the result says only that it has changed.
func diffValues(at protocol.AuditChange, before, after any) []protocol.AuditChange {
	oldObject, wasObject := before.(map[string]any)
	newObject, isObject := after.(map[string]any)
	oldList, wasList := before.([]any)
	newList, isList := after.([]any)
	switch {
	case reflect.DeepEqual(before, after), isUnset(before) && isUnset(after):
		return nil
	case strings.HasSuffix(at.Field, "Secret"):
		before, after = mask(before), mask(after)
	case wasObject || isObject:
		return diffObjects(at, oldObject, newObject)
	case wasList || isList:
		removed, added := missingItems(oldList, newList), missingItems(newList, oldList)
		if isReordered := len(removed)+len(added) == 0; isReordered {
			removed, added = oldList, newList
		}
		at.Omitted = max(len(removed)-maxAuditItems, 0) + max(len(added)-maxAuditItems, 0)
		before, after = removed[:min(len(removed), maxAuditItems)], added[:min(len(added), maxAuditItems)]
	}
	at.Before, at.After = encodeAuditValue(before), encodeAuditValue(after)
	return []protocol.AuditChange{at}
}

// diffObjects treats a key as the name of a field, or as AuditChange.Of if it is an ID.
func diffObjects(at protocol.AuditChange, before, after map[string]any) (changes []protocol.AuditChange) {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(before)), maps.Keys(after))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		inner := at
		if id, err := protocol.ParseID[protocol.AnyID](key); err == nil {
			inner.Of = &id
		} else {
			inner.Field = key
		}
		if at.Field == "overrides" && at.Of == nil {
			inner.Previous = encodeAuditValue(before[key])
		}
		changes = append(changes, diffValues(inner, before[key], after[key])...)
	}
	return changes
}

// isUnset keeps empty values out of the entries of things that are created or deleted.
func isUnset(v any) bool {
	list, isList := v.([]any)
	return v == nil || v == false || v == "" || v == 0.0 || isList && len(list) == 0
}

func mask(secret any) any {
	if isUnset(secret) {
		return nil
	}
	return maskedSecret
}

// missingItems returns the items of list that other lacks.
func missingItems(list, other []any) (missing []any) {
	inOther := make(map[string]bool, len(other))
	for _, item := range other {
		inOther[string(encodeAuditValue(item))] = true
	}
	for _, item := range list {
		if !inOther[string(encodeAuditValue(item))] {
			missing = append(missing, item)
		}
	}
	return missing
}

// encodeAuditValue returns nil in place of null.
func encodeAuditValue(v any) json.RawMessage {
	text, err := json.Marshal(v)
	if err != nil || string(text) == "null" {
		return nil
	}
	return text
}

// asJSONValue converts a Go value into the form that diffValues compares.
func asJSONValue(v any) (decoded any) {
	_ = json.Unmarshal(encodeAuditValue(v), &decoded) // fails only for nil
	return decoded
}
