package persistence_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// actionsInOldRelease is the rule of release 1.2.0: the list of a private channel only takes away.
func actionsInOldRelease(m rules.Member, c rules.Channel) protocol.ActionSet {
	if c.Private && c.Listing == rules.NotListed {
		return protocol.ActionSet{}
	}
	return rules.ChannelActions(m, rules.Channel{Archived: c.Archived, Voice: c.Voice, Overrides: c.Overrides})
}

// oldCommunities writes random communities as release 1.2.0 has stored them.
type oldCommunities struct {
	*rand.Rand
	pgx.Batch
	toKick []protocol.UserID
}

func (o *oldCommunities) oneIn(n int) bool { return o.IntN(n) == 0 }

// actions returns two random sets that share nothing. Each gets an action with a chance of one in n.
func (o *oldCommunities) actions(n int) (some, others []string) {
	some, others = []string{}, []string{}
	for _, a := range []string{"READ_CHANNEL", "JOIN_CHANNEL", "SPEAK", "CREATE_MESSAGE", "ATTACH_FILES", "UPDATE_CHANNEL"} {
		switch o.IntN(n) {
		case 0:
			some = append(some, a)
		case 1:
			others = append(others, a)
		}
	}
	return some, others
}

const withOverrides = 6 // how many members of a community can have overrides

// add stores a community. Its first channel is private, and lists nearly everyone.
func (o *oldCommunities) add(userCount, channelCount int) {
	community := protocol.NewID[protocol.AnyID]()
	o.Queue(`INSERT INTO community (id, name, from_discord) VALUES ($1::uuid, $1::text, $2)`, community, o.oneIn(3))
	roles, users := make([]protocol.AnyID, 4), make([]protocol.AnyID, userCount)
	for i := range roles {
		roles[i] = protocol.NewID[protocol.AnyID]()
		actions, _ := o.actions(2)
		if o.oneIn(2) {
			actions = append(actions, "READ_MESSAGE")
		}
		o.Queue(`INSERT INTO role (id, name, community_id, actions, kind)
			VALUES ($1::uuid, $1::text, $2, $3, CASE WHEN $4 THEN 'MEMBER' END)`,
			roles[i], community, protocol.WithoutSplits(actions), i == 0)
	}
	for i := range users {
		users[i] = protocol.NewID[protocol.AnyID]()
		held := slices.DeleteFunc(slices.Clone(roles), func(r protocol.AnyID) bool { return r != roles[0] && o.oneIn(2) })
		o.Queue(`WITH account AS (
				INSERT INTO app_user (id, username, password_hash, role)
				VALUES ($1::uuid, $1::text, 'x', CASE WHEN $4 THEN 'OWNER' ELSE 'USER' END)
			), joined AS (INSERT INTO membership (id, user_id, community_id) VALUES ($1, $1, $2))
			INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, $2, unnest($3::uuid[])`,
			users[i], community, held, o.oneIn(12))
		if i >= withOverrides && i < 10 && o.oneIn(2) { // a kick also ends what a member's overrides allow
			o.toKick = append(o.toKick, protocol.UserID(users[i]))
		}
	}
	for i := range channelCount {
		channel, isPrivate, unlistedOneIn := protocol.NewID[protocol.AnyID](), i == 0 || o.oneIn(2), 3
		if i == 0 {
			unlistedOneIn = 30
		}
		o.Queue(`INSERT INTO channel (id, name, community_id, is_private, type, archived_at, deleted_at, kept_until)
			VALUES ($1::uuid, $1::text, $2, $3, CASE WHEN $4 THEN 'VOICE' ELSE 'TEXT' END, CASE WHEN $5 THEN now() END,
				CASE WHEN $6 THEN now() END, CASE WHEN $6 THEN now() + interval '1 day' END)`,
			channel, community, isPrivate, o.oneIn(3), o.oneIn(8), i > 0 && o.oneIn(4))
		listed := slices.DeleteFunc(slices.Clone(users), func(protocol.AnyID) bool { return o.oneIn(unlistedOneIn) })
		o.Queue(`INSERT INTO channel_membership (id, user_id, channel_id)
			SELECT gen_random_uuid(), unnest($1::uuid[]), $2`, listed, channel)
		if !o.oneIn(5) {
			o.addOverrides(channel, roles, users[:withOverrides])
		}
	}
}

