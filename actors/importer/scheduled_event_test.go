package importer_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func addVoiceEvent(s *fake.Server, name, start string) fake.Object {
	e := fake.Object{
		"id": fake.IDAt(40 + len(s.Events)), "name": name, "status": 1, "entity_type": 2, "channel_id": s.Channel("Porch").ID,
		"scheduled_start_time": start + "T19:00:00+00:00", "creator_id": fake.Stranger,
	}
	s.Events = append(s.Events, e)
	return e
}

func TestGuildEvents(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, s := newTarget(t), startDiscord(t)
	s.Edit(func() {
		tea := addVoiceEvent(s, "Tea", "2080-01-01")
		tea["image"], tea["recurrence_rule"] = "abc", fake.Object{"frequency": 2, "interval": 2, "by_weekday": []int{0}}
		first := discord.NewSnowflake(protocol.InstantOf(time.Date(2080, time.January, 1, 19, 0, 0, 0, time.UTC)), protocol.AnyID{})
		tea["guild_scheduled_event_exceptions"] = []fake.Object{{"event_exception_id": first, "is_canceled": true}}
		addVoiceEvent(s, "Odd", "2080-02-01")["recurrence_rule"] = fake.Object{"frequency": 3, "count": 3}
		addVoiceEvent(s, "Canceled", "2080-01-01")["status"] = 4
		addVoiceEvent(s, "Nowhere", "2080-01-01")["channel_id"] = fake.IDAt(999)
		addVoiceEvent(s, "Past", "2020-01-01")
	})
	const selectEvents = `SELECT concat_ws(' ', e.name, coalesce(c.name, e.location), u.display_name, f.mime_type,
			e.starts_at AT TIME ZONE 'UTC', e.schedule #>> '{repeat,frequency}',
			(SELECT count(*) FROM event_interest WHERE event_id = e.id))
		FROM scheduled_event e LEFT JOIN channel c ON c.id = e.channel_id LEFT JOIN app_user u ON u.id = e.creator_id
		LEFT JOIN file f ON f.id = e.cover_id AND f.size > 0 ORDER BY e.starts_at`
	const tea, party = "Tea Porch image/png 2080-01-15 19:00:00 weekly ", "Harvest party The barn Olga 2080-09-21 16:00:00 "
	wantLines(t, run(t, to, openGuild(t, s, protocol.DiscordSource{})),
		"until you choose one: 1 (Tea)", "next date is imported: 1 (Odd)", "channel does not exist: 1 (Nowhere)", "has passed: 1 (Past)")
	wantRows(t, to, selectEvents, tea+"2", "Odd Porch 2080-02-01 19:00:00 2", party+"2")

	execute(t, to, `DELETE FROM event_interest; DELETE FROM scheduled_event WHERE name = 'Odd'`)
	s.Edit(func() { s.Interested = append(s.Interested, fake.Tom) })
	run(t, to, openGuild(t, s, protocol.DiscordSource{}))
	wantRows(t, to, selectEvents, tea+"1", party+"1")

	s.Edit(func() {
		s.Channel("Porch").Overwrites = s.Channel("staff").Overwrites
		addVoiceEvent(s, "Staff meeting", "2080-03-01")
	})
	run(t, to, openGuild(t, s, protocol.DiscordSource{}))
	wantRows(t, to, selectEvents, tea+"1", party+"1")
	runAccepting(t, to, s)
	wantRows(t, to, `SELECT name FROM scheduled_event ORDER BY starts_at`, "Tea", "Staff meeting", "Harvest party")
}

func TestClaimKeepsInterest(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, now := newTarget(t), protocol.InstantOf(time.Now())
	run(t, to, openGuild(t, startDiscord(t), protocol.DiscordSource{}))
	placeholder := importer.IDs(protocol.DiscordOrigin).User(importer.Key(fake.Mia.String()))
	link := persistence.NewClaim{User: placeholder, By: protocol.UserID{1}, Token: "token", At: now, Expires: now + 60_000}
	execSQL(t, to, `INSERT INTO app_user (id, username, password_hash, role) VALUES ($1, 'owner', '', 'OWNER')`, link.By)
	claim(t, to, link, true /* merges */)
	wantRows(t, to, `SELECT username FROM event_interest JOIN app_user u ON u.id = user_id ORDER BY 1`, "leo-imported", "mia")
}
