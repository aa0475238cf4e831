package service

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

func init() {
	atEdge(protocol.PresenceGet, (*Service).userPresence)
	atEdge(protocol.PresenceBulk, (*Service).allOnline)
	atEdge(protocol.PresenceMulti, (*Service).presenceOfUsers)
	atEdge(protocol.PresenceInCommunity, (*Service).communityPresence)
}

const (
	maxUsersAsked     = 200 // user actors that one client request may ask; users beyond this limit count as offline
	maxConcurrentAsks = 16  // actors that one client request asks at the same time
)

// userPresence reports whether a user is online. A malformed id is never online.
func (s *Service) userPresence(c command[protocol.GetPresence]) (protocol.PresenceOf, error) {
	id, _ := protocol.ParseID[protocol.UserID](c.Req.UserID) // zero for a malformed id
	online, err := s.onlineAmong(c, c.Caller.UserID, []protocol.UserID{id})
	p := protocol.PresenceOf{UserID: c.Req.UserID, IsOnline: online.has(id), Status: "offline", Availability: online.availability(id)}
	if p.Availability == protocol.AvailabilityIdle {
		p.Status = "idle"
	} else if p.IsOnline {
		p.Status = "online"
	}
	return p, err
}

// presenceOfUsers reports which users of a comma-separated list of ids are online. Malformed ids count as offline.
func (s *Service) presenceOfUsers(c command[protocol.GetPresences]) (protocol.Presences, error) {
	ids := map[string]protocol.UserID{} // the keys are the ids as the client wrote them
	for text := range strings.SplitSeq(c.Req.UserIDs, ",") {
		if text != "" && len(ids) < protocol.MaxPresences {
			id, _ := protocol.ParseID[protocol.UserID](text) // zero for a malformed id
			ids[text] = id
		}
	}
	online, err := s.onlineAmong(c, c.Caller.UserID, slices.Collect(maps.Values(ids)))
	return online.presences(ids), err
}

// allOnline returns all users who are online and whose presence the caller may see: members of the same communities,
// friends, and users with whom the caller shares a group.
func (s *Service) allOnline(c command[protocol.ListOnline]) (presences protocol.Presences, err error) {
	communities, err := s.cfg.DB.CommunitiesOf(c, c.Caller.UserID)
	if err != nil {
		return presences, err
	}
	friendsAndGroupMembers, err := s.cfg.DB.Acquaintances(c, c.Caller.UserID)
	if err != nil {
		return presences, err
	}
	found, aboutAll := &onlineUsers{}, &protocol.AskOnlineMembers{IsBounded: c.Caller.UsesFlags}
	if aboutAll.IsBounded { // the communities may leave out friends, who can be more than askUsers asks
		if found, err = s.onlineAmong(c, c.Caller.UserID, friendsAndGroupMembers); err != nil {
			return presences, err
		}
		friendsAndGroupMembers = nil
	}
	work, ctx := errgroup.WithContext(c)
	work.SetLimit(maxConcurrentAsks)
	for _, community := range communities {
		work.Go(func() error { return s.askMembers(ctx, community.ID, aboutAll, found) })
	}
	s.askUsers(ctx, work, friendsAndGroupMembers, found)
	err = work.Wait()
	ids := map[string]protocol.UserID{}
	for user := range found.Range {
		id := user.(protocol.UserID)
		ids[id.String()] = id
	}
	return found.presences(ids), err
}

func (s *Service) communityPresence(c command[protocol.GetCommunityPresence]) (p protocol.CommunityPresence, err error) {
	in := protocol.Input{Path: map[string]string{"communityId": c.Req.CommunityID.String()}}
	if _, err := s.dispatcher.Authorize(c, &protocol.MemberList.Operation, c.Caller, in); err != nil {
		return p, err
	}
	question := &protocol.AskOnlineMembers{IsBounded: c.Caller.UsesFlags}
	online, err := cluster.ReplyAs[protocol.OnlineMembers](
		s.cfg.Cluster.Ask(c, string(protocol.KindCommunity), c.Req.CommunityID.String(), question))
	if err != nil {
		return p, err
	}
	p.OnlineUserIDs = append([]protocol.UserID{} /* not null */, online.Users...)
	p.IdleUserIDs = []protocol.UserID{}
	for _, member := range online.Unavailable {
		if member.Availability == protocol.AvailabilityIdle {
			p.IdleUserIDs = append(p.IdleUserIDs, member.User)
		}
	}
	p.OnlineCount, p.MemberCount = len(online.Users)+online.LeftOut, online.Members
	return p, nil
}

// onlineUsers is a set of users who are online. Several goroutines may add users.
type onlineUsers struct{ sync.Map } // from protocol.UserID to protocol.Availability

func (o *onlineUsers) has(user protocol.UserID) bool {
	_, ok := o.Load(user)
	return ok
}

func (o *onlineUsers) availability(user protocol.UserID) protocol.Availability {
	value, _ := o.Load(user)
	availability, _ := value.(protocol.Availability) // empty for a user who is offline
	return availability
}

// presences returns the reply about some users. ids has them by their keys in the reply.
func (o *onlineUsers) presences(ids map[string]protocol.UserID) protocol.Presences {
	p := protocol.Presences{Presence: map[string]bool{}, IdleUserIDs: []string{}, Availability: map[string]protocol.Availability{}}
	for key, id := range ids {
		p.Presence[key] = o.has(id)
		if availability := o.availability(id); availability != "" {
			p.Availability[key] = availability
		}
		if p.Availability[key] == protocol.AvailabilityIdle {
			p.IdleUserIDs = append(p.IdleUserIDs, key)
		}
	}
	slices.Sort(p.IdleUserIDs) // so that the same answer has the same ETag
	return p
}

// onlineAmong returns which of the users are online, omitting those whose presence the caller may not see. If several users
// share a community with the caller, it asks that community about all of them. For the rest it asks each user's actor.
func (s *Service) onlineAmong(ctx context.Context, caller protocol.UserID, ids []protocol.UserID) (*onlineUsers, error) {
	found := &onlineUsers{}
	visible, err := s.cfg.DB.UsersWithVisiblePresence(ctx, caller, ids)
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
		work.Go(func() error { return s.askMembers(ctx, community, &protocol.AskOnlineMembers{Users: users}, found) })
	}
	s.askUsers(ctx, work, askDirectly, found)
	return found, work.Wait()
}

// askMembers asks a community who is online, and adds them to found.
func (s *Service) askMembers(
	ctx context.Context, community protocol.CommunityID, question *protocol.AskOnlineMembers, found *onlineUsers,
) (err error) {
	defer panics.Recover(&err)
	reply, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindCommunity), community.String(), question)
	if m, ok := reply.(*protocol.OnlineMembers); ok && err == nil {
		for _, u := range m.Users {
			found.Store(u, protocol.Availability(""))
		}
		for _, p := range m.Unavailable {
			found.Store(p.User, p.Availability)
		}
	}
	return err
}

// askUsers starts goroutines in work that ask the first maxUsersAsked user actors and add the online users to found.
func (s *Service) askUsers(ctx context.Context, work *errgroup.Group, users []protocol.UserID, found *onlineUsers) {
	for _, u := range users[:min(len(users), maxUsersAsked)] {
		work.Go(func() (err error) {
			defer panics.Recover(&err)
			reply, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindUser), u.String(), &protocol.AskOnline{})
			if status, ok := reply.(*protocol.IsOnline); ok && status.Online {
				found.Store(u, status.Availability)
			}
			return err
		})
	}
}
