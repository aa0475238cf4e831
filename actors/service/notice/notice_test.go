package notice_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func newID() protocol.AnyID { return protocol.NewID[protocol.AnyID]() }

// now is the time at which the tests create notifications. It is later than all stored times.
const now = protocol.Instant(1 << 42)

// person is one combination of everything that decides whether a user is notified.
type person struct {
	id         protocol.AnyID
	access     string // see accesses
	blocks     bool   // the author
	general    string // default notification level; empty: not set
	channels   string // notification level of both channels; empty: not set
	dms        bool   // wants notifications of direct messages
	subscribed bool   // to the thread
	named      bool   // messages can mention this person: by name, in the alias group, and with @here because of being online
}

// accesses are the ways in which a person can or cannot read messages.
var accesses = []string{
	"ok",        // reads everything
	"outsider",  // is no member of the community, but of the private channel and the group
	"uninvited", // is a member of neither the private channel nor the group
	"mute",      // has no role that allows reading channels, but is listed in the private one
}

// crowd is a community with one person for each combination. It has a public and a private channel, and its members
// share a direct message group.
type crowd struct {
	t                       *testing.T
	db                      *persistence.DB
	batch                   *pgx.Batch
	people                  []person
	author                  protocol.AnyID
	community, group, alias protocol.AnyID
	channels                map[bool]protocol.AnyID // the private one has the key true
	seq                     int
	attendance              persistence.Attendance
}

// queue queues SQL until flush.
func (c *crowd) queue(sql string, args ...any) { c.batch.Queue(sql, args...) }

// flush executes the queued SQL.
func (c *crowd) flush() {
	c.t.Helper()
	if err := c.db.Pool().SendBatch(c.t.Context(), c.batch).Close(); err != nil {
		c.t.Fatal(err)
	}
	c.batch = &pgx.Batch{}
}

func newCrowd(t *testing.T) *crowd {
	t.Helper()
	c := &crowd{t: t, db: pgtest.New(t), batch: &pgx.Batch{}, channels: map[bool]protocol.AnyID{}}
	c.author, c.community, c.group, c.alias = newID(), newID(), newID(), newID()
	c.attendance.Online = c.online
	role := newID()
	c.queue(`INSERT INTO community (id, name) VALUES ($1, 'c')`, c.community)
	c.queue(`INSERT INTO role (id, name, community_id, actions) VALUES ($1, 'r', $2, '{READ_MESSAGE}')`, role, c.community)
	for _, private := range []bool{false, true} {
		c.channels[private] = newID()
		c.queue(`INSERT INTO channel (id, name, community_id, is_private) VALUES ($1, $2, $3, $4)`, c.channels[private], fmt.Sprint(private), c.community, private)
	}
	c.queue(`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, c.group)
	c.queue(`INSERT INTO alias_group (id, name, community_id) VALUES ($1, 'a', $2)`, c.alias, c.community)
	c.addPerson(person{id: c.author, access: "ok", named: true, dms: true}, role)
	levels := []string{"", "all", "mentions", "none"}
	for _, access := range accesses {
		for _, general := range levels {
			for _, channels := range levels {
				for bits := range 16 {
					c.addPerson(person{
						id: newID(), access: access, general: general, channels: channels,
						blocks: bits&1 > 0, dms: bits&2 > 0, subscribed: bits&4 > 0, named: bits&8 > 0,
					}, role)
				}
			}
		}
	}
	c.flush()
	return c
}

func (c *crowd) addPerson(p person, role protocol.AnyID) {
	c.people = append(c.people, p)
	c.queue(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, 'x')`, p.id, p.id.String())
	if p.access != "outsider" {
		c.queue(`INSERT INTO membership (id, user_id, community_id) VALUES ($1, $2, $3)`, newID(), p.id, c.community)
	}
	if p.access != "mute" && p.access != "outsider" {
		c.queue(`INSERT INTO role_assignment (id, user_id, community_id, role_id) VALUES ($1, $2, $3, $4)`, newID(), p.id, c.community, role)
	}
	if p.access != "uninvited" {
		c.queue(`INSERT INTO channel_membership (id, user_id, channel_id) VALUES ($1, $2, $3)`, newID(), p.id, c.channels[true])
		c.queue(`INSERT INTO direct_message_group_member (id, user_id, group_id) VALUES ($1, $2, $3)`, newID(), p.id, c.group)
	}
	if p.blocks {
		c.queue(`INSERT INTO user_block (id, blocker_id, blocked_id) VALUES ($1, $2, $3)`, newID(), p.id, c.author)
	}
	if p.general != "" || !p.dms {
		level := p.general
		if level == "" {
			level = "mentions"
		}
		c.queue(`INSERT INTO user_notification_settings (id, user_id, default_channel_level, dm_notifications) VALUES ($1, $2, $3, $4)`, newID(), p.id, level, p.dms)
	}
	if p.channels != "" {
		for _, channel := range c.channels {
			c.queue(`INSERT INTO channel_notification_override (id, user_id, channel_id, level) VALUES ($1, $2, $3, $4)`, newID(), p.id, channel, p.channels)
		}
	}
	if p.named {
		c.queue(`INSERT INTO alias_group_member (id, alias_group_id, user_id) VALUES ($1, $2, $3)`, newID(), c.alias, p.id)
	}
}

