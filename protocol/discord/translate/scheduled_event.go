package translate

import (
	"cmp"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/recurrence"
)

var eventStatuses = []string{
	discord.StatusScheduled: protocol.StatusScheduled, discord.StatusActive: protocol.StatusActive,
	discord.StatusCompleted: protocol.StatusCompleted, discord.StatusCanceled: protocol.StatusCanceled,
}

// StatusOf returns our name for the status of a scheduled event.
func StatusOf(status discord.EventStatus) (string, error) {
	if status < discord.StatusScheduled || status > discord.StatusCanceled {
		return "", discord.Invalid("status", "Must be between 1 and 4.")
	}
	return eventStatuses[status], nil
}

// OpenEvents returns the scheduled and active events that the caller sees.
func (v *View) OpenEvents(community protocol.CommunityID) (discord.List[discord.ScheduledEvent], error) {
	shown, err := Do[[]protocol.ShownEvent](v, protocol.ScheduledEventList, Fields{"communityId": community})
	if err != nil || len(shown) == 0 {
		return nil, err
	}
	events := make([]protocol.ScheduledEvent, len(shown))
	for i := range shown {
		events[i] = shown[i].ScheduledEvent
	}
	return v.scheduledEvents(events...)
}

// ScheduledEvent translates one event.
func (v *View) ScheduledEvent(e protocol.ScheduledEvent) (discord.ScheduledEvent, error) {
	list, err := v.scheduledEvents(e)
	if err != nil {
		return discord.ScheduledEvent{}, err
	}
	return list[0], nil
}

func (v *View) scheduledEvents(events ...protocol.ScheduledEvent) (list []discord.ScheduledEvent, err error) {
	var refs []discord.Ref
	var creators []protocol.UserID
	for _, e := range events {
		creators = append(creators, orZero(e.CreatorID))
		refs = append(refs, discord.RefTo(discord.KindEvent, e.ID), discord.RefTo(discord.KindCommunity, e.CommunityID),
			discord.RefTo(discord.KindChannel, orZero(e.ChannelID)))
	}
	users, errUsers := v.Users(creators...)
	ids, err := v.IDs(refs...)
	if err := cmp.Or(errUsers, err); err != nil {
		return nil, err
	}
	for _, e := range events {
		list = append(list, v.scheduledEventOf(e, ids, users[orZero(e.CreatorID)]))
	}
	return list, nil
}

func (v *View) scheduledEventOf(e protocol.ScheduledEvent, ids IDs, creator discord.User) discord.ScheduledEvent {
	event := discord.ScheduledEvent{
		ID: ids.Of(discord.KindEvent, e.ID), GuildID: ids.Of(discord.KindCommunity, e.CommunityID),
		ChannelID: ids.Of(discord.KindChannel, orZero(e.ChannelID)), EntityType: discord.EntityVoice,
		CreatorID: creator.ID, Creator: &creator, Name: e.Name, Description: &e.Description, Image: v.PictureHash(e.CoverID),
		Start: discord.Time(e.Current.StartsAt), End: discord.TimeOf(e.Current.EndsAt), UserCount: &e.Interested,
		Status: discord.EventStatus(slices.Index(eventStatuses, e.Status)), PrivacyLevel: discord.PrivacyGuildOnly,
	}
	if e.ChannelID == nil {
		event.EntityType, event.Metadata = discord.EntityExternal, &discord.EntityMetadata{Location: e.Location}
	}
	if zone, err := time.LoadLocation(e.Schedule.TimeZone); err == nil { // without its zone, it doesn't repeat
		event.Rule = recurrence.RuleOf(e.Schedule.Repeat, e.Current.OriginalStart.Time().In(zone))
	}
	for _, o := range e.Exceptions {
		event.Exceptions = append(event.Exceptions, ExceptionOf(event.ID, o))
	}
	return event
}

// ExceptionOf translates an occurrence that was moved or canceled.
func ExceptionOf(event discord.Snowflake, o protocol.Occurrence) discord.EventException {
	return discord.EventException{
		ID: discord.NewSnowflake(o.OriginalStart, protocol.AnyID{}), EventID: event,
		Start: discord.Time(o.StartsAt), End: discord.TimeOf(o.EndsAt), IsCanceled: o.IsCanceled,
	}
}
