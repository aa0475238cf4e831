package undo

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
)

const maxChangedOverrides = 100 // in one request

var (
	// requestFields has the fields of the audit log that requests name differently.
	requestFields = map[string]string{
		"private": "isPrivate", "slowModeSeconds": "slowmodeSeconds", "slowModeInThreads": "slowmodeInThreads",
		"joinChannel": "joinChannelId", "roleGroup": "group",
	}
	// emptyValues has the fields that null would leave unchanged.
	emptyValues = map[string]any{"slowModeInThreads": false, "userLimit": 0, "pickOne": false, "roleGroup": ""}
)

// oldValues repeats an operation with the old values of some fields.
func oldValues(op *protocol.Operation, fields ...string) Inverse {
	return Inverse{Fields: fields, Requests: func(changes []protocol.AuditChange, p Present) []Request {
		old := map[string]any{}
		for _, c := range changes {
			switch name := cmp.Or(requestFields[c.Field], c.Field); {
			case c.Field == "permissions":
				actions := oldList(p.Subject.Get(c.Field), c)
				old["actions"], old["exactActions"] = actions, true
				old["replyInThreads"] = slices.Contains(actions, protocol.ActionReplyInThreads.String())
			case c.Field == "tags":
				old[name] = oldTags(p.Subject.Get(c.Field), c)
			case !slices.Contains(fields, c.Field) || !p.stillHas(c):
			case c.Before == nil:
				old[name] = emptyValues[c.Field]
			default:
				old[name] = c.Before
			}
		}
		if len(old) == 0 {
			return nil
		}
		return []Request{{op, old}}
	}}
}

func oldForum() Inverse {
	flat := oldValues(&protocol.ForumUpdate.Operation, "guidelines", "tags", "tagRequired", "defaultSort")
	return Inverse{Fields: flat.Fields, Requests: func(changes []protocol.AuditChange, p Present) []Request {
		return flat.Requests(changes, Present{Subject: p.Subject.Get("forum")})
	}}
}

// oldTags is oldList for the tags of a forum. Posts get their tags back, because they keep the IDs of deleted ones.
func oldTags(present gjson.Result, c protocol.AuditChange) []any {
	before := gjson.ParseBytes(c.Before).Array()
	changed := slices.Concat(before, gjson.ParseBytes(c.After).Array())
	kept := slices.DeleteFunc(present.Array(), func(tag gjson.Result) bool {
		return slices.ContainsFunc(changed, func(o gjson.Result) bool { return o.Get("id").Str == tag.Get("id").Str })
	})
	tags := []any{}
	for _, tag := range slices.Concat(kept, before) {
		tags = append(tags, tag.Value())
	}
	return tags
}

func decodeList(list json.RawMessage) []string {
	items := []string{}
	for _, item := range gjson.ParseBytes(list).Array() {
		items = append(items, item.Str)
	}
	return items
}

// oldList takes one change out of a list, and keeps the later ones.
func oldList(present gjson.Result, c protocol.AuditChange) []string {
	return append(without(decodeList([]byte(present.Raw)), decodeList(c.After), decodeList(c.Before)), decodeList(c.Before)...)
}

func without(list []string, others ...[]string) []string {
	excluded := slices.Concat(others...)
	return slices.DeleteFunc(list, func(item string) bool { return slices.Contains(excluded, item) })
}

func changeOf(changes []protocol.AuditChange, field string, of protocol.AnyID) protocol.AuditChange {
	for _, c := range changes {
		if c.Field == field && protocol.ValueOr(c.Of, protocol.AnyID{}) == of {
			return c
		}
	}
	return protocol.AuditChange{}
}

