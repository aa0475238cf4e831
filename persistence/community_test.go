package persistence_test

import (
	"errors"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// tag is the type parameter for new IDs in these tests.

func addUser(t *testing.T, db *persistence.DB, name string) protocol.UserID {
	t.Helper()
	id := protocol.NewID[protocol.UserID]()
	run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, 'x')`, id, name)
	return id
}

// run executes a statement.
func run(t *testing.T, db *persistence.DB, sql string, args ...any) {
	t.Helper()
	if _, err := db.Pool().Exec(t.Context(), sql, args...); err != nil {
		t.Fatal(err)
	}
}

// newCommunity describes a community with one channel and one role.
func newCommunity(name string, founder protocol.UserID, at protocol.Instant) persistence.NewCommunity {
	id := protocol.NewID[protocol.CommunityID]()
	role := protocol.Role{ID: protocol.NewID[protocol.RoleID](), Name: "Community Admin", Actions: []string{"READ_CHANNEL"}, CreatedAt: at, IsDefault: true}
	return persistence.NewCommunity{
		Community: protocol.Community{
			ID: id, Name: name, CreatedAt: at, DefaultNotificationLevel: protocol.LevelMentions,
		}, Founder: founder,
		Channels: []protocol.Channel{{ID: protocol.NewID[protocol.ChannelID](), Name: "general", CommunityID: id, CreatedAt: at, Type: "TEXT"}},
		Roles:    []protocol.Role{role}, Admin: role.ID,
	}
}

// Communities, their channels and their members can be read after they were stored.
func TestCommunity(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	at := protocol.InstantOf(time.Now())
	ada := addUser(t, db, "ada")
	nest, barn := newCommunity("Nest", ada, at), newCommunity("Barn", ada, at+1)
	for _, n := range []persistence.NewCommunity{nest, barn} {
		if err := db.CreateCommunity(t.Context(), pgtest.TakeLease(t, db, "community", n.Community.ID.String()), n); err != nil {
			t.Fatal(err)
		}
	}
	list, err := db.CommunitiesOf(t.Context(), ada)
	if err != nil || len(list) != 2 || list[0] != nest.Community || list[1] != barn.Community {
		t.Errorf("communities = %+v, %v", list, err)
	}
	if c, err := db.CommunityOfChannel(t.Context(), nest.Channels[0].ID); err != nil || c != nest.Community.ID {
		t.Errorf("community of channel = %v, %v", c, err)
	}
	unknownID := protocol.NewID[protocol.AnyID]()
	if _, err := db.CommunityOfChannel(t.Context(), protocol.ChannelID(unknownID)); !protocol.HasCode(err, protocol.CodeNotFound) {
		t.Errorf("unknown channel: %v", err)
	}
	rows, err := db.Community(t.Context(), protocol.CommunityID(unknownID), at)
	if err != nil || rows.Community != nil {
		t.Errorf("unknown community = %+v, %v", rows, err)
	}

	t.Run("members", func(t *testing.T) {
		run(t, db, `INSERT INTO membership (id, user_id, community_id, joined_at) VALUES ($1, $2, $3, $4)`,
			protocol.NewID[protocol.AnyID](), addUser(t, db, "early"), nest.Community.ID, at-1000)
		list, err := db.Members(t.Context(), nest.Community.ID, protocol.MemberCursor{}, 1)
		if err != nil || len(list) != 1 || list[0].User.Username != "early" {
			t.Errorf("members = %+v, %v", list, err)
		}
		rows, err := db.Community(t.Context(), nest.Community.ID, at)
		if err != nil || len(rows.Members) != 2 {
			t.Errorf("groups of members = %+v, %v", rows.Members, err)
		}
		for _, g := range rows.Members {
			hasAdminRole := len(g.Roles) == 1 && g.Roles[0] == nest.Admin
			if len(g.Users) != 1 || hasAdminRole != (g.Users[0] == ada) {
				t.Errorf("group = %+v, want each member alone, and the admin role only for the founder", g)
			}
		}
	})
	t.Run("unknown founder", func(t *testing.T) {
		n := newCommunity("Void", protocol.NewID[protocol.UserID](), at)
		err := db.CreateCommunity(t.Context(), pgtest.TakeLease(t, db, "community", n.Community.ID.String()), n)
		if !protocol.HasCode(err, protocol.CodeNotFound) {
			t.Errorf("error = %v", err)
		}
	})
}

// An owner that has lost its lease cannot write.
func TestStructuralWritesAreFenced(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	stale := pgtest.TakeLease(t, db, "community", "a")
	pgtest.TakeLease(t, db, "community", "a")
	at := protocol.InstantOf(time.Now())
	ada := addUser(t, db, "ada")
	n := newCommunity("Nest", ada, at)
	ctx := t.Context()
	for name, err := range map[string]error{
		"create community":     db.CreateCommunity(ctx, stale, n),
		"create channel":       db.CreateChannel(ctx, stale, n.Channels[0], ada, persistence.LayoutChange{}),
		"add member":           last(db.AddMember(ctx, stale, persistence.NewMember{})),
		"update channel":       db.UpdateChannel(ctx, stale, n.Channels[0], persistence.LayoutChange{}),
		"move channels":        db.ChangeLayout(ctx, stale, persistence.LayoutChange{Moved: n.Channels}),
		"delete channel":       db.DeleteChannel(ctx, stale, n.Channels[0].ID, persistence.Readers{}, n.Founder, at),
		"update community":     db.UpdateCommunity(ctx, stale, n.Community, n.Community, ada, at),
		"delete community":     last(db.DeleteCommunity(ctx, stale, persistence.CommunityDeletion{ID: n.Community.ID, At: at})),
		"remove member":        last(db.KickMember(ctx, stale, persistence.ModerationAct{Community: n.Community.ID, Target: ada})),
		"add to channel":       db.AddChannelMember(ctx, stale, protocol.ChannelMembership{UserID: ada}),
		"remove from it":       db.RemoveChannelMember(ctx, stale, n.Channels[0].ID, ada),
		"update roles":         db.UpdateRoles(ctx, stale, n.Community.ID, nil, nil, nil),
		"delete role":          db.DeleteRole(ctx, stale, &persistence.TrashItemRow{}, nil),
		"assign role":          db.AssignRole(ctx, stale, n.Community.ID, ada, protocol.RoleID{}),
		"unassign role":        db.UnassignRole(ctx, stale, n.Community.ID, ada, protocol.RoleID{}, nil),
		"new instance role":    db.CreateInstanceRole(ctx, stale, protocol.Role{}),
		"delete instance role": db.DeleteInstanceRole(ctx, stale, protocol.UserID{}, protocol.RoleID{}, nil),
		"create invite":        last(db.CreateInvite(ctx, stale, protocol.Invite{}, true)),
		"set-up token":         db.PutSetupToken(ctx, stale, "x", at),
		"set up":               db.SetUpInstance(ctx, stale, persistence.NewInstance{}),
		"register":             last(db.RegisterUser(ctx, stale, persistence.NewUser{})),
		"ban":                  last(db.SetAccountBan(ctx, stale, persistence.AccountBan{User: ada})),
		"instance":             last(db.LoadOrCreateInstance(ctx, stale, nil)),
	} {
		if !errors.Is(err, persistence.ErrFenced) {
			t.Errorf("%s: %v, want ErrFenced", name, err)
		}
	}
}

// last returns the error of a call with two results.
func last[A any](_ A, err error) error { return err }

func TestMayBeOnlineUntil(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	ada, at := addUser(t, db, "ada"), protocol.InstantOf(time.Now())
	for stillOnline, want := range map[bool]time.Duration{true: persistence.LastSeenInterval + 2*time.Minute, false: 0} {
		db.RecordSeen(persistence.Seen{User: ada, At: at, StillOnline: stillOnline})
		db.FlushSeen()
		rows, err := db.User(t.Context(), ada)
		if got := rows.MayBeOnlineUntil.Time().Sub(at.Time()); err != nil || got != want {
			t.Errorf("still online %v: may be online for %v, want %v; %v", stillOnline, got, want, err)
		}
	}
}

func TestSeenOfLockedUserIsRetried(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	ada, at := addUser(t, db, "ada"), protocol.InstantOf(time.Now())
	tx, err := db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tx.Exec(t.Context(), `SELECT FROM app_user FOR UPDATE`); err != nil {
		t.Error(err)
	}
	db.RecordSeen(persistence.Seen{User: ada, At: at})
	db.FlushSeen()
	if err := tx.Rollback(t.Context()); err != nil {
		t.Fatal(err)
	}
	db.FlushSeen()
	if u, err := db.PublicUser(t.Context(), ada); err != nil || u.LastSeen == nil || *u.LastSeen != at {
		t.Errorf("user = %+v, %v", u, err)
	}
}

// RecordSeen stores the latest time for each user and ignores users who do not exist.
func TestRecordSeen(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	ada := addUser(t, db, "ada")
	at := protocol.InstantOf(time.Now())
	for _, moment := range []protocol.Instant{at, at + 5, at + 2} {
		db.RecordSeen(persistence.Seen{User: ada, At: moment})
		if moment == at {
			db.FlushSeen()
		}
	}
	db.RecordSeen(persistence.Seen{User: protocol.NewID[protocol.UserID](), At: at})
	db.FlushSeen()
	u, err := db.PublicUser(t.Context(), ada)
	if err != nil || u.LastSeen == nil || *u.LastSeen != at+5 {
		t.Errorf("user = %+v, %v", u, err)
	}
	if _, err := db.PublicUser(t.Context(), protocol.NewID[protocol.UserID]()); !protocol.HasCode(err, protocol.CodeNotFound) {
		t.Errorf("unknown user: %v", err)
	}
}
