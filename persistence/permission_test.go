package persistence_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/internal/declared"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// communityModel is a community with all that may matter for permissions. Users who have not joined can have roles and
// channels, as after an import.
type communityModel struct {
	id          protocol.CommunityID
	deleted     bool
	fromDiscord bool
	roles       []protocol.Role
	channels    []channelModel
	users       []userModel
}

type channelModel struct {
	id               protocol.ChannelID
	private, deleted bool
	view             map[int]bool // overrides that allow or deny READ_CHANNEL, by the index of the target in communityModel.overrides
	join             map[int]bool // the same for JOIN_CHANNEL
	openRoles        []int        // indexes in the community's roles
	voice            bool
	viewChanged      bool
}

type userModel struct {
	id                            protocol.UserID
	joined, instanceOwner, banned bool  // banned: from the whole instance
	roles, entered                []int // indexes in the community's roles and channels
	followsRoles                  []int // the channels in which being entered means rules.ListedByRoles
}

func (m *communityModel) member(u userModel) rules.Member {
	member := rules.Member{User: u.id, Joined: u.joined, InstanceOwner: u.instanceOwner, FromDiscord: m.fromDiscord}
	for _, i := range u.roles {
		member.Roles = append(member.Roles, m.roles[i].ID)
		member.RoleActions = member.RoleActions.Union(protocol.ParseActionSet(m.roles[i].Actions))
	}
	return member
}

func (m *communityModel) channel(u userModel, i int) rules.Channel {
	c := rules.Channel{
		Private: m.channels[i].private, OpenRoles: m.openRoles(i), Voice: m.channels[i].voice,
		Overrides: rules.NewOverrides(m.overrides(i)),
	}
	switch {
	case !slices.Contains(u.entered, i):
	case slices.Contains(u.followsRoles, i):
		c.Listing = rules.ListedByRoles
	default:
		c.Listing = rules.Listed
	}
	return c
}

func (m *communityModel) openRoles(channel int) (ids []protocol.RoleID) {
	for _, i := range m.channels[channel].openRoles {
		ids = append(ids, m.roles[i].ID)
	}
	return ids
}

// overrides returns those of a channel for everyone, each role and each user. All also name an action that doesn't matter.
func (m *communityModel) overrides(channel int) []protocol.Override {
	list := []protocol.Override{{}}
	for i := range m.roles {
		list = append(list, protocol.Override{RoleID: &m.roles[i].ID})
	}
	for i := range m.users {
		list = append(list, protocol.Override{UserID: &m.users[i].id})
	}
	for i := range list {
		list[i].Allow = []string{"SPEAK"}
		c := m.channels[channel]
		for action, verdicts := range map[string]map[int]bool{"READ_CHANNEL": c.view, "JOIN_CHANNEL": c.join} {
			if allows, isNamed := verdicts[i]; allows {
				list[i].Allow = append(list[i].Allow, action)
			} else if isNamed {
				list[i].Deny = append(list[i].Deny, action)
			}
		}
	}
	return list
}

// reads reports whether package rules lets a user read a channel. Actors have no deleted channels to ask it about.
func (m *communityModel) reads(u userModel, i int) bool {
	return !m.deleted && !m.channels[i].deleted && rules.ChannelActions(m.member(u), m.channel(u, i)).Has(protocol.ActionReadMessage)
}