func oldRoles(changes []protocol.AuditChange, p Present) (requests []Request) {
	c, held := changeOf(changes, "roles", protocol.AnyID{}), decodeList([]byte(p.Subject.Get("roles").Raw))
	for _, role := range decodeList(c.After) {
		if slices.Contains(held, role) {
			requests = append(requests, Request{&protocol.RoleUnassign.Operation, map[string]any{"roleId": role}})
		}
	}
	for _, role := range without(decodeList(c.Before), held) {
		requests = append(requests, Request{&protocol.RoleAssign.Operation, map[string]any{"roleId": role}})
	}
	return requests
}

func unassignMany(changes []protocol.AuditChange, _ Present) []Request {
	users := decodeList(changeOf(changes, "userIds", protocol.AnyID{}).After)
	return []Request{{&protocol.RoleAssignMany.Operation, map[string]any{"userIds": users, "assigned": false}}}
}

// oldOverrides returns each member's override separately. That of a former member or deleted role is refused, which must not
// keep the channel open.
func oldOverrides(op *protocol.Operation) Inverse {
	return Inverse{Fields: []string{"allowed", "denied"}, Requests: func(changes []protocol.AuditChange, p Present) (requests []Request) {
		var overrides []protocol.Override
		present := p.Subject.Get("overrides").Map()
		for i, c := range changes {
			if c.Of == nil || i > 0 && changes[i-1].Of != nil && *changes[i-1].Of == *c.Of { // allowed, then denied
				continue
			}
			o := protocol.Override{Deny: oldList(present[c.Of.String()].Get("denied"), changeOf(changes, "denied", *c.Of))}
			o.Allow = without(oldList(present[c.Of.String()].Get("allowed"), changeOf(changes, "allowed", *c.Of)), o.Deny)
			switch {
			case c.Of.IsZero():
				o.TargetType = protocol.TargetEveryone
			case slices.Contains(p.Roles, *c.Of):
				o.TargetType, o.RoleID = protocol.TargetRole, new(protocol.RoleID(*c.Of))
			default:
				o.TargetType, o.UserID = protocol.TargetMember, new(protocol.UserID(*c.Of))
			}
			if o.UserID != nil && len(o.Allow)+len(o.Deny) > 0 {
				requests = append(requests, Request{op, map[string]any{"overwrites": []protocol.Override{o}}})
			} else {
				overrides = append(overrides, o)
			}
		}
		for part := range slices.Chunk(overrides, maxChangedOverrides) {
			requests = append(requests, Request{op, map[string]any{"overwrites": part}})
		}
		return requests
	}}
}

// HidesChannel reports whether changes have made a channel or category private, or denied everyone to read it.
func HidesChannel(changes []protocol.AuditChange) bool {
	denied := decodeList(changeOf(changes, "denied", protocol.AnyID{}).After)
	return string(changeOf(changes, "private", protocol.AnyID{}).After) == "true" ||
		slices.Contains(denied, protocol.ActionReadChannel.String()) || slices.Contains(denied, protocol.ActionReadMessage.String())
}

// ReplacesPicture reports whether changes have deleted an icon or a banner, which the trash doesn't keep.
func ReplacesPicture(changes []protocol.AuditChange) bool {
	return changeOf(changes, "iconFile", protocol.AnyID{}).Before != nil || changeOf(changes, "bannerFile", protocol.AnyID{}).Before != nil
}

// Granted returns the roles or the private channel that an entry has given, and to whom.
func Granted(e protocol.AuditEntry) (ids, users []string) {
	users = decodeList(changeOf(e.Changes, "userIds", protocol.AnyID{}).After)
	if e.UserID != nil {
		users = append(users, e.UserID.String())
	}
	if e.Kind == protocol.ChannelMemberAdd.Name || isBulkAssignment(e.Changes) {
		return []string{e.TargetID.String()}, users
	}
	return decodeList(changeOf(e.Changes, "roles", protocol.AnyID{}).After), users
}

func isBulkAssignment(changes []protocol.AuditChange) bool {
	return string(changeOf(changes, "assigned", protocol.AnyID{}).After) == "true"
}
