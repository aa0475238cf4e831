package community

import (
	"cmp"
	"context"
	"reflect"

	"github.com/rookery-chat/rookery/actors/rules/scheduledevent"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Scheduled events aren't in the state. Each change reads its event from Postgres, and turn.Structural keeps them apart.

func registerScheduledEvents(k *turn.Kind[State]) {
	turn.On(k, protocol.ScheduledEventList, forMembers(grantWithCurrentTime[protocol.ListEvents]))
	turn.On(k, protocol.ScheduledEventGet, forMembers(grantWithCurrentTime[protocol.GetEvent]))
	turn.On(k, protocol.ScheduledEventInterested, forMembers(grantWithCurrentTime[protocol.ListInterested]))
	turn.On(k, protocol.ScheduledEventSetInterest, forMembers((*State).setInterest))
	turn.On(k, protocol.ScheduledEventCreate, forOrganizers((*State).createEvent), turn.Structural)
	turn.On(k, protocol.ScheduledEventUpdate, forOrganizers((*State).updateEvent), turn.Structural, turn.RunsOnce)
	turn.On(k, protocol.ScheduledEventSetOccurrence, forOrganizers((*State).setOccurrence), turn.Structural)
	turn.On(k, protocol.ScheduledEventDelete, forOrganizers((*State).deleteEvent), turn.Structural, turn.RunsOnce)
	turn.On(k, protocol.FileForEvent, forOrganizers(grant[protocol.UploadForEvent, protocol.None]))
	turn.OnMessage(k, (*State).advanceEvent, turn.Structural)
}

func (s *State) createEvent(t turn.Turn, req protocol.CreateEvent) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (*protocol.ScheduledEvent, error) {
		return s.db.CreatedEvent(ctx, req, t.Caller.UserID)
	}, func(_ turn.Turn, earlier *protocol.ScheduledEvent) (turn.Outcome, error) {
		if earlier != nil {
			if !s.seesEvent(t.Caller.UserID, earlier) {
				return turn.Outcome{}, protocol.ErrEventNotFound
			}
			return turn.Outcome{Reply: earlier}, nil
		}
		e, err := scheduledevent.New(req, t.Caller.UserID, t.Now)
		if err != nil {
			return turn.Outcome{}, err
		}
		return s.reviewEventChange(t, &persistence.EventChange{After: e, By: t.Caller.UserID, Nonce: req.Nonce})
	})
}

func (s *State) updateEvent(t turn.Turn, req protocol.UpdateEvent) (turn.Outcome, error) {
	reopens := protocol.ValueOr(req.Status, "") == protocol.StatusScheduled
	return s.editEvent(t, req.EventID, reopens, func(e protocol.ScheduledEvent) (protocol.ScheduledEvent, error) {
		if err := t.Base.Merge(&req, e); err != nil {
			return e, err
		}
		return scheduledevent.Update(e, req, t.Now)
	})
}

func (s *State) setOccurrence(t turn.Turn, req protocol.SetOccurrence) (turn.Outcome, error) {
	return s.editEvent(t, req.EventID, false /* reopens */, func(e protocol.ScheduledEvent) (protocol.ScheduledEvent, error) {
		return scheduledevent.SetOccurrence(e, req, t.Now)
	})
}

func (s *State) editEvent(
	t turn.Turn, id protocol.AnyID, reopens bool, edit func(protocol.ScheduledEvent) (protocol.ScheduledEvent, error),
) (turn.Outcome, error) {
	return s.withManagedEvent(t, id, func(before protocol.ScheduledEvent) (turn.Outcome, error) {
		mayReopen := reopens && before.Status == protocol.StatusCanceled && before.Current.StartsAt > t.Now
		if !before.IsOpen() && !mayReopen {
			return turn.Outcome{}, protocol.ErrEventEnded
		}
		after, err := edit(before)
		switch {
		case err != nil:
			return turn.Outcome{}, err
		case reflect.DeepEqual(before, after):
			return turn.Outcome{Reply: &before}, nil
		}
		return s.reviewEventChange(t, &persistence.EventChange{
			Before: before, After: after, By: t.Caller.UserID, IsRescheduled: scheduledevent.IsRescheduled(&before, &after),
		})
	})
}

// reviewEventChange stores the change of a member, if the channel and AutoMod allow it.
func (s *State) reviewEventChange(t turn.Turn, c *persistence.EventChange) (turn.Outcome, error) {
	if err := s.checkEventChannel(t.Caller, c); err != nil {
		return turn.Outcome{}, err
	}
	limitEventAudit(t.Audit, channelOfEvent(&c.Before), channelOfEvent(&c.After))
	return s.screenEvent(t, c, func() (turn.Outcome, error) { return s.storeEvent(t, c, &c.After) })
}

