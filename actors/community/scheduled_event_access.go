package community

import (
	"cmp"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errEventChannelType = protocol.BadRequest(protocol.ReasonNotVoiceChannel, "An event's channel must be a voice channel")

// channelOfEvent returns zero for an event at a location.
func channelOfEvent(e *protocol.ScheduledEvent) protocol.ChannelID {
	return protocol.ValueOr(e.ChannelID, protocol.ChannelID{})
}

func topicOfEvent(e *protocol.ScheduledEvent) protocol.Topic {
	if e.ChannelID != nil {
		return protocol.ChannelTopic(*e.ChannelID)
	}
	return protocol.CommunityTopic(e.CommunityID)
}

// seesEvent reports whether a user's sockets are in topicOfEvent. Package persistence has the same rule for queries.
func (s *State) seesEvent(user protocol.UserID, e *protocol.ScheduledEvent) bool {
	if e.ChannelID == nil {
		return s.roster.has(user)
	}
	c, ok := s.channelByID(*e.ChannelID)
	return ok && s.canRead(c, user)
}

// checkTakesPart refuses members who are pending, held or timed out.
func (s *State) checkTakesPart(t turn.Turn) error {
	if t.Caller.Owner {
		return nil
	}
	if err := cmp.Or(s.refusal(t.Caller), s.holdRefusal(t)); err != nil {
		return err
	}
	return rules.CheckTimeout(s.timeouts[t.Caller.UserID], t.Now)
}

// forOrganizers limits a handler to the members who have one of the two permissions for events.
func forOrganizers[Req any](handle func(*State, turn.Turn, Req) (turn.Outcome, error)) func(*State, turn.Turn, Req) (turn.Outcome, error) {
	return forMembers(func(s *State, t turn.Turn, req Req) (turn.Outcome, error) {
		if err := s.checkTakesPart(t); err != nil {
			return turn.Outcome{}, err
		}
		if !s.callerActions(t.Caller).Has(protocol.ActionCreateEvents) {
			if err := s.checkManagesEvents(t.Caller); err != nil {
				return turn.Outcome{}, err
			}
		}
		return handle(s, t, req)
	})
}

func (s *State) checkManagesEvents(caller protocol.Caller) error {
	switch {
	case !rules.CommunityActions(s.callerAsMember(caller)).Has(protocol.ActionManageEvents):
		return protocol.ErrForbidden
	case caller.LacksFactor:
		return protocol.ErrFactorSetupRequired
	}
	return nil
}

type eventHandler func(protocol.ScheduledEvent) (turn.Outcome, error)

func (s *State) withVisibleEvent(user protocol.UserID, id protocol.AnyID, next eventHandler) (turn.Outcome, error) {
	return s.withStoredEvent(id, func(_ turn.Turn, e persistence.StoredEvent) (turn.Outcome, error) {
		if !s.seesEvent(user, &e.ScheduledEvent) {
			return turn.Outcome{}, protocol.ErrEventNotFound
		}
		return next(e.ScheduledEvent)
	})
}

// withManagedEvent calls next if an organizer may change the event.
func (s *State) withManagedEvent(t turn.Turn, id protocol.AnyID, next eventHandler) (turn.Outcome, error) {
	return s.withVisibleEvent(t.Caller.UserID, id, func(e protocol.ScheduledEvent) (turn.Outcome, error) {
		isOwn := e.CreatorID != nil && *e.CreatorID == t.Caller.UserID
		if err := s.checkManagesEvents(t.Caller); err != nil && !isOwn {
			return turn.Outcome{}, err
		}
		t.Audit.SetUser(protocol.ValueOr(e.CreatorID, protocol.UserID{})) // the entry loses the texts with that account
		return next(e)
	})
}

// checkEventChannel lets only those put an event into a channel, or start it there, who may join its call.
func (s *State) checkEventChannel(caller protocol.Caller, change *persistence.EventChange) error {
	before, after := &change.Before, &change.After
	isStarted := after.Status == protocol.StatusActive && before.Status != protocol.StatusActive
	if after.ChannelID == nil || before.ChannelID != nil && *before.ChannelID == *after.ChannelID && !isStarted {
		return nil
	}
	switch c, _ := s.channelByID(*after.ChannelID); {
	case !s.seesEvent(caller.UserID, after):
		return errNoChannel
	case c.Type != protocol.ChannelVoice:
		return errEventChannelType
	case c.ArchivedAt != nil:
		return rules.ErrArchived
	case !s.mayInCall(caller, c, protocol.ActionJoinChannel):
		return protocol.ErrForbidden
	}
	return nil
}
