package undo

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// Present is the state that an inverse starts from.
type Present struct {
	Fields map[string]any // that the audit log compares, as decoded JSON
	Now    time.Time

	Roles      []string // the IDs of the community's roles
	MemberRole string
	Places     []Place // of the categories, or of the channels with the type of the entry's channel
	ForumTags  []protocol.ForumTag
	URLHolder  *protocol.UserID // who has made the URL of the entry's webhook

	// The timeout that the entry's user would have without the actions to undo. It may be over.
	EarlierTimeoutEnd    time.Time
	EarlierTimeoutReason *string
}

// Place is where a channel or category is listed. Positions count on across categories.
type Place struct {
	ID       string
	Category any
	Position float64
}

// Add takes over the fields of a subject. Like the audit log, it ignores the objects that group them.
func (p *Present) Add(subject map[string]any) {
	if p.Fields == nil {
		p.Fields = map[string]any{}
	}
	for name, value := range subject {
		if group, isGroup := value.(map[string]any); isGroup && (name == "settings" || name == "forum") {
			p.Add(group)
		} else {
			p.Fields[name] = value
		}
	}
}

// AddThread takes over the fields of a thread, which no query can read while its channel writes behind.
func (p *Present) AddThread(t protocol.NamedThread) {
	fields := map[string]any{"threadName": t.Name, "locked": t.Locked, "solved": t.Solved}
	if t.AnswerID != nil {
		fields["acceptedAnswer"] = t.AnswerID.String()
	}
	var tags []any
	for _, tag := range p.ForumTags {
		if slices.Contains(t.TagIDs, tag.ID) {
			tags = append(tags, tag.Name)
		}
	}
	fields["tags"] = tags
	p.Add(fields)
}

func decode(value json.RawMessage) (decoded any) {
	_ = json.Unmarshal(value, &decoded) // fails only for an absent value
	return decoded
}

func listOf(value any) []any {
	list, _ := value.([]any)
	return list
}

func textOf(value any) string {
	text, _ := value.(string)
	return text
}

func isUnset(value any) bool { return value == nil || reflect.ValueOf(value).IsZero() }

func isSame(a, b any) bool { return isUnset(a) && isUnset(b) || reflect.DeepEqual(a, b) }

// stillHas reports whether nobody has changed a field since.
func (p Present) stillHas(c protocol.AuditChange) bool {
	return isSame(p.Fields[c.Field], decode(c.After))
}

// rewound is the present without the changes of one entry.
type rewound struct {
	Present
	entry   protocol.AuditEntry
	old     map[string]any
	changed []string
}

func rewind(e protocol.AuditEntry, p Present) rewound {
	r := rewound{Present: p, entry: e, old: maps.Clone(p.Fields)}
	for _, c := range e.Changes {
		old := decode(c.Before)
		switch isList := listOf(old) != nil || listOf(decode(c.After)) != nil; {
		case c.Of != nil:
			continue
		case isList:
			if old = oldList(p.Fields[c.Field], c); slices.EqualFunc(listOf(old), listOf(p.Fields[c.Field]), isSame) {
				continue
			}
		case !p.stillHas(c):
			continue
		}
		r.old[c.Field] = old
		r.changed = append(r.changed, c.Field)
	}
	return r
}

// Remains reports whether a field still has what an entry has changed it to.
func Remains(e protocol.AuditEntry, p Present) bool {
	return slices.ContainsFunc(rewind(e, p).changed, func(field string) bool {
		_, isOfSubject := p.Fields[field] // the entry can also have values of the request
		// A bot's own role returns with a new ID. If another role can't be given, its request fails.
		return isOfSubject && field != "roles"
	})
}

// keyOf identifies an item of a list, also after an edit.
func keyOf(item any) string {
	if object, isObject := item.(map[string]any); isObject {
		item = object["id"]
	}
	return fmt.Sprint(item)
}

func keysOf(list []any) map[string]bool {
	keys := make(map[string]bool, len(list))
	for _, item := range list {
		keys[keyOf(item)] = true
	}
	return keys
}

// among returns the items of list that other has too.
func among(list, other []any) []any {
	keys := keysOf(other)
	return slices.DeleteFunc(slices.Clone(list), func(item any) bool { return !keys[keyOf(item)] })
}

// oldList takes one change out of a list, and keeps the later ones. The old items get the places of the changed ones.
func oldList(presentList any, c protocol.AuditChange) []any {
	present, before, after := listOf(presentList), listOf(decode(c.Before)), listOf(decode(c.After))
	isReordered := len(before) == len(after) &&
		!slices.ContainsFunc(before, func(b any) bool { return !slices.ContainsFunc(after, func(a any) bool { return isSame(a, b) }) })
	if isReordered {
		if !reflect.DeepEqual(among(present, after), among(after, present)) {
			return present
		}
		before = among(before, present)
	}
	list, changed := []any{}, keysOf(slices.Concat(before, after))
	for _, item := range present {
		if !changed[keyOf(item)] {
			list = append(list, item)
		} else if len(before) > 0 {
			list, before = append(list, before[0]), before[1:]
		}
	}
	return append(list, before...)
}

func changeOf(changes []protocol.AuditChange, field string, of protocol.AnyID) protocol.AuditChange {
	for _, c := range changes {
		if c.Field == field && protocol.ValueOr(c.Of, protocol.AnyID{}) == of {
			return c
		}
	}
	return protocol.AuditChange{}
}

func change(e protocol.AuditEntry, field string) protocol.AuditChange {
	return changeOf(e.Changes, field, protocol.AnyID{})
}

func textsOf(list []any) []string {
	texts := make([]string, len(list))
	for i, item := range list {
		texts[i] = textOf(item)
	}
	return texts
}

func decodeList(list json.RawMessage) []string { return textsOf(listOf(decode(list))) }