func (o *oldCommunities) addOverrides(channel protocol.AnyID, roles, users []protocol.AnyID) {
	for _, target := range slices.Concat(make([]protocol.AnyID, 1) /* everyone */, roles, users) {
		if allow, deny := o.actions(3); o.oneIn(2) {
			o.Queue(`INSERT INTO permission_override (id, channel_id, target_id, role_id, user_id, allow, deny)
				VALUES (gen_random_uuid(), $1, coalesce($2::uuid, '00000000-0000-0000-0000-000000000000'),
					(SELECT id FROM role WHERE id = $2), (SELECT id FROM app_user WHERE id = $2), $3, $4)`, channel, target, allow, deny)
		}
	}
	o.Queue(`UPDATE channel c SET preset = 'CUSTOM', view_overridden = named, is_private = is_private OR denied,
			private_by_override = denied AND NOT is_private
		FROM (SELECT count(*) FILTER (WHERE 'READ_CHANNEL' = ANY (allow || deny)) > 0,
				count(*) FILTER (WHERE 'READ_CHANNEL' = ANY (deny)) > 0
			FROM permission_override WHERE channel_id = $1) AS o (named, denied) WHERE c.id = $1`, channel)
}

type memberInChannel struct {
	User    protocol.UserID
	Channel protocol.ChannelID
}

// standing is what decides about a member in a channel, and what the SQL functions make of it.
type standing struct {
	member    rules.Member
	channel   rules.Channel
	community protocol.CommunityID
	isTrashed bool
	inSQL     string
}