// testMessage describes a message.
type testMessage struct {
	name    string
	group   bool   // in the group, and not in a channel
	private bool   // in the private channel
	reply   bool   // in a thread
	users   bool   // mentions each named person
	alias   bool   // mentions the alias group
	special string // mentions @here or @channel
}

// send stores a message and its row for notifications.
func (c *crowd) send(m testMessage) protocol.MessageID {
	c.t.Helper()
	id := newID()
	column, place := "channel_id", c.channels[m.private]
	if m.group {
		column, place = "direct_message_group_id", c.group
	}
	var parent *protocol.AnyID
	if m.reply {
		p := newID()
		parent = &p
		c.seq++
		c.queue(`INSERT INTO message (id, `+column+`, seq, author_id) VALUES ($1, $2, $3, $4)`, p, place, c.seq, c.author)
		for _, member := range c.people {
			if member.subscribed {
				c.queue(`INSERT INTO thread_subscriber (id, user_id, parent_message_id) VALUES ($1, $2, $3)`, newID(), member.id, p)
			}
		}
	}
	c.seq++
	c.queue(`INSERT INTO message (id, `+column+`, seq, author_id, parent_message_id, spans) VALUES ($1, $2, $3, $4, $5, '[{"text":"x"}]')`, id, place, c.seq, c.author, parent)
	for _, member := range c.people {
		if m.users && member.named {
			c.queue(`INSERT INTO message_mention (message_id, user_id) VALUES ($1, $2)`, id, member.id)
		}
	}
	if m.alias {
		c.queue(`INSERT INTO message_mention (message_id, alias_id) VALUES ($1, $2)`, id, c.alias)
	}
	if m.special != "" {
		c.queue(`INSERT INTO message_mention (message_id, special_kind) VALUES ($1, $2)`, id, m.special)
	}
	c.queue(`INSERT INTO notice (message_id) VALUES ($1)`, id)
	c.flush()
	return protocol.MessageID(id)
}

// online returns the named persons.
func (c *crowd) online(context.Context, *persistence.Notice) (list []protocol.UserID, err error) {
	for _, p := range c.people {
		if p.named {
			list = append(list, protocol.UserID(p.id))
		}
	}
	return list, nil
}

// notifyAll creates all notifications and returns them, and the number of steps.
func (c *crowd) notifyAll() (items []protocol.AddedNotification, steps int) {
	c.t.Helper()
	for {
		r, found, err := c.db.NotifyStep(c.t.Context(), now, c.attendance)
		if err != nil {
			c.t.Fatal(err)
		}
		if !found {
			return items, steps
		}
		steps++
		items = append(items, r.Items...)
	}
}

// wanted returns what the rule decides about a person.
func (m testMessage) wanted(p person, author protocol.AnyID) string {
	user := protocol.UserID(p.id)
	sent := rules.SentMessage{
		Author: protocol.UserID(author), IsDirect: m.group, IsInThread: m.reply, MentionsEveryone: m.special == "channel",
		Here: map[protocol.UserID]bool{user: p.named && m.special == "here"},
	}
	if p.named && m.users {
		sent.Named = append(sent.Named, user)
	}
	r := rules.Recipient{
		ID: user, IsActive: true, FollowsThread: m.reply && p.subscribed, RefusesDirectMessages: !p.dms,
		HasMentionedRole: p.named && m.alias, ChannelLevel: p.channels, AccountLevel: p.general,
		CanRead: p.access == "ok" || p.access == "uninvited" && !m.private || p.access == "mute" && m.private,
	}
	if m.group {
		r.CanRead = p.access != "uninvited"
	}
	if p.blocks {
		r.Blocked = append(r.Blocked, sent.Author)
	}
	return rules.Notification(&sent, &r)
}

