package persistence_test

import (
	"context"
	"reflect"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// If a client repeats a request because it got no answer, it gets the group that the first request has created.
func TestCreateAliasAgain(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	ada, nest := addUser(t, db, "ada"), protocol.CommunityID{1}
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'nest')`, nest)
	lease := pgtest.TakeLease(t, db, "community", nest.String())
	g := protocol.AliasGroup{ID: protocol.AliasGroupID{2}, Name: "birds", CommunityID: nest, CreatedAt: 1000}
	first, err := db.CreateAlias(t.Context(), lease, g, []protocol.UserID{ada}, nil)
	if err != nil {
		t.Fatal(err)
	}
	g.CreatedAt = 2000 // by the clock of the second try
	again, err := db.CreateAlias(t.Context(), lease, g, []protocol.UserID{ada}, nil)
	if err != nil || !reflect.DeepEqual(again, first) || again.MemberCount != 1 {
		t.Errorf("again = %+v, %v, want %+v", again, err, first)
	}
}

// If somebody has locked one of many messages that mention an alias group, DeleteAlias removes the mentions from all
// others first. When the lock is released, it removes the last one and deletes the group.
func TestDeleteAliasOfManyMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	m := newMessages(t)
	group, dm, nest := protocol.AliasGroupID{5}, protocol.GroupID{6}, protocol.CommunityID{1}
	m.exec(`INSERT INTO alias_group (id, name, community_id) VALUES ($1, 'birds', $2)`, group, nest)
	m.exec(`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, dm)
	m.exec(`INSERT INTO message (id, channel_id, seq) SELECT gen_random_uuid(), $1, n FROM generate_series(1, 2 * $2::int) n`, m.channel, manyRows)
	m.exec(`INSERT INTO message (id, direct_message_group_id, seq) VALUES (gen_random_uuid(), $1, 1)`, dm)
	m.exec(`UPDATE message SET spans = ('[{"aliasId":"' || $1::uuid || '"}]')::json`, group)
	m.exec(`INSERT INTO message_mention (message_id, alias_id) SELECT id, $1 FROM message`, group)

	tx, err := m.db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(context.WithoutCancel(t.Context())) }()
	if _, err := tx.Exec(t.Context(), `SELECT FROM message WHERE channel_id = $1 AND seq = 7 FOR UPDATE`, m.channel); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	lease := pgtest.TakeLease(t, m.db, "community", nest.String())
	done := make(chan error, 1)
	item := persistence.NewTrashItem(nil, protocol.TrashedAlias, nest, 1)
	item.Target = protocol.AnyID(group)
	go func() { done <- m.db.DeleteAlias(ctx, lease, item) }()
	pgtest.AwaitBlocked(t, m.db, tx.Conn())
	if n := m.count(`SELECT count(*) FROM message WHERE spans::text LIKE '%"aliasId":"%'`); n != 1 {
		t.Errorf("%d messages mention the group while one of them is locked, want 1", n)
	}
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := <-done; err != nil {
		t.Error(err)
	}
	if n := m.count(`SELECT (SELECT count(*) FROM alias_group) + (SELECT count(*) FROM message_mention)
		+ (SELECT count(*) FROM message WHERE spans::text NOT LIKE '%"aliasId":null%')`); n != 0 {
		t.Errorf("%d rows still refer to the group", n)
	}
}