// readStandings works before and after the migration, which is why it reads the new columns from JSON.
func readStandings(t *testing.T, db *persistence.DB) map[memberInChannel]standing {
	t.Helper()
	rows, _ := db.Pool().Query(t.Context(), `
		WITH member AS MATERIALIZED (
			SELECT u.id, m.community_id, u.role = 'OWNER' AS is_owner, ARRAY (SELECT id FROM readable_channels(u.id)) AS readable,
				ARRAY (SELECT role_id FROM role_assignment WHERE user_id = u.id) AS roles,
				ARRAY (SELECT unnest(r.actions) FROM role_assignment a JOIN role r ON r.id = a.role_id WHERE a.user_id = u.id) AS actions
			FROM membership m JOIN app_user u ON u.id = m.user_id
		), place AS MATERIALIZED (
			SELECT c.*, c.is_private AND NOT c.private_by_override AS gated, to_jsonb(c) -> 'open_roles' AS opened_to,
				(SELECT jsonb_agg(jsonb_build_object('roleId', role_id, 'userId', user_id, 'allow', allow, 'deny', deny))
					FROM permission_override WHERE channel_id = c.id) AS overrides
			FROM channel c)
		SELECT u.id, c.id, o.id, u.is_owner, o.from_discord, u.roles, u.actions, c.gated, c.type = 'VOICE', c.archived_at IS NOT NULL,
			c.deleted_at IS NOT NULL, c.opened_to, c.overrides, cm.id IS NOT NULL, to_jsonb(cm) @> '{"follows_roles": false}' IS TRUE,
			concat(ARRAY (SELECT a FROM unnest('{READ_CHANNEL,READ_MESSAGE}'::text[]) AS a,
				channel_permission(u.id, a, o.id, c.id, c.gated, c.view_overridden)), c.id = ANY (u.readable))
		FROM member u JOIN community o ON o.id = u.community_id JOIN place c ON c.community_id = o.id
		LEFT JOIN channel_membership cm ON cm.user_id = u.id AND cm.channel_id = c.id`) // Err returns the error
	all := map[memberInChannel]standing{}
	for rows.Next() {
		var key memberInChannel
		var s standing
		var actions []string
		var overrides []protocol.Override
		var isListed, isOrdinary bool
		m, c := &s.member, &s.channel
		if err := rows.Scan(&key.User, &key.Channel, &s.community, &m.InstanceOwner, &m.FromDiscord, &m.Roles, &actions, &c.Private,
			&c.Voice, &c.Archived, &s.isTrashed, &c.OpenRoles, &overrides, &isListed, &isOrdinary, &s.inSQL); err != nil {
			t.Fatal(err)
		}
		m.User, m.Joined, m.RoleActions = key.User, true, protocol.ParseActionSet(actions).WithSplits()
		c.Overrides = rules.NewOverrides(overrides)
		if isOrdinary {
			c.Listing = rules.Listed
		} else if isListed {
			c.Listing = rules.ListedByRoles
		}
		all[key] = s
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return all
}

// kickSome moves the users $1 to the trash of their communities, as release 1.2.0 does.
const kickSome = `
	WITH kicked AS (DELETE FROM membership WHERE user_id = ANY ($1) RETURNING *),
	item AS (INSERT INTO trash_item (id, act_id, kind, community_id, user_id, deleted_at, kept_until)
		SELECT user_id, user_id, 'KICK', community_id, user_id, now(), now() + interval '1 day' FROM kicked),
	assigned AS (DELETE FROM role_assignment WHERE user_id = ANY ($1) RETURNING *),
	listed AS (DELETE FROM channel_membership WHERE user_id = ANY ($1) RETURNING *)
	INSERT INTO trash_row (item_id, source, user_id, content)
	SELECT user_id, 'member', user_id, '{}'::jsonb FROM kicked
	UNION ALL SELECT user_id, 'role_assignment', user_id, to_jsonb(r) FROM assigned r
	UNION ALL SELECT user_id, 'channel_membership', user_id, to_jsonb(r) FROM listed r`

func undoKicks(t *testing.T, db *persistence.DB) {
	t.Helper()
	run(t, db, `INSERT INTO membership (id, user_id, community_id) SELECT id, user_id, community_id FROM trash_item`)
	for _, table := range []string{"role_assignment", "channel_membership"} {
		if err := db.InTx(t.Context(), func(tx pgx.Tx) error { return persistence.RestoreAllRows(t.Context(), tx, table) }); err != nil {
			t.Fatal(err)
		}
	}
}

// compareLoaded demands that the actor of a community loads the same lists and open roles as readStandings.
func compareLoaded(t *testing.T, db *persistence.DB, standings map[memberInChannel]standing) {
	t.Helper()
	listings, loaded := map[memberInChannel]rules.Listing{}, map[protocol.CommunityID]persistence.CommunityRows{}
	for key, s := range standings {
		rows, isLoaded := loaded[s.community]
		if !isLoaded {
			var err error
			if rows, err = db.Community(t.Context(), s.community, 1); err != nil {
				t.Fatal(err)
			}
			loaded[s.community] = rows
			for _, entry := range rows.Listed {
				listings[memberInChannel{entry.User, entry.Channel}] = rules.Listed
				if entry.FollowsRoles {
					listings[memberInChannel{entry.User, entry.Channel}] = rules.ListedByRoles
				}
			}
		}
		if s.isTrashed {
			continue
		}
		c := rows.Channels[slices.IndexFunc(rows.Channels, func(c protocol.Channel) bool { return c.ID == key.Channel })]
		if c.IsPrivate != s.channel.Private || len(c.OpenRoles) > 0 || c.IsPrivate && listings[key] != s.channel.Listing {
			t.Fatalf("loaded %+v with the listing %d, want %+v", c, listings[key], s)
		}
	}
}

// Migration 213 makes the list of a private channel count despite roles. No one gains or loses a permission by it, not even when a
// channel or a member returns from the trash.
func TestMigrationKeepsPermissions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 208); err != nil {
		t.Fatal(err)
	}
	old := &oldCommunities{Rand: rand.New(rand.NewPCG(1, 2))}
	for range 60 {
		old.add(10, 10)
	}
	old.add(1100, 2)
	old.Queue(`ANALYZE`)
	if err := db.Pool().SendBatch(t.Context(), &old.Batch).Close(); err != nil {
		t.Fatal(err)
	}
	before := readStandings(t, db)
	run(t, db, kickSome, old.toKick)
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	db.Pool().Reset() // forgets statements that were prepared for the old schema
	undoKicks(t, db)
	after := readStandings(t, db)
	compareLoaded(t, db, after)

	met := map[string]int{}
	for key, was := range before {
		is, want := after[key], actionsInOldRelease(was.member, was.channel)
		if got := rules.ChannelActions(is.member, is.channel); got != want || is.inSQL != was.inSQL {
			t.Fatalf("had %v (in SQL %s), has %v (in SQL %s)\n%+v\n%+v",
				want.Names(), was.inSQL, got.Names(), is.inSQL, is, is.channel.Overrides.List())
		}
		if !is.channel.Private {
			continue
		}
		reads := want.Has(protocol.ActionReadChannel) && want.Has(protocol.ActionReadMessage)
		isKicked := slices.Contains(old.toKick, key.User)
		if reads && !isKicked && is.channel.Listing != rules.Listed {
			t.Fatalf("a reader's place on the list still depends on roles: %+v", is)
		}
		if isListed := was.channel.Listing != rules.NotListed; isListed && !reads {
			met[fmt.Sprintf("listed in vain, channel in the trash: %t, kicked: %t", is.isTrashed, isKicked)]++
		} else if !isListed && was.channel.Overrides.NameView() {
			met["not listed, with overrides"]++
		}
	}
	if len(after) != len(before) || len(met) != 5 {
		t.Errorf("compared %d of %d, with only these cases: %v", len(after), len(before), met)
	}
}
