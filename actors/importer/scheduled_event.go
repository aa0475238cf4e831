package importer

import (
	"encoding/json"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules/schedule"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

func (w *recordWriter) addScheduledEvent(location string, e ScheduledEvent) error {
	var changes []string
	current, exceptions, whyNot := e.dates(w.now, &changes)
	if w.review.exposed[e.Channel] {
		whyNot = "more members would see its channel here than on Discord"
	}
	if whyNot != "" {
		w.LeaveOut(location, KindScheduledEvent, whyNot)
		return nil
	}
	id, community := w.idOf("scheduled_event", e.Key), w.optionalID("community", e.Community)
	var cover, end *string
	if e.Cover != nil {
		file, hasContent, err := w.addAvatar(location, *e.Cover, e.Key,
			fileMetadata{resource: protocol.FileEventCover, community: community})
		if err != nil {
			return err
		}
		if hasContent {
			cover = new(file.String())
		}
	}
	if current.EndsAt != nil {
		end = new(current.EndsAt.String())
	}
	name, place := cleanName(e.Name, protocol.MaxEventName, "Event", &changes), new("")
	if e.Channel == "" {
		place = cleanName(e.Location, protocol.MaxEventLocation, "?", &changes)
	}
	description := protocol.ValueOr(optionalText("description", e.Description, protocol.MaxEventDescription, &changes), "")
	scheduleJSON, _ := json.Marshal(e.Schedule) // plain data can't fail
	exceptionsJSON, _ := json.Marshal(exceptions)
	w.addRow(importdb.ScheduledEvents, location, KindScheduledEvent, e.Key, id, changes,
		community, w.optionalID("channel", e.Channel), place, w.optionalID("app_user", e.Creator), name, &description, cover,
		new(string(scheduleJSON)), new(string(exceptionsJSON)), new(current.OriginalStart.String()), new(current.StartsAt.String()), end)

	interest := importdb.Interest{Run: w.Import, Event: id, Users: w.usersOf(e.Interested)}
	for _, user := range e.Interested {
		interest.IDs = append(interest.IDs, w.idOf("event_interest", e.Key, user))
	}
	w.queueUpdate(interest)
	return nil
}

// dates returns the running or next occurrence, and the exceptions that still matter.
func (e ScheduledEvent) dates(
	now protocol.Instant, changes *[]string,
) (current protocol.Occurrence, exceptions []protocol.Occurrence, whyNot string) {
	if schedule.Check(e.Schedule) != nil || e.Channel == "" && e.Schedule.End == "" {
		return current, nil, "its times aren't valid here"
	}
	first := schedule.Occurrences(e.Schedule, nil, 0 /* after */, 1)[0]
	since := now - (protocol.ValueOr(first.EndsAt, first.StartsAt) - first.StartsAt)
	exceptions = []protocol.Occurrence{}
	for _, o := range e.Exceptions {
		planned := schedule.Occurrences(e.Schedule, nil, o.OriginalStart-1, 1)
		switch {
		case max(o.OriginalStart, o.StartsAt) <= since:
		case len(planned) == 0 || planned[0].OriginalStart != o.OriginalStart, o.EndsAt != nil && *o.EndsAt <= o.StartsAt:
			addChange(changes, "a moved or canceled date doesn't fit its repeats: left out")
		case len(exceptions) == protocol.MaxEventExceptions:
			addChange(changes, "it has too many moved or canceled dates: some are left out")
		default:
			exceptions = append(exceptions, o)
		}
	}
	upcoming := schedule.Occurrences(e.Schedule, exceptions, since, len(exceptions)+1)
	if i := slices.IndexFunc(upcoming, func(o protocol.Occurrence) bool { return !o.IsCanceled }); i >= 0 {
		return upcoming[i], exceptions, ""
	}
	return current, nil, "its time has passed"
}