// store inserts the community or updates it. The only rows that it deletes are those that the model has lost.
func (m *communityModel) store(ctx context.Context, db *persistence.DB) error {
	b := &pgx.Batch{}
	b.Queue(`INSERT INTO community (id, name, deleted_at, from_discord) VALUES ($1::uuid, $1::text, CASE WHEN $2 THEN now() END, $3)
		ON CONFLICT (id) DO UPDATE SET deleted_at = excluded.deleted_at`, m.id, m.deleted, m.fromDiscord)
	for _, r := range m.roles {
		b.Queue(`INSERT INTO role (id, name, community_id, actions) VALUES ($1::uuid, $1::text, $2, coalesce($3::text[], '{}'))
			ON CONFLICT (id) DO UPDATE SET actions = excluded.actions`, r.ID, m.id, r.Actions)
	}
	for i, c := range m.channels {
		b.Queue(`INSERT INTO channel (id, name, community_id, is_private, deleted_at, type, open_roles)
			VALUES ($1::uuid, $1::text, $2, $3, CASE WHEN $4 THEN now() END, CASE WHEN $5 THEN 'VOICE' ELSE 'TEXT' END, $6)
			ON CONFLICT (id) DO UPDATE SET open_roles = excluded.open_roles,
				is_private = excluded.is_private OR channel.private_by_override,
				private_by_override = channel.private_by_override AND NOT excluded.is_private, deleted_at = excluded.deleted_at`,
			c.id, m.id, c.private, c.deleted, c.voice, m.openRoles(i))
	}
	for _, u := range m.users {
		roles, channels := []protocol.RoleID{}, []protocol.ChannelID{}
		for _, i := range u.roles {
			roles = append(roles, m.roles[i].ID)
		}
		for _, i := range u.entered {
			channels = append(channels, m.channels[i].id)
		}
		following := []protocol.ChannelID{}
		for _, i := range u.followsRoles {
			following = append(following, m.channels[i].id)
		}
		b.Queue(`INSERT INTO app_user (id, username, password_hash, role, banned)
			VALUES ($1::uuid, $1::text, 'x', CASE WHEN $2 THEN 'OWNER' ELSE 'USER' END, $3)
			ON CONFLICT (id) DO UPDATE SET role = excluded.role, banned = excluded.banned`, u.id, u.instanceOwner, u.banned)
		b.Queue(`WITH lost AS (DELETE FROM membership WHERE user_id = $1 AND community_id = $2 AND NOT $3)
			INSERT INTO membership (id, user_id, community_id, joined_at) SELECT gen_random_uuid(), $1, $2, '2020-01-01' WHERE $3
			ON CONFLICT DO NOTHING`, u.id, m.id, u.joined)
		b.Queue(`WITH lost AS (DELETE FROM role_assignment WHERE user_id = $1 AND community_id = $2 AND role_id <> ALL ($3))
			INSERT INTO role_assignment (id, user_id, community_id, role_id) SELECT gen_random_uuid(), $1, $2, unnest($3::uuid[])
			ON CONFLICT DO NOTHING`, u.id, m.id, roles)
		b.Queue(`WITH lost AS (DELETE FROM channel_membership WHERE user_id = $1 AND channel_id <> ALL ($2))
			INSERT INTO channel_membership (id, user_id, channel_id, joined_at, follows_roles)
			SELECT gen_random_uuid(), $1, c, '2020-01-01', c = ANY ($3) FROM unnest($2::uuid[]) AS c
			ON CONFLICT DO NOTHING`, u.id, channels, following)
	}
	for i, c := range m.channels {
		persistence.QueueOverrides(b, persistence.OverrideChange{
			Channels: []protocol.ChannelID{c.id}, Preset: protocol.PresetCustom, Overrides: m.overrides(i), ViewChanged: c.viewChanged,
		})
		m.channels[i].viewChanged = false
	}
	return db.Pool().SendBatch(ctx, b).Close()
}

const modelSize = 3 // roles, channels and users of a random community

var modelActions = []string{"READ_MESSAGE", "READ_CHANNEL", "UPDATE_CHANNEL", "JOIN_CHANNEL"}

// randomFacts returns a function for each fact of the model that draws the fact anew.
func (m *communityModel) randomFacts(t *rapid.T) (facts []func()) {
	flag := func(label string, oneIn int, p *bool) {
		facts = append(facts, func() { *p = rapid.IntRange(1, oneIn).Draw(t, label) == oneIn })
	}
	indexes := rapid.SliceOfDistinct(rapid.IntRange(0, modelSize-1), rapid.ID)
	flag("community is deleted", 8, &m.deleted)
	for i := range modelSize {
		r, c, u := &m.roles[i], &m.channels[i], &m.users[i]
		u.followsRoles = indexes.Draw(t, "channels that follow roles") // only an import changes that for the worse
		flag("channel is deleted", 5, &c.deleted)
		flag("instance owner", 4, &u.instanceOwner)
		flag("banned", 4, &u.banned)
		facts = append(facts,
			func() {
				c.private = rapid.Bool().Draw(t, "channel is private")
				c.viewChanged = c.viewChanged || !c.private // a listed member can lose a channel that is opened
			},
			func() { c.openRoles, c.viewChanged = indexes.Draw(t, "open roles"), true },
			func() { u.joined = rapid.IntRange(1, 4).Draw(t, "outsider if 4") != 4 },
			func() {
				r.Actions = rapid.SliceOfDistinct(rapid.SampledFrom(modelActions), rapid.ID).Draw(t, "actions")
			},
			func() {
				c.view, c.viewChanged = rapid.MapOfN(rapid.IntRange(0, 2*modelSize), rapid.Bool(), 0, 4).Draw(t, "overrides"), true
				c.join = rapid.MapOfN(rapid.IntRange(0, 2*modelSize), rapid.Bool(), 0, 4).Draw(t, "overrides of joining")
			},
			func() { u.roles = indexes.Draw(t, "roles") },
			func() { u.entered = indexes.Draw(t, "channels") })
	}
	return facts
}

