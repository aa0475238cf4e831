package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// trashKind says who sees the items of one kind, and how they come back.
type trashKind struct {
	needs        protocol.Action   // in the item's channel if it has one, where the caller must also be able to read
	alternatives []protocol.Action // in a channel, each of these is enough too
	needsTopRole bool              // because the item may have been hidden from the caller
	// restore replies with a *protocol.RestoredTrashItem. It is nil for the kinds that restoreLink handles.
	restore func(*State, turn.Turn, persistence.TrashItemRow) (turn.Outcome, error)
}

var trashKinds = map[protocol.TrashKind]trashKind{
	protocol.TrashedMessages:   removedMessages(protocol.ActionDeleteMessage),
	protocol.TrashedThread:     removedMessages(protocol.ActionDeleteMessage, protocol.ActionManageThreads),
	protocol.TrashedThreadName: removedMessages(protocol.ActionManageThreads),
	protocol.TrashedReactions:  removedMessages(),

	protocol.TrashedChannel: {needs: protocol.ActionDeleteChannel, needsTopRole: true},

	protocol.TrashedCategory: {needs: protocol.ActionUpdateChannel, restore: (*State).restoreCategory},
	protocol.TrashedRole:     {needs: protocol.ActionDeleteRole, restore: (*State).restoreRole},
	protocol.TrashedHolders:  {needs: protocol.ActionUpdateMember, restore: (*State).restoreMembers},
	protocol.TrashedKick:     {needs: protocol.ActionKickUser, restore: (*State).restoreMembers},
	protocol.TrashedBan:      {needs: protocol.ActionUnbanUser, restore: (*State).restoreMembers},
	protocol.TrashedAlias:    {needs: protocol.ActionDeleteAliasGroup, restore: (*State).restoreAlias},
	protocol.TrashedEmoji:    {needs: protocol.ActionManageEmojis, restore: (*State).restoreEmoji},
	protocol.TrashedSticker:  {needs: protocol.ActionManageEmojis, restore: (*State).restoreSticker},
	protocol.TrashedSound:    {needs: protocol.ActionDeleteSoundboardSound, restore: (*State).restoreSound},
	protocol.TrashedEvent:    {needs: protocol.ActionManageEvents, restore: (*State).restoreEvent},
	protocol.TrashedRule:     {needs: protocol.ActionUpdateCommunity, restore: (*State).restoreAutoModRule},
	protocol.TrashedNote:     {needs: protocol.ActionUpdateCommunity, restore: (*State).restoreNote},

	protocol.TrashedInvite:  {needs: protocol.ActionUpdateCommunity},
	protocol.TrashedWebhook: {needs: protocol.ActionManageWebhooks},
}

func (s *State) trashGrant(t turn.Turn) *protocol.TrashGrant {
	grant := &protocol.TrashGrant{InChannels: map[protocol.TrashKind][]protocol.ChannelID{}}
	for name, kind := range trashKinds {
		if s.callerActions(t.Caller).Has(kind.needs) && (!kind.needsTopRole || s.decidesSight(t.Caller)) {
			grant.Kinds = append(grant.Kinds, name)
		}
	}
	for _, c := range s.channels {
		actions := s.channelActions(t.Caller, c)
		for name, kind := range trashKinds {
			if actions.Has(protocol.ActionReadMessage) && (actions.Has(kind.needs) || slices.ContainsFunc(kind.alternatives, actions.Has)) {
				grant.InChannels[name] = append(grant.InChannels[name], c.ID)
			}
		}
	}
	return grant
}

func (s *State) grantTrashItems(t turn.Turn, _ protocol.ListTrash) (turn.Outcome, error) {
	grant := s.trashGrant(t)
	if s.notFound || grant.IsEmpty() {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return turn.Outcome{Reply: grant}, nil
}

func grantUndo[Req any](s *State, t turn.Turn, _ Req) (turn.Outcome, error) {
	grant := s.trashGrant(t)
	grant.Audit, grant.IsOwner = s.auditGrant(t), s.actsAsOwner(t.Caller)
	actions := s.callerActions(t.Caller)
	grant.MayTimeOut = actions.Has(protocol.ActionTimeoutUser)
	for _, role := range s.roles {
		if !actions.Has(protocol.RoleUnassign.Permission) || s.checkAssignment(t, role, t.Caller.UserID) != nil {
			grant.Protected = append(grant.Protected, role.ID.String())
		}
	}
	for _, c := range s.channels {
		if _, err := s.managedChannel(t.Caller, c.ID); err != nil || !actions.Has(protocol.ChannelMemberRemove.Permission) {
			grant.Protected = append(grant.Protected, c.ID.String())
		}
	}
	return turn.Outcome{Reply: grant}, nil
}

// withTrashItem continues with an item that the caller may see, and describes it in the audit log.
func (s *State) withTrashItem(t turn.Turn, id protocol.AnyID,
	next func(turn.Turn, persistence.TrashItemRow) (turn.Outcome, error)) (turn.Outcome, error) {
	grant := s.trashGrant(t)
	if s.notFound || grant.IsEmpty() {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return turn.AwaitResult(func(ctx context.Context) (persistence.TrashItemRow, error) {
		return s.db.TrashItem(ctx, s.id, id)
	}, func(_ turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
		if _, exists := s.channelByID(item.Channel); !grant.IncludesItem(item.Kind, item.Channel, !exists) {
			return turn.Outcome{}, protocol.ErrNotInTrash
		}
		if r := t.Audit; r != nil {
			r.Channel, r.User, r.Target = item.Channel, item.User, item.Target
			r.Add("trashKind", nil, item.Kind)
			r.Add("itemCount", nil, item.Count)
		}
		return next(t, item)
	})
}

func (s *State) restoreTrashItem(t turn.Turn, req protocol.RestoreTrashItem) (turn.Outcome, error) {
	return s.withTrashItem(t, req.ItemID, func(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
		s.autoMod.repeats.Forget(item.User) // or AutoMod would remove the restored messages again
		if restore := trashKinds[item.Kind].restore; restore != nil {
			return restore(s, t, item)
		}
		return s.restoreLink(t, item, req.KeepLink)
	})
}

func (s *State) purgeTrashItem(t turn.Turn, req protocol.PurgeTrashItem) (turn.Outcome, error) {
	if !s.actsAsOwner(t.Caller) {
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return s.withTrashItem(t, req.ItemID, func(t turn.Turn, item persistence.TrashItemRow) (turn.Outcome, error) {
		return turn.AwaitReply(func(ctx context.Context) (protocol.None, error) {
			return protocol.None{}, s.db.PurgeTrashItem(ctx, t.Lease, item.ID)
		})
	})
}
