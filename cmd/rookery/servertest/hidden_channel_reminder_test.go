package servertest

import (
	"strings"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

func (c *watchedCommunity) eventsPath() string { return "/api/events/community/" + c.id }

// scheduleEvent gives a voice channel an event with a cover, in which all members are interested.
func (c *watchedCommunity) scheduleEvent(ch *watchedChannel) {
	fields := map[string]any{"resourceType": protocol.FileEventCover, "resourceId": c.id}
	ch.file = uploader{c.t, c.stage.nodes[0], c.manager.Token}.mustUpload(ch.secret()+".png", "image/png", pixel, fields).ID.String()
	tomorrow := protocol.Schedule{TimeZone: "UTC", Start: time.Now().UTC().AddDate(0, 0, 1).Format("2006-01-02T15:04")}
	var created struct{ ID string }
	event := map[string]any{"name": ch.secret(), "channelId": ch.id, "coverId": ch.file, "schedule": tomorrow}
	c.manage("POST", c.eventsPath(), event, &created)
	ch.event = created.ID
	for _, m := range c.members {
		c.call(m.api(), "PUT", c.eventsPath()+"/"+ch.event+"/interest", map[string]any{"isInterested": true}, nil)
	}
}

// fireReminders makes a reminder from each channel due for all members, as if they had asked for it while they could read.
func (c *watchedCommunity) fireReminders() {
	for _, ch := range c.textChannels() {
		for _, m := range c.members {
			c.stage.exec(c.t, `INSERT INTO saved_message (user_id, message_id, saved_at, remind_at)
				VALUES ($1, $2, now(), now() - interval '1 second')
				ON CONFLICT (user_id, message_id) DO UPDATE SET remind_at = excluded.remind_at`, m.id, ch.message)
		}
	}
	c.stage.exec(c.t, `UPDATE scheduled_event SET starts_at = now() + interval '14 minutes'`)
	runJob(c.t, c.stage.db, "reminder.fire")
	await(c.t, "the reminders are pushed", func() bool {
		var isBusy bool
		err := c.stage.db.QueryRow(within(c.t), `SELECT EXISTS (SELECT FROM saved_message WHERE remind_at IS NOT NULL)
			OR EXISTS (SELECT FROM river.river_job WHERE queue = 'reminder' AND state <> 'completed')`).Scan(&isBusy)
		return err == nil && !isBusy
	})
}

func (c *watchedCommunity) checkCalendarFeed(m *watchedMember, now sights) {
	feed := c.get(m, m.feed.Path, "").body
	for _, ch := range c.channels {
		c.expect(m, ch, "the calendar feed", strings.Contains(feed, ch.name), ch.isVoice && now[memberAndChannel{m, ch}].reads)
	}
}
