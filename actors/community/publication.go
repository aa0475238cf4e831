package community

import (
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
	p := protocol.ValueOr(c.Publication, protocol.Publication{Language: "en"})
	p.Language, p.IncludesBots = protocol.ValueOr(req.Language, p.Language), protocol.ValueOr(req.IncludesBots, p.IncludesBots)
	p.IncludesEarlier = protocol.ValueOr(req.IncludesEarlier, p.IncludesEarlier)
	change := persistence.PublicationChange{Channel: c.ID, Old: c.Publication, New: &p}
	if !protocol.ValueOr(req.InvitesVisitors, p.InviteID != nil) {
		p.InviteID = nil
	} else if p.InviteID == nil {
		if change.Invite, err = s.inviteForVisitors(t); err != nil {
			return turn.Outcome{}, err
		}
		p.InviteID = &change.Invite.ID
	}
	return s.changePublication(t, c, change)
}

func (s *State) unpublishChannel(t turn.Turn, req protocol.UnpublishChannel) (turn.Outcome, error) {
	c, err := s.managedChannel(t.Caller, req.ID)
	if err != nil {
		return turn.Outcome{}, err
	}
	return s.changePublication(t, c, persistence.PublicationChange{Channel: c.ID, Old: c.Publication})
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

func (s *State) changePublication(t turn.Turn, c protocol.Channel, change persistence.PublicationChange) (turn.Outcome, error) {
	c.Publication = change.New
	return turn.Await(func(ctx context.Context) error {
		return s.db.ChangePublication(ctx, t.Lease, change)
	}, func(t turn.Turn) (turn.Outcome, error) {
		s.replaceChannels(c)
		out, err := s.invitesChanged(t, &c)
		out.Events = append(out.Events, s.channelEvent(protocol.EventChannelUpdated, c))
		return out, err
	})
}