func newCommunityModel(roles int, channels []channelModel, users []userModel) *communityModel {
	m := &communityModel{id: protocol.NewID[protocol.CommunityID](), roles: make([]protocol.Role, roles), channels: channels, users: users}
	for i := range m.roles {
		m.roles[i].ID = protocol.NewID[protocol.RoleID]()
	}
	for i := range m.channels {
		m.channels[i].id = protocol.NewID[protocol.ChannelID]()
	}
	for i := range m.users {
		m.users[i].id = protocol.NewID[protocol.UserID]()
	}
	return m
}

// The SQL functions agree with package rules on random communities. After random changes, the triggers have the
// notifications reviewed, so that exactly those remain whose users can still read the channel.
func TestPermissionsAgreeWithRules(t *testing.T) {
	t.Parallel()
	db, ctx := pgtest.New(t), t.Context()
	testenv.Check(t, func(t *rapid.T) {
		check := func(err error) {
			if err != nil {
				t.Fatal(err)
			}
		}
		m := newCommunityModel(modelSize, make([]channelModel, modelSize), make([]userModel, modelSize))
		m.fromDiscord = rapid.Bool().Draw(t, "from Discord")
		m.channels[0].voice, m.channels[1].voice = true, true
		facts := m.randomFacts(t)
		for _, draw := range facts {
			draw()
		}
		check(m.store(ctx, db))

		// Each user has every action in another community, which must make no difference.
		elsewhere := newCommunityModel(1, nil, nil)
		elsewhere.roles[0].Actions = modelActions
		check(elsewhere.store(ctx, db))
		b := &pgx.Batch{}
		type pair struct{ user, channel int }
		var notified []pair
		for n, u := range m.users {
			b.Queue(`WITH joined AS (INSERT INTO membership (id, user_id, community_id) VALUES (gen_random_uuid(), $1, $2))
				INSERT INTO role_assignment (id, user_id, community_id, role_id) VALUES (gen_random_uuid(), $1, $2, $3)`,
				u.id, elsewhere.id, elsewhere.roles[0].ID)
			for i := range m.channels {
				m.queueComparison(b, u, i)
				member, channel := m.member(u), m.channel(u, i)
				if more := actionsInOldRelease(member, channel).Without(rules.ChannelActions(member, channel)); !more.IsEmpty() {
					t.Fatalf("a node of release 1.2.0 also gives user %d in channel %d %v, in %+v", n, i, more.Names(), m)
				}
				if m.reads(u, i) {
					notified = append(notified, pair{n, i})
					b.Queue(`INSERT INTO notification (id, user_id, type, channel_id, author_id)
						VALUES (gen_random_uuid(), $1, 'CHANNEL_MESSAGE', $2, $1)`, u.id, m.channels[i].id)
				}
			}
		}
		check(db.Pool().SendBatch(ctx, b).Close())

		for _, i := range rapid.SliceOfN(rapid.IntRange(0, len(facts)-1), 2, 6).Draw(t, "changes") {
			facts[i]()
		}
		check(m.store(ctx, db))
		for more := true; more; {
			var err error
			more, err = db.ReviewNotifications(ctx)
			check(err)
		}
		for _, p := range notified {
			u, remains := m.users[p.user], false
			check(db.Pool().QueryRow(ctx, `SELECT EXISTS (SELECT FROM notification WHERE user_id = $1 AND channel_id = $2)`,
				u.id, m.channels[p.channel].id).Scan(&remains))
			if remains != m.reads(u, p.channel) {
				t.Fatalf("the notification of user %d in channel %d remains: %t, in %+v", p.user, p.channel, remains, m)
			}
		}
	})
}

