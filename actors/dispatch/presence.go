package dispatch

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	maxUsersAsked     = 200 // user actors that one client request may ask; users beyond this limit count as offline
	maxConcurrentAsks = 16  // actors that one client request asks at the same time
)

// userPresence reports whether a user is online. A malformed id is never online.
func (d *Dispatcher) userPresence(c command[protocol.GetPresence]) (protocol.PresenceOf, error) {
	id, _ := protocol.ParseID[protocol.UserID](c.Req.UserID) // zero for a malformed id
	online, err := d.onlineAmong(c, c.Caller.UserID, []protocol.UserID{id})
	return protocol.PresenceOf{UserID: c.Req.UserID, IsOnline: online.has(id)}, err
}

// presenceOfUsers reports which users of a comma-separated list of ids are online. Malformed ids count as offline.
func (d *Dispatcher) presenceOfUsers(c command[protocol.GetPresences]) (protocol.Presences, error) {
	ids := map[string]protocol.UserID{} // the keys are the ids as the client wrote them
	for text := range strings.SplitSeq(c.Req.UserIDs, ",") {
		if text != "" && len(ids) < protocol.MaxPresences {
			id, _ := protocol.ParseID[protocol.UserID](text) // zero for a malformed id
			ids[text] = id
		}
	}
	online, err := d.onlineAmong(c, c.Caller.UserID, slices.Collect(maps.Values(ids)))
	presences := protocol.Presences{Presence: map[string]bool{}}
	for text, id := range ids {
		presences.Presence[text] = online.has(id)
	}
	return presences, err
}

// allOnline returns all users who are online and whose presence the caller may see: members of the same communities,
// friends, and users with whom the caller shares a group.
func (d *Dispatcher) allOnline(c command[protocol.ListOnline]) (presences protocol.Presences, err error) {
	communities, err := d.cfg.DB.CommunitiesOf(c, c.Caller.UserID)
	if err != nil {
		return presences, err
	}
	friendsAndGroupMembers, err := d.cfg.DB.Acquaintances(c, c.Caller.UserID)
	if err != nil {
		return presences, err
	}
	found := &onlineUsers{}
	work, ctx := errgroup.WithContext(c)
	work.SetLimit(maxConcurrentAsks)
	for _, community := range communities {
		work.Go(func() error { return d.askMembers(ctx, community.ID, nil /* all members */, found) })
	}
	d.askUsers(ctx, work, friendsAndGroupMembers, found)
	err = work.Wait()
	presences.Presence = map[string]bool{}
	for user := range found.Range {
		presences.Presence[user.(protocol.UserID).String()] = true
	}
	return presences, err
}

// onlineUsers is a set of users who are online. Several goroutines may add users.
type onlineUsers struct{ sync.Map } // the keys are of type protocol.UserID

func (o *onlineUsers) has(user protocol.UserID) bool {
	_, ok := o.Load(user)
	return ok
}

// onlineAmong returns which of the users are online, omitting those whose presence the caller may not see. If several users
// share a community with the caller, it asks that community about all of them. For the rest it asks each user's actor.
func (d *Dispatcher) onlineAmong(ctx context.Context, caller protocol.UserID, ids []protocol.UserID) (*onlineUsers, error) {
	found := &onlineUsers{}
	visible, err := d.cfg.DB.UsersWithVisiblePresence(ctx, caller, ids)
	if err != nil {
		return found, err
	}
	byCommunity := map[protocol.CommunityID][]protocol.UserID{} // the key is a community shared with the caller
	for _, v := range visible {
		byCommunity[v.Community] = append(byCommunity[v.Community], v.User)
	}
	askDirectly := byCommunity[protocol.CommunityID{}] // the zero key has the users who share no community with the caller
	delete(byCommunity, protocol.CommunityID{})
	work, ctx := errgroup.WithContext(ctx)
	work.SetLimit(maxConcurrentAsks)
	for community, users := range byCommunity {
		if len(users) == 1 { // one request either way, and the user actor is more up to date
			askDirectly = append(askDirectly, users[0])
			continue
		}
		work.Go(func() error { return d.askMembers(ctx, community, users, found) })
	}
	d.askUsers(ctx, work, askDirectly, found)
	return found, work.Wait()
}

// askMembers asks a community which of the users are online, and adds them to found. If users is nil, it asks about all members.
func (d *Dispatcher) askMembers(
	ctx context.Context, community protocol.CommunityID, users []protocol.UserID, found *onlineUsers,
) (err error) {
	defer panics.Recover(&err)
	reply, err := d.cfg.Cluster.Ask(ctx, string(protocol.KindCommunity), community.String(), &protocol.AskOnlineMembers{Users: users})
	if m, ok := reply.(*protocol.OnlineMembers); ok && err == nil {
		for _, u := range m.Users {
			found.Store(u, true)
		}
	}
	return err
}

// askUsers starts goroutines in work that ask the first maxUsersAsked user actors and add the online users to found.
func (d *Dispatcher) askUsers(ctx context.Context, work *errgroup.Group, users []protocol.UserID, found *onlineUsers) {
	for _, u := range users[:min(len(users), maxUsersAsked)] {
		work.Go(func() (err error) {
			defer panics.Recover(&err)
			reply, err := d.cfg.Cluster.Ask(ctx, string(protocol.KindUser), u.String(), &protocol.AskOnline{})
			if status, ok := reply.(*protocol.IsOnline); ok && status.Online {
				found.Store(u, true)
			}
			return err
		})
	}
}

// hideLastSeen removes lastSeen from the users in a reply whose presence the caller may not see. lastSeen is updated
// every minute while a user is online, so it would reveal their presence.
func (d *Dispatcher) hideLastSeen(ctx context.Context, caller protocol.Caller, reply any) error {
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
	ctx, cancel := context.WithTimeout(ctx, defaultDeadline)
	defer cancel()
	visibleUsers, err := d.cfg.DB.UsersWithVisiblePresence(ctx, caller.UserID, ids)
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
