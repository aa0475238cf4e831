package service

import (
	"context"
	"reflect"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const lastSeenTimeout = 10 * time.Second

// hideLastSeen removes lastSeen from the users in a reply whose presence the caller may not see. lastSeen is updated
// every minute while a user is online, so it would reveal their presence.
func (s *Service) hideLastSeen(ctx context.Context, caller protocol.Caller, reply any) error {
	var withLastSeen []*protocol.PublicUser
	var ids []protocol.UserID
	for _, u := range appendUsers(nil, reflect.ValueOf(reply)) {
		if u.LastSeen != nil && u.ID != caller.UserID {
			withLastSeen, ids = append(withLastSeen, u), append(ids, u.ID)
		}
	}
	if len(withLastSeen) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, lastSeenTimeout)
	defer cancel()
	visibleUsers, err := s.cfg.DB.UsersWithVisiblePresence(ctx, caller.UserID, ids)
	if err != nil {
		return err
	}
	visible := make(map[protocol.UserID]bool, len(visibleUsers))
	for _, v := range visibleUsers {
		visible[v.User] = true
	}
	for _, u := range withLastSeen {
		if !visible[u.ID] {
			u.LastSeen = nil
		}
	}
	return nil
}

// appendUsers appends a pointer to every PublicUser inside v to list, for hideLastSeen. It skips memberships, which
// need no hiding: only members and instance owners can read a membership, and both may see the presence of all members.
func appendUsers(list []*protocol.PublicUser, v reflect.Value) []*protocol.PublicUser {
	switch v.Kind() {
	case reflect.Pointer:
		return appendUsers(list, v.Elem())
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 { // JSON that is already encoded
			return list
		}
		for i := range v.Len() {
			list = appendUsers(list, v.Index(i))
		}
	case reflect.Struct:
		switch v.Type() {
		case reflect.TypeFor[protocol.PublicUser]():
			return append(list, v.Addr().Interface().(*protocol.PublicUser))
		case reflect.TypeFor[protocol.Membership](), reflect.TypeFor[protocol.ChannelMembership]():
			return list
		}
		for i := range v.NumField() {
			if field := v.Field(i); field.CanInterface() { // it is exported
				list = appendUsers(list, field)
			}
		}
	default: // contains no user
	}
	return list
}