// limitEventAudit keeps the record of a change from those who don't see the event both before and after it.
func limitEventAudit(r *protocol.AuditRecord, from, to protocol.ChannelID) {
	if r == nil {
		return
	}
	r.Channel = cmp.Or(to, from)
	if !from.IsZero() && from != r.Channel { // a record has only one channel, so it goes without the texts
		r.Subject = ""
		r.Add("channel", from, to)
	}
}

func (s *State) storeEvent(t turn.Turn, c *persistence.EventChange, reply any) (turn.Outcome, error) {
	if !c.IsNew() {
		c.After.Sequence, c.After.UpdatedAt = c.Before.Sequence+1, t.Now
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.StoreEvent(ctx, t.Lease, c)
	}, func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{Reply: reply, Events: announceEventChange(c)}, nil
	})
}

func announceEventChange(c *persistence.EventChange) []protocol.Event {
	from, to := topicOfEvent(&c.Before), topicOfEvent(&c.After)
	created := protocol.EventScheduledEventCreated.With(c.After).To(to)
	updated := protocol.EventScheduledEventUpdated.With(c.After).To(to)
	switch {
	case c.IsNew():
		return []protocol.Event{created}
	case from == to:
		return []protocol.Event{updated}
	}
	deleted := protocol.EventScheduledEventDeleted.With(c.Before).To(from)
	deleted.Without, created.Without = to, from
	return []protocol.Event{deleted, created, updated}
}

func (s *State) deleteEvent(t turn.Turn, req protocol.DeleteEvent) (turn.Outcome, error) {
	return s.withManagedEvent(t, req.EventID, func(e protocol.ScheduledEvent) (turn.Outcome, error) {
		limitEventAudit(t.Audit, channelOfEvent(&e), protocol.ChannelID{})
		return turn.Await(func(ctx context.Context) error {
			item := s.trashItemFor(ctx, t, protocol.TrashedEvent, e.ID)
			item.Channel = channelOfEvent(&e)
			item.User = protocol.ValueOr(e.CreatorID, protocol.UserID{})
			if item.User == item.By { // people's own deletions are final
				return s.db.DeleteEvent(ctx, t.Lease, e.ID)
			}
			return s.db.TrashObject(ctx, t.Lease, item)
		}, func(turn.Turn) (turn.Outcome, error) {
			return turn.Outcome{Events: []protocol.Event{protocol.EventScheduledEventDeleted.With(e).To(topicOfEvent(&e))}}, nil
		})
	})
}

func (s *State) advanceEvent(_ turn.Turn, m *protocol.AdvanceEvent) (turn.Outcome, error) {
	return s.withStoredEvent(m.Event, func(t turn.Turn, e persistence.StoredEvent) (turn.Outcome, error) {
		advanced, isChanged := scheduledevent.Advance(e.ScheduledEvent, e.CallSeenAt, m.Now)
		if !isChanged {
			return turn.Outcome{}, nil
		}
		return s.storeEvent(t, &persistence.EventChange{Before: e.ScheduledEvent, After: advanced}, nil /* reply */)
	})
}

func (s *State) withStoredEvent(
	id protocol.AnyID, next func(turn.Turn, persistence.StoredEvent) (turn.Outcome, error),
) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.StoredEvent, error) { return s.db.StoredEvent(ctx, s.id, id) }, next)
}

func (s *State) setInterest(t turn.Turn, req protocol.SetInterest) (turn.Outcome, error) {
	user := t.Caller.UserID
	if err := s.checkTakesPart(t); err != nil && req.IsInterested {
		return turn.Outcome{}, err
	}
	return s.withVisibleEvent(user, req.EventID, func(e protocol.ScheduledEvent) (turn.Outcome, error) {
		if req.IsInterested && !e.IsOpen() {
			return turn.Outcome{}, protocol.ErrEventEnded
		}
		return turn.AwaitResult(func(ctx context.Context) (bool, error) {
			return s.db.SetInterest(ctx, e.ID, user, req.IsInterested)
		}, func(_ turn.Turn, isChanged bool) (turn.Outcome, error) {
			i := &protocol.Interest{
				CommunityID: s.id, EventID: e.ID, UserID: user, IsInterested: req.IsInterested, Interested: e.Interested,
			}
			switch {
			case !isChanged:
				return turn.Outcome{Reply: i}, nil
			case req.IsInterested:
				i.Interested++
			default:
				i.Interested = max(i.Interested-1, 0)
			}
			changed := protocol.EventScheduledEventInterest.With(*i).To(s.interestTopics(user, &e)...)
			return turn.Outcome{Reply: i, Events: []protocol.Event{changed}}, nil
		})
	})
}

// interestTopics names each bot, so that relays need not go through the sockets of all members for a click.
func (s *State) interestTopics(user protocol.UserID, e *protocol.ScheduledEvent) []protocol.Topic {
	topics := []protocol.Topic{protocol.UserTopic(user)}
	for i := range s.roles {
		if bot := s.roles[i].BotID; bot != nil && s.seesEvent(*bot, e) {
			topics = append(topics, protocol.UserTopic(*bot))
		}
	}
	return topics
}
