package undo

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

const maxChangedOverrides = 100 // in one request

func oldRoles(e protocol.AuditEntry, p Present) (requests []Request) {
	c, held := change(e, "roles"), textsOf(listOf(p.Fields["roles"]))
	for _, role := range decodeList(c.After) {
		if slices.Contains(held, role) {
			requests = append(requests, Request{&protocol.RoleUnassign.Operation, map[string]any{"roleId": role}})
		}
	}
	for _, role := range decodeList(c.Before) {
		if !slices.Contains(held, role) {
			requests = append(requests, Request{&protocol.RoleAssign.Operation, map[string]any{"roleId": role}})
		}
	}
	return requests
}

func oldBot(e protocol.AuditEntry, p Present) []Request {
	if p.Fields["member"] == true {
		return nil
	}
	p.Fields = map[string]any{"roles": []any{p.MemberRole}}
	add := Request{&protocol.BotAdd.Operation, map[string]any{"actions": decodeList(change(e, "permissions").Before)}}
	isDeleted := func(r Request) bool { return !slices.Contains(p.Roles, textOf(r.Fields["roleId"])) } // such as the bot's own
	return append([]Request{add}, slices.DeleteFunc(oldRoles(e, p), isDeleted)...)
}

func unassignMany(e protocol.AuditEntry, _ Present) []Request {
	users := decodeList(change(e, "userIds").After)
	return []Request{{&protocol.RoleAssignMany.Operation, map[string]any{"userIds": users, "assigned": false}}}
}

// oldPermissions puts back the permissions of several roles.
func oldPermissions(e protocol.AuditEntry, p Present) (requests []Request) {
	byRole, _ := p.Fields["permissions"].(map[string]any)
	for _, c := range e.Changes {
		if c.Of == nil {
			continue
		}
		role := c.Of.String()
		c.Of = nil
		ofRole := Present{Fields: map[string]any{"permissions": byRole[role]}}
		e.Changes = []protocol.AuditChange{c}
		for _, r := range oldValues(&protocol.RoleUpdate.Operation).Requests(e, ofRole) {
			r.Fields["roleId"] = role
			requests = append(requests, r)
		}
	}
	return requests
}

// oldAccess puts back the overrides of a channel first, because they may have to hide it when it is no longer private.
var oldAccess = both(oldOverrides(&protocol.OverrideChange.Operation), Inverse{Requests: oldPrivacy})

// oldPrivacy puts back whether a channel is private, or else its list. A channel that becomes private again has its list.
func oldPrivacy(e protocol.AuditEntry, p Present) (requests []Request) {
	if r := rewind(e, p); slices.Contains(r.changed, "private") {
		fields := map[string]any{"isPrivate": r.old["private"] == true, "restoresAudience": true}
		return []Request{{&protocol.ChannelUpdate.Operation, fields}}
	}
	members, listed := change(e, "members"), textsOf(listOf(p.Fields["members"]))
	for _, user := range decodeList(members.Before) {
		if p.Fields["private"] == true && !slices.Contains(listed, user) {
			requests = append(requests, Request{&protocol.ChannelMemberAdd.Operation, map[string]any{"userId": user}})
		}
	}
	for _, user := range decodeList(members.After) {
		if slices.Contains(listed, user) {
			requests = append(requests, Request{&protocol.ChannelMemberRemove.Operation, map[string]any{"userId": user}})
		}
	}
	return requests
}

func allowsView(o protocol.Override) bool {
	return slices.Contains(o.Allow, protocol.ActionReadChannel.String())
}

// oldOverrides returns each member's override separately. That of a former member or deleted role is refused, which must not
// keep the channel open.
func oldOverrides(op *protocol.Operation) Inverse {
	return Inverse{Requests: func(e protocol.AuditEntry, p Present) (requests []Request) {
		var overrides []protocol.Override
		request := func(list ...protocol.Override) Request {
			fields := map[string]any{"overwrites": list}
			// An allow from before the channel was private must not open it now.
			wasPrivate := change(e, "openRoleIds").Field != "" || change(e, "private").Field != ""
			if p.Fields["private"] == true && (wasPrivate || !slices.ContainsFunc(list, allowsView)) {
				fields["includesView"] = true
			}
			return Request{op, fields}
		}
		changes := e.Changes
		byTarget, _ := p.Fields["overrides"].(map[string]any)
		for i, c := range changes {
			if c.Of == nil || i > 0 && changes[i-1].Of != nil && *changes[i-1].Of == *c.Of { // allowed, then denied
				continue
			}
			present, _ := byTarget[c.Of.String()].(map[string]any)
			o := protocol.Override{Deny: textsOf(oldList(present["denied"], changeOf(changes, "denied", *c.Of)))}
			o.Allow = slices.DeleteFunc(textsOf(oldList(present["allowed"], changeOf(changes, "allowed", *c.Of))),
				func(action string) bool { return slices.Contains(o.Deny, action) })
			switch {
			case c.Of.IsZero():
				o.TargetType = protocol.TargetEveryone
			case slices.Contains(p.Roles, c.Of.String()):
				o.TargetType, o.RoleID = protocol.TargetRole, new(protocol.RoleID(*c.Of))
			default:
				o.TargetType, o.UserID = protocol.TargetMember, new(protocol.UserID(*c.Of))
			}
			if o.UserID != nil && len(o.Allow)+len(o.Deny) > 0 {
				requests = append(requests, request(o))
			} else {
				overrides = append(overrides, o)
			}
		}
		for part := range slices.Chunk(overrides, maxChangedOverrides) {
			requests = append(requests, request(part...))
		}
		return requests
	}}
}

// HidesChannel reports whether an entry has made a channel or category private, denied everyone to read it, closed it to a role, or
// taken messages off its public pages. Undoing that would show what has been written since.
func HidesChannel(e protocol.AuditEntry) bool {
	denied := decodeList(change(e, "denied").After)
	closesToRole := len(decodeList(change(e, "openRoleIds").Before)) > 0 && change(e, "private").Field == ""
	return closesToRole || decode(change(e, "private").After) == true || decode(change(e, "publishesEarlier").Before) == true ||
		decode(change(e, "publishesBots").Before) == true && change(e, "published").Field == "" ||
		slices.Contains(denied, protocol.ActionReadChannel.String()) || slices.Contains(denied, protocol.ActionReadMessage.String())
}

// Granted returns the roles or the private channel that an entry has given, and to whom.
func Granted(e protocol.AuditEntry) (ids, users []string) {
	users = decodeList(change(e, "userIds").After)
	if e.UserID != nil {
		users = append(users, e.UserID.String())
	}
	if e.Kind == protocol.ChannelMemberAdd.Name || isBulkAssignment(e) {
		return []string{e.TargetID.String()}, users
	}
	return decodeList(change(e, "roles").After), users
}

func isBulkAssignment(e protocol.AuditEntry) bool { return decode(change(e, "assigned").After) == true }