// TestNotifyByTheRule sends every kind of message to every person. Postgres must give the rule the right candidates and facts.
func TestNotifyByTheRule(t *testing.T) {
	t.Parallel()
	c := newCrowd(t)
	for _, m := range []testMessage{
		{name: "plain"}, {name: "named", users: true}, {name: "group named", alias: true}, {name: "@channel", special: "channel"},
		{name: "@here", special: "here"}, {name: "reply", reply: true}, {name: "reply that names", reply: true, users: true},
		{name: "private", private: true}, {name: "private, named", private: true, users: true}, {name: "private @channel", private: true, special: "channel"},
		{name: "private reply", private: true, reply: true, alias: true},
		{name: "direct", group: true}, {name: "direct, named", group: true, users: true}, {name: "direct @channel", group: true, special: "channel"},
		{name: "direct reply", group: true, reply: true}, {name: "direct reply that names", group: true, reply: true, users: true},
	} {
		c.send(m)
		items, _ := c.notifyAll()
		got := map[protocol.UserID]string{}
		for _, n := range items {
			if got[n.User] != "" {
				t.Errorf("%s: %s twice", m.name, n.User)
			}
			got[n.User] = n.Type
		}
		wrong, notified := 0, 0
		for _, p := range c.people {
			want := m.wanted(p, c.author)
			if want != "" {
				notified++
			}
			if got[protocol.UserID(p.id)] != want && wrong < 5 { // a few examples are enough
				wrong++
				t.Errorf("%s: %+v got %q, want %q", m.name, p, got[protocol.UserID(p.id)], want)
			}
		}
		if notified == 0 {
			t.Errorf("%s notifies nobody", m.name)
		}
	}
}

// TestNotifyAgain repeats the notifications of a message, as after a crash. Nobody may be notified twice, or be
// left out.
func TestNotifyAgain(t *testing.T) {
	t.Parallel()
	c := newCrowd(t)
	id := c.send(testMessage{special: "channel"})
	r, found, err := c.db.NotifyStep(t.Context(), now, c.attendance)
	if err != nil || !found {
		t.Fatal(found, err)
	}
	if _, err := c.db.Pool().Exec(t.Context(), `INSERT INTO push_subscription (id, user_id, endpoint, keys) SELECT gen_random_uuid(), id, id::text, '{}' FROM app_user`); err != nil {
		t.Fatal(err)
	}
	if r.More {
		// The second step fails after it has created notifications, because there is no job queue yet.
		if _, _, err = c.db.NotifyStep(t.Context(), now, c.attendance); err == nil {
			t.Error("the pushes were skipped")
		}
	}
	if err := jobs.Migrate(t.Context(), c.db); err != nil {
		t.Fatal(err)
	}
	rest, _ := c.notifyAll()
	all := len(r.Items) + len(rest)
	var stored int
	row := c.db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM notification WHERE message_id = $1`, id)
	if err := row.Scan(&stored); err != nil || stored != all || all == 0 {
		t.Errorf("%d notifications are stored, %d were returned: %v", stored, all, err)
	}
	c.queue(`INSERT INTO notice (message_id) VALUES ($1)`, id)
	c.flush()
	if again, steps := c.notifyAll(); len(again) != 0 || steps == 0 {
		t.Errorf("repeated: %d new notifications in %d steps", len(again), steps)
	}
	// A deleted message notifies nobody.
	c.queue(`INSERT INTO notice (message_id) VALUES ($1)`, id)
	c.queue(`UPDATE message SET deleted_at = now() WHERE id = $1`, id)
	c.flush()
	if again, steps := c.notifyAll(); len(again) != 0 || steps != 1 {
		t.Errorf("deleted message: %d notifications in %d steps", len(again), steps)
	}
}

// Members who return after a broadcast have the same notifications as those who were connected.
func TestBroadcastByTheRule(t *testing.T) {
	t.Parallel()
	c := newCrowd(t)
	c.attendance.Connected = c.online
	c.queue(`WITH u AS (INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), i, 'x' FROM generate_series(1, 500) AS i RETURNING id)
		INSERT INTO membership (id, user_id, community_id) SELECT id, id, $1 FROM u`, c.community)
	messages, sent := []testMessage{{special: "channel"}, {special: "channel", reply: true}}, []protocol.MessageID{}
	for _, m := range messages {
		sent = append(sent, c.send(m))
	}
	if _, steps := c.notifyAll(); steps != 2*len(messages) {
		t.Errorf("%d steps, want two passes for each message", steps)
	}
	for _, p := range c.people {
		if !p.dms { // makes no difference in channels
			continue
		}
		page, err := c.db.Notifications(t.Context(), protocol.UserID(p.id), true, false, 10, 0)
		got := map[protocol.MessageID]string{}
		for _, n := range page.Notifications {
			got[*n.MessageID] += n.Type
		}
		for i, m := range messages {
			if want := m.wanted(p, c.author); got[sent[i]] != want || err != nil {
				t.Fatalf("%+v: %+v got %q, want %q: %v", m, p, got[sent[i]], want, err)
			}
		}
	}
}
