package community

import (
	"context"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errNotInCommunity = protocol.BadRequest(protocol.ReasonMemberNotFound, "User is not a member of this community")

// nonMembersError returns an error if any user is not a community member. Handlers pass it to the transaction, which
// returns it last: clients expect "unknown group" and "name taken" first, and only Postgres knows the alias groups.
func (s *State) nonMembersError(users []protocol.UserID) error {
	var ids []string
	for _, u := range users {
		if !s.roster.has(u) {
			ids = append(ids, u.String())
		}
	}
	if len(ids) == 0 {
		return nil
	}
	return protocol.BadRequest(protocol.ReasonMemberNotFound, "Users not members of this community: "+strings.Join(ids, ", "))
}

func (s *State) createAlias(t turn.Turn, req protocol.CreateAlias) (turn.Outcome, error) {
	members := rules.Distinct(req.MemberIDs)
	errMembers := s.nonMembersError(members)
	g := protocol.AliasGroup{ID: req.ID, Name: req.Name, CommunityID: s.id, CreatedAt: t.Now}
	return turn.AwaitResult(func(ctx context.Context) (*protocol.AliasGroup, error) {
		return s.db.CreateAlias(ctx, t.Lease, g, members, errMembers)
	}, func(_ turn.Turn, stored *protocol.AliasGroup) (turn.Outcome, error) {
		out := s.aliasChangeOutcome(protocol.SemaphoreAliasCreated, g.ID, persistence.AliasChange{Joined: members})
		out.Reply = stored
		return out, nil
	})
}

type aliasEvent = protocol.EventType[protocol.AliasRef]

func (s *State) aliasEvents(event aliasEvent, group protocol.AliasGroupID) []protocol.Event {
	return []protocol.Event{s.toMembers(event.With(protocol.AliasRef{CommunityID: s.id, GroupID: group}))}
}

// aliasChangeOutcome returns an Outcome that publishes the event, and moves the sockets of the users who joined or left an alias group.
func (s *State) aliasChangeOutcome(event aliasEvent, group protocol.AliasGroupID, c persistence.AliasChange) turn.Outcome {
	topics := []protocol.Topic{protocol.AliasTopic(group)}
	out := turn.Outcome{Events: s.aliasEvents(event, group)}
	for _, u := range c.Joined {
		out.MoveSockets = append(out.MoveSockets, protocol.MoveSockets{SocketsOf: protocol.UserTopic(u), Join: topics})
	}
	for _, u := range c.Left {
		out.MoveSockets = append(out.MoveSockets, protocol.MoveSockets{SocketsOf: protocol.UserTopic(u), Leave: topics})
	}
	// A socket that is just connecting may have read its topics before this change. The message makes it read them
	// again. Offline users get no message, because it would load their actors.
	for _, u := range slices.Concat(c.Joined, c.Left) {
		if _, online := s.online[u]; online {
			out.Messages = append(out.Messages, toUser(u, &protocol.TopicsChanged{}))
		}
	}
	return out
}

func (s *State) renameAlias(t turn.Turn, req protocol.RenameAlias) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (*protocol.AliasGroup, error) {
		if err := t.Base.MergeRead(&req, func() (any, error) { return s.db.Alias(ctx, req.GroupID) }); err != nil {
			return nil, err
		}
		return s.db.RenameAlias(ctx, t.Lease, s.id, req.GroupID, req.Name)
	}, func(_ turn.Turn, g *protocol.AliasGroup) (turn.Outcome, error) {
		return turn.Outcome{Reply: g, Events: s.aliasEvents(protocol.SemaphoreAliasUpdated, req.GroupID)}, nil
	})
}

// deleteAlias deletes an alias group and empties its topic. It notifies all conversations in memory, because any of them
// may have a mention of the group. A turn.Message without an ID goes to every actor of its Kind.
func (s *State) deleteAlias(t turn.Turn, req protocol.DeleteAlias) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteAlias(ctx, t.Lease, s.trashItemFor(ctx, t, protocol.TrashedAlias, req.GroupID))
	}, func(turn.Turn) (turn.Outcome, error) {
		deleted := &protocol.AliasDeleted{Group: req.GroupID}
		return turn.Outcome{
			Events:          s.aliasEvents(protocol.SemaphoreAliasDeleted, req.GroupID),
			RemoveSockets:   []protocol.RemoveSockets{{Topics: []protocol.Topic{protocol.AliasTopic(req.GroupID)}}},
			InvalidatePages: true, // all nodes drop their cached pages of messages
			Messages:        []turn.Message{{Kind: protocol.KindChannel, Msg: deleted}, {Kind: protocol.KindDM, Msg: deleted}},
		}, nil
	})
}

func (s *State) addAliasMember(t turn.Turn, req protocol.AddAliasMember) (turn.Outcome, error) {
	var errMember error
	if !s.roster.has(req.UserID) {
		errMember = errNotInCommunity
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.AddAliasMember(ctx, t.Lease, s.id, req.GroupID, req.UserID, errMember)
	}, func(turn.Turn) (turn.Outcome, error) {
		change := persistence.AliasChange{Joined: []protocol.UserID{req.UserID}}
		return s.aliasChangeOutcome(protocol.SemaphoreAliasMembersUpdated, req.GroupID, change), nil
	})
}

func (s *State) removeAliasMember(t turn.Turn, req protocol.RemoveAliasMember) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.RemoveAliasMember(ctx, t.Lease, s.id, req.GroupID, req.UserID)
	}, func(turn.Turn) (turn.Outcome, error) {
		change := persistence.AliasChange{Left: []protocol.UserID{req.UserID}}
		return s.aliasChangeOutcome(protocol.SemaphoreAliasMembersUpdated, req.GroupID, change), nil
	})
}

func (s *State) setAliasMembers(t turn.Turn, req protocol.SetAliasMembers) (turn.Outcome, error) {
	members := rules.Distinct(req.MemberIDs)
	errMembers := s.nonMembersError(members)
	return turn.AwaitResult(func(ctx context.Context) (persistence.AliasChange, error) {
		return s.db.SetAliasMembers(ctx, t.Lease, s.id, req.GroupID, members, errMembers)
	}, func(_ turn.Turn, c persistence.AliasChange) (turn.Outcome, error) {
		return s.aliasChangeOutcome(protocol.SemaphoreAliasMembersUpdated, req.GroupID, c), nil
	})
}