// queueComparison makes the batch fail unless the SQL functions agree with package rules about a user in a channel.
func (m *communityModel) queueComparison(b *pgx.Batch, u userModel, i int) {
	b.Queue(`SELECT
		ARRAY (SELECT a FROM unnest($3::text[]) AS a, community_permission($1, a) AS p WHERE p.community_id = c.community_id AND p.granted),
		ARRAY (SELECT a FROM unnest('{READ_CHANNEL,READ_MESSAGE}'::text[]) AS a,
			channel_permission($1, a, c.community_id, c.id, c.is_private AND NOT c.private_by_override, c.view_overridden)),
		(SELECT count(*) FROM readable_channels($1) AS readable WHERE readable.id = c.id)
		FROM channel c WHERE c.id = $2`, u.id, m.channels[i].id, protocol.EveryAction().Names(),
	).QueryRow(func(row pgx.Row) error {
		var inCommunity, inChannel []string
		var timesReadable int
		if err := row.Scan(&inCommunity, &inChannel, &timesReadable); err != nil {
			return err
		}
		others := protocol.EveryAction().Without(protocol.NewActionSet(protocol.ActionReadChannel, protocol.ActionReadMessage))
		if protocol.ParseActionSet(inCommunity) != rules.CommunityActions(m.member(u)) ||
			protocol.ParseActionSet(inChannel) != rules.ChannelActions(m.member(u), m.channel(u, i)).Without(others) ||
			timesReadable > 1 || (timesReadable == 1) != m.reads(u, i) {
			return fmt.Errorf("for %+v in channel %d of %+v, SQL has %v in the community and %v in the channel, which is readable %d times",
				u, i, m, inCommunity, inChannel, timesReadable)
		}
		return nil
	})
}

// Every query that depends on who may read a channel follows package rules, for every kind of user in every kind of
// channel. The table names those that deliberately ask something else.
func TestQueriesFollowRules(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	const reader, lister, manager, onlyMessages = 0, 1, 2, 3 // roles
	const everyone = 0                                       // target of an override
	entered := []int{1, 3, 6}
	users := map[string]userModel{
		"member":                         {joined: true, roles: []int{reader}},
		"member of private channels":     {joined: true, roles: []int{lister, reader}, entered: entered},
		"listed by roles":                {joined: true, roles: []int{reader}, entered: entered, followsRoles: entered},
		"without a role":                 {joined: true, entered: entered},
		"without READ_MESSAGE":           {joined: true, roles: []int{lister}, entered: entered},
		"without READ_CHANNEL":           {joined: true, roles: []int{onlyMessages, manager}},
		"manager":                        {joined: true, roles: []int{reader, manager}},
		"former member":                  {roles: []int{reader, manager}, entered: entered},
		"banned from the instance":       {joined: true, banned: true, roles: []int{reader}},
		"instance owner":                 {joined: true, instanceOwner: true},
		"instance owner, private member": {joined: true, instanceOwner: true, entered: entered},
		"instance owner, outsider":       {instanceOwner: true, entered: entered},
	}
	for _, deleted := range []bool{false, true} {
		r := newReader(t) // r.user writes the messages
		m := newCommunityModel(4, []channelModel{{}, {private: true}, {deleted: true}, {private: true, deleted: true},
			{view: map[int]bool{everyone: false, 1 + lister: true}}, {view: map[int]bool{1 + onlyMessages: true}},
			{private: true, view: map[int]bool{1 + reader: false}},
			{private: true, view: map[int]bool{1 + lister: true, 1 + reader: true}, openRoles: []int{lister, manager}},
		}, nil)
		m.deleted = deleted
		m.roles[reader].Actions, m.roles[lister].Actions = []string{"READ_MESSAGE", "READ_CHANNEL"}, []string{"READ_CHANNEL"}
		m.roles[manager].Actions, m.roles[onlyMessages].Actions = []string{"UPDATE_CHANNEL"}, []string{"READ_MESSAGE"}
		var names []string
		for name, u := range users {
			u.id = protocol.NewID[protocol.UserID]()
			names, m.users = append(names, name), append(m.users, u)
		}
		if err := m.store(t.Context(), r.db); err != nil {
			t.Fatal(err)
		}
		for _, c := range m.channels {
			r.fillChannel(c.id)
		}
		r.notifyAll()
		for n, u := range m.users {
			seen := r.whatUserSees(u.id, m.channels)
			for i, c := range m.channels {
				exists, reads := !m.deleted && !c.deleted, m.reads(u, i)
				for query, want := range map[string]bool{
					"events": reads, "unread": reads, "overview": reads, "unstored": reads, "read by": reads,
					// Nobody is notified who can't log in.
					"notified": reads && !u.banned,
					// An export and a download are requests, and those of instance owners may read everything.
					"export": reads || exists && u.instanceOwner, "file": reads || exists && u.instanceOwner,
				} {
					if got := seen[query+c.id.String()]; got != want {
						t.Errorf("%s, %+v, community deleted: %t: %s is %t", names[n], c, deleted, query, got)
					}
				}
			}
		}
	}
}

