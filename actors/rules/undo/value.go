package undo

import (
	"cmp"
	"maps"
	"math"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// A setting comes back by repeating its operation with the old values. That needs no code if the request and the audit log
// call a field the same.

// loggedAs has the fields of the audit log, by the other name that requests have for them.
var loggedAs = map[string]string{
	"answerId": "acceptedAnswer", "avatar": "iconFile", "avatarId": "avatarFile", "banner": "bannerFile", "categoryId": "category",
	"channelId": "channel", "coverId": "coverFile", "group": "roleGroup", "includesBots": "publishesBots",
	"includesEarlier": "publishesEarlier", "isPrivate": "private", "joinChannelId": "joinChannel", "memberIds": "members",
	"newChannelId": "channel", "required": "approvalRequired", "roleIds": "roleOrder", "showsGuidelines": "publishesGuidelines",
	"slowmodeInThreads": "slowModeInThreads", "slowmodeSeconds": "slowModeSeconds", "status": "eventStatus",

	"publication.set language": "pageLanguage", "thread.update name": "threadName",
}

// source says which fields of the audit log give a field of a request.
type source struct {
	fields []string
	value  func(rewound) any // nil: the first field has it
}

// computed has the fields that requests want in another form.
var computed = map[string]source{
	"actions":      {[]string{"permissions"}, nil},
	"exactActions": {[]string{"permissions"}, func(rewound) any { return true }},
	"replyInThreads": {[]string{"permissions"}, func(r rewound) any {
		return slices.Contains(listOf(r.old["permissions"]), any(protocol.ActionReplyInThreads.String()))
	}},
	"questions": {[]string{"questions"}, func(r rewound) any {
		return strings.FieldsFunc(textOf(r.old["questions"]), func(c rune) bool { return c == '\n' })
	}},
	"restoresAudience": {[]string{"private"}, func(rewound) any { return true }},
	"pauseSeconds":     secondsUntil("invitesPausedUntil"),
	"holdSeconds":      secondsUntil("holdUntil"),
	"beforeId":         {[]string{"position"}, rewound.follower},
	"tagIds":           {[]string{"tags"}, rewound.tagIDs},
	"schedule": {
		[]string{"startsAt", "endsAt", "timeZone", "repeat", "repeatInterval", "repeatWeekdays", "repeatWeek", "repeatLastDate"},
		rewound.schedule,
	},
}

func sourceOf(op *protocol.Operation, name string) source {
	if s, isComputed := computed[name]; isComputed {
		return s
	}
	return source{fields: []string{cmp.Or(loggedAs[op.Name+" "+name], loggedAs[name], name)}}
}

// oldValues repeats operations with the values from before an entry.
func oldValues(ops ...*protocol.Operation) Inverse {
	return Inverse{ops: ops, Requests: func(e protocol.AuditEntry, p Present) (requests []Request) {
		r := rewind(e, p)
		for _, op := range ops {
			// An earlier operation may have reset what the entry didn't change.
			isWhole := op.Method != http.MethodPatch || len(requests) > 0
			if fields, isChanged := r.fieldsFor(op, op.Request(), isWhole); isChanged || len(requests) > 0 {
				requests = append(requests, apartFromFiles(op, fields)...)
			}
		}
		return requests
	}}
}

// fieldsFor returns the changed fields of a request, or all of them.
func (r rewound) fieldsFor(op *protocol.Operation, request reflect.Type, isWhole bool) (fields map[string]any, isChanged bool) {
	fields = map[string]any{}
	for field := range request.Fields() {
		name := jsonName(field)
		if field.Type == reflect.TypeFor[protocol.AutoModSettings]() {
			fields[name], isChanged = r.fieldsFor(op, field.Type, isWhole)
			continue
		}
		s := sourceOf(op, name)
		differs := slices.ContainsFunc(s.fields, func(f string) bool { return slices.Contains(r.changed, f) })
		value, isKnown := r.old[s.fields[0]]
		switch {
		case isID(field):
			if now := r.Fields[s.fields[0]]; now != nil { // the channel to which a webhook has moved
				fields[name] = now
			}
			continue
		case !differs && (!isWhole || !isKnown):
			continue
		case s.value != nil:
			value = s.value(r)
		case isUnset(value) && !canBeEmpty(field):
			continue
		case value == nil:
			value = emptyValue(field.Type)
		}
		fields[name], isChanged = value, isChanged || differs
	}
	return fields, isChanged
}

func canBeEmpty(field reflect.StructField) bool {
	rule := field.Tag.Get("rule")
	needsText := field.Type == reflect.TypeFor[*string]() && strings.Contains(rule, "nonempty")
	return !needsText && !strings.Contains(rule, "enum=")
}

// emptyValue returns null only where that doesn't mean "unchanged".
func emptyValue(t reflect.Type) any {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch t.Kind() {
	case reflect.Struct, reflect.Array:
		return nil
	case reflect.Slice:
		return []any{}
	default:
		return reflect.Zero(t).Interface()
	}
}

// apartFromFiles gives each file a request of its own, because it may be gone.
func apartFromFiles(op *protocol.Operation, fields map[string]any) (requests []Request) {
	ids, rest := map[string]any{}, maps.Clone(fields)
	for field := range op.Request().Fields() {
		if id, isGiven := fields[jsonName(field)]; isGiven && isID(field) {
			ids[jsonName(field)] = id
		}
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if strings.HasSuffix(loggedAs[name], "File") {
			own := maps.Clone(ids)
			own[name] = fields[name]
			requests = append(requests, Request{op, own})
			delete(rest, name)
		}
	}
	if len(rest) > len(ids) {
		requests = append(requests, Request{op, rest})
	}
	return requests
}

func timeOf(value any) time.Time {
	at, _ := time.Parse(time.RFC3339, textOf(value))
	return at
}

func secondsUntil(field string) source {
	return source{[]string{field}, func(r rewound) any { return max(math.Ceil(timeOf(r.old[field]).Sub(r.Now).Seconds()), 0) }}
}

// follower returns the channel or category that came after the entry's.
func (r rewound) follower() any {
	old, _ := r.old["position"].(float64)
	now, _ := r.Fields["position"].(float64)
	for _, p := range r.Places {
		if p.Position > now {
			p.Position--
		}
		if p.ID != r.entry.TargetID.String() && p.Category == r.old["category"] && p.Position >= old {
			return p.ID
		}
	}
	return nil
}

func (r rewound) tagIDs() any {
	ids := []protocol.AnyID{}
	for _, tag := range r.ForumTags {
		if slices.Contains(listOf(r.old["tags"]), any(tag.Name)) {
			ids = append(ids, tag.ID)
		}
	}
	return ids
}

// localTime returns a time on the clocks of an event.
func (r rewound) localTime(value any) any {
	zone, err := time.LoadLocation(textOf(r.old["timeZone"]))
	if value == nil || err != nil {
		return ""
	}
	return timeOf(value).In(zone).Format("2006-01-02T15:04")
}

// schedule begins with the occurrence that was next, because the audit log doesn't have the first one.
func (r rewound) schedule() any {
	s := map[string]any{"timeZone": r.old["timeZone"], "start": r.localTime(r.old["startsAt"]), "end": r.localTime(r.old["endsAt"])}
	if r.old["repeat"] != nil {
		s["repeat"] = map[string]any{
			"frequency": r.old["repeat"], "interval": r.old["repeatInterval"], "weekdays": r.old["repeatWeekdays"],
			"week": r.old["repeatWeek"], "lastDate": r.old["repeatLastDate"],
		}
	}
	return s
}

// oldOccurrence puts back one date of a repeating event. Canceling the last date has canceled the event.
func oldOccurrence(e protocol.AuditEntry, p Present) []Request {
	r := rewind(e, p)
	if slices.Contains(r.changed, "eventStatus") {
		return []Request{{&protocol.ScheduledEventUpdate.Operation, map[string]any{"status": r.old["eventStatus"]}}}
	}
	moved, canceled := change(e, "movedDates"), change(e, "canceledDates")
	dates := slices.Concat(decodeList(moved.After), decodeList(canceled.After))
	original := decode(change(e, "originalStart").After)
	if original == nil || len(among(listOf(p.Fields["movedDates"]), listOf(decode(moved.After))))+
		len(among(listOf(p.Fields["canceledDates"]), listOf(decode(canceled.After)))) < len(dates) {
		return nil
	}
	fields := map[string]any{"originalStart": original, "isCanceled": len(decodeList(canceled.Before)) > 0}
	for _, start := range decodeList(moved.Before) {
		fields["start"] = r.localTime(start)
	}
	return []Request{{&protocol.ScheduledEventSetOccurrence.Operation, fields}}
}
