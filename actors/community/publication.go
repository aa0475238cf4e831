package community

import (
	"cmp"
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) publishChannel(t turn.Turn, req protocol.PublishChannel) (turn.Outcome, error) {
	c, err := s.managedChannel(t.Caller, req.ID)
	if err != nil {
		return turn.Outcome{}, err
	}
	if c.Publication == nil && c.Forum == nil && !s.isForAnnouncements(c) {
		return turn.Outcome{}, protocol.ErrNotPublishable
	}
	current := protocol.ValueOr(c.Publication, protocol.Publication{})
	change := persistence.PublicationChange{
		Channel: c.ID, Old: c.Publication, AddsEarlier: protocol.ValueOr(req.IncludesEarlier, false) && !current.IncludesEarlier,
	}
	inviteID := current.InviteID
	if !protocol.ValueOr(req.InvitesVisitors, inviteID != nil) {
		inviteID = nil
	} else if inviteID == nil {
		if change.Invite, err = s.inviteForVisitors(t); err != nil {
			return turn.Outcome{}, err
		}
		inviteID = &change.Invite.ID
	}
	defaults := protocol.Publication{Language: cmp.Or(s.row.Language, protocol.DefaultLanguage), ShowsGuidelines: c.Forum != nil}
	return s.changePublication(c, func(ctx context.Context) (*protocol.Publication, error) {
		former, err := s.db.FormerPublication(ctx, c.ID)
		if err != nil {
			return nil, err
		}
		last := cmp.Or(c.Publication, former, &defaults)
		change.New = &protocol.Publication{
			Language: protocol.ValueOr(req.Language, last.Language), IncludesBots: protocol.ValueOr(req.IncludesBots, last.IncludesBots),
			IncludesEarlier: protocol.ValueOr(req.IncludesEarlier, last.IncludesEarlier), InviteID: inviteID,
			ShowsGuidelines: protocol.ValueOr(req.ShowsGuidelines, last.ShowsGuidelines),
		}
		return change.New, s.db.ChangePublication(ctx, t.Lease, change)
	})
}

func (s *State) unpublishChannel(t turn.Turn, req protocol.UnpublishChannel) (turn.Outcome, error) {
	c, err := s.managedChannel(t.Caller, req.ID)
	if err != nil {
		return turn.Outcome{}, err
	}
	return s.changePublication(c, func(ctx context.Context) (*protocol.Publication, error) {
		return nil, s.db.ChangePublication(ctx, t.Lease, persistence.PublicationChange{Channel: c.ID, Old: c.Publication})
	})
}

func (s *State) grantPublicationStatus(t turn.Turn, req protocol.GetPublicationStatus) (turn.Outcome, error) {
	if _, err := s.managedChannel(t.Caller, req.ID); err != nil {
		return turn.Outcome{}, err
	}
	return grantWithCurrentTime(s, t, req)
}

// isForAnnouncements goes by permissions, because any edit or import of overrides changes the preset.
func (s *State) isForAnnouncements(c protocol.Channel) bool {
	actions := rules.ChannelActions(s.holderOf(protocol.Role{}), rules.Channel{Overrides: s.overridesOf(c.ID)})
	return c.Type == protocol.ChannelText && !actions.Has(protocol.ActionCreateMessage)
}

func (s *State) inviteForVisitors(t turn.Turn) (*protocol.Invite, error) {
	if !s.callerActions(t.Caller).Has(protocol.CommunityInviteCreate.Permission) {
		return nil, protocol.ErrForbidden
	}
	request := protocol.CreateInvite{ID: protocol.NewID[protocol.InviteID](), CommunityIDs: []protocol.CommunityID{s.id}}
	invite, err := rules.NewInvite(request, t.Caller.UserID, t.Now)
	invite.LackedFactor = t.Caller.LacksFactor
	return &invite, err
}

func (s *State) changePublication(c protocol.Channel, store func(context.Context) (*protocol.Publication, error)) (turn.Outcome, error) {
	return turn.AwaitResult(store, func(t turn.Turn, stored *protocol.Publication) (turn.Outcome, error) {
		c.Publication = stored
		s.replaceChannels(c)
		out, err := s.invitesChanged(t, &c)
		out.Events = append(out.Events, s.channelEvent(protocol.EventChannelUpdated, c))
		return out, err
	})
}
