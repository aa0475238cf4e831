package discord

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/importer/discord/rest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/recurrence"
)

type scheduledEvent struct {
	discord.ScheduledEvent
	interested []importer.Key
}

// fetchEvents reads the open events, and who is interested in them.
func (g *Guild) fetchEvents(ctx context.Context) error {
	if err := g.client.Get(ctx, g.route("/scheduled-events"), &g.events); err != nil {
		return g.excuse(err, g.guild.Name, importer.KindScheduledEvent)
	}
	g.events = slices.DeleteFunc(g.events, func(e scheduledEvent) bool { return !e.Status.IsOpen() })
	idOf := func(u *discord.EventUser) discord.Snowflake { return protocol.ValueOr(u.User, discord.User{}).ID }
	for i := range g.events {
		e := &g.events[i]
		users, err := rest.List(ctx, g.client, g.route("/scheduled-events/"+e.ID.String()+"/users?"), 100, idOf)
		if rest.IsInaccessible(err) {
			g.warn(e.Name, importer.KindMember, "Discord didn't list who is interested: import again")
		} else if err != nil {
			return err
		}
		e.interested = convertAll(users, func(u discord.EventUser) importer.Key { return keyOf(u.User.ID) })
	}
	return nil
}

func (w *structureWriter) addEvents() {
	for i := range w.events {
		e := &w.events[i]
		record := importer.ScheduledEvent{
			Key: keyOf(e.ID), Community: w.community, Name: e.Name, Description: protocol.ValueOr(e.Description, ""),
			Location: protocol.ValueOr(e.Metadata, discord.EntityMetadata{}).Location, Interested: e.interested,
		}
		if e.EntityType != discord.EntityExternal {
			record.Channel = keyOf(e.ChannelID)
		}
		if e.CreatorID != 0 {
			record.Creator = keyOf(e.CreatorID)
		}
		if e.Image != nil {
			name := url.PathEscape(*e.Image) + ".png"
			file := rest.File{Path: fmt.Sprintf("/guild-events/%s/%s", e.ID, name), Query: "size=1024"}
			record.Cover = &importer.File{Name: name, Path: file.String()}
		}
		if record.Schedule = e.schedule(); record.Schedule.Repeat != nil {
			record.Exceptions = convertAll(e.Exceptions, e.occurrenceOf)
			w.out.Repaired(e.Name, importer.KindScheduledEvent, "Discord has no time zone for it: it repeats in UTC until you choose one")
		} else if e.Rule != nil {
			w.out.Repaired(e.Name, importer.KindScheduledEvent, "it can't repeat in this way here: only its next date is imported")
		}
		w.addSlow(e.Name, record)
	}
}

// schedule leaves out a rule that has no equivalent.
func (e *scheduledEvent) schedule() protocol.Schedule {
	s, start := protocol.Schedule{TimeZone: "UTC"}, e.Start
	if e.Rule != nil {
		first := cmp.Or(e.Rule.Start, e.Start)
		if repeat, err := recurrence.RepeatOf(*e.Rule, protocol.Instant(first).Time().UTC()); err == nil {
			s.Repeat, start = repeat, first
		}
	}
	s.Start, s.End = recurrence.LocalTime(start, time.UTC), recurrence.LocalTime(e.endFor(start), time.UTC)
	return s
}

// endFor returns the end of an occurrence with the usual length, or 0.
func (e *scheduledEvent) endFor(start discord.Time) discord.Time {
	if e.End == 0 {
		return 0
	}
	return start + e.End - e.Start
}

func (e *scheduledEvent) occurrenceOf(x discord.EventException) protocol.Occurrence {
	original := protocol.InstantOf(x.ID.Time().Time().Truncate(time.Second)) // as in a schedule
	o := protocol.Occurrence{OriginalStart: original, StartsAt: cmp.Or(protocol.Instant(x.Start), original), IsCanceled: x.IsCanceled}
	if end := cmp.Or(x.End, e.endFor(discord.Time(o.StartsAt))); end != 0 {
		o.EndsAt = new(protocol.Instant(end))
	}
	return o
}