// fillChannel gives a channel two messages of which every user has read the first. The second mentions
// @channel and has a file. The IDs of that message and of the file equal the channel's.
func (r *reader) fillChannel(id protocol.ChannelID) {
	r.exec(`INSERT INTO message (id, channel_id, seq, author_id, spans) VALUES (gen_random_uuid(), $1, 1, $2, '[]'), ($1, $1, 2, $2, '[]')`, id, r.user)
	r.exec(`INSERT INTO read_receipt (id, user_id, channel_id, last_read_seq, last_read_sent_at)
		SELECT gen_random_uuid(), id, $1, 1, now() FROM app_user`, id)
	r.exec(`INSERT INTO message_mention (message_id, special_kind) VALUES ($1, 'channel')`, id)
	r.exec(`INSERT INTO notice (message_id) VALUES ($1)`, id)
	r.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_path, message_id)
		VALUES ($1::uuid, 'f', 'text/plain', 'OTHER', 1, 'x', 'MESSAGE_ATTACHMENT', $1::text, $1)`, id)
}

// whatUserSees asks each query about channels that fillChannel has filled. A key is the query's name and a channel's ID.
func (r *reader) whatUserSees(user protocol.UserID, channels []channelModel) map[string]bool {
	ctx, seen := r.t.Context(), map[string]bool{}
	check := func(err error) {
		if err != nil {
			r.t.Fatal(err)
		}
	}
	topics, err := r.db.Topics(ctx, user)
	check(err)
	unread, err := r.db.Unread(ctx, user, protocol.MaxUnread, nil)
	check(err)
	for _, u := range unread {
		seen["unread"+u.ChannelID.String()] = true
	}
	overview, err := r.db.Overview(ctx, user, &protocol.AskOverview{Unread: true}, nil)
	check(err)
	var receipts bytes.Buffer
	check(r.db.ExportAccount(ctx, user, func(file string) (io.Writer, error) {
		if file == "readReceipts.jsonl" {
			return &receipts, nil
		}
		return io.Discard, nil
	}))
	for _, c := range channels {
		id, in := c.id.String(), protocol.InChannel(c.id)
		unstored, err := r.db.PlacesWithUnstoredMessage(ctx, user, []protocol.Place{in}, []protocol.MessageID{{0xff}})
		check(err)
		file, err := r.db.FileAccess(ctx, protocol.FileID(c.id), user)
		check(err)
		readers, err := r.db.Readers(ctx, in, 1, 0, r.user)
		check(err)
		seen["events"+id] = slices.Contains(topics, protocol.ChannelTopic(c.id))
		seen["overview"+id] = seen["unread"+id] && *overview.Communities[0].Unread == len(unread) // it has only their sum
		seen["unstored"+id], seen["file"+id] = len(unstored) > 0, file.ReadsChannel
		seen["read by"+id] = slices.ContainsFunc(readers, func(reader protocol.Reader) bool { return reader.UserID == user })
		seen["notified"+id] = r.count(`SELECT count(*) FROM notification WHERE user_id = $1 AND channel_id = $2`, user, c.id) > 0
		seen["export"+id] = strings.Contains(receipts.String(), id)
	}
	return seen
}

// No statement has its own copy of the rule, and Postgres inlines the functions into all that use them. Otherwise it
// would call one for each row, and could not check a single channel without listing all.
func TestPermissionFunctionsAreInlined(t *testing.T) {
	t.Parallel()
	conn, err := pgtest.New(t).Pool().Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Release()
	if _, err := conn.Exec(t.Context(), `SET plan_cache_mode = force_generic_plan`); err != nil {
		t.Fatal(err)
	}
	const functions = `(community_permission|channel_permission|readable_channels)`
	use, call := regexp.MustCompile(functions), regexp.MustCompile(`Function Scan on `+functions)
	checked := 0
	for location, sql := range declared.Queries() {
		if strings.Contains(sql, "'READ_MESSAGE' =") {
			t.Errorf("%s looks for READ_MESSAGE in roles by itself", location)
		}
		if !use.MatchString(sql) {
			continue
		}
		checked++
		if plan := genericPlan(t, conn.Conn(), location, sql); call.MatchString(plan) {
			t.Errorf("%s calls a function:\n%s", location, plan)
		}
	}
	if checked < 20 {
		t.Errorf("only %d statements use the functions", checked)
	}
}
