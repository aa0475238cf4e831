package persistence_test

import (
	"errors"
	"net/http"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// While the messages of an account are being deleted, it stays banned, and nobody can delete the account without them.
func TestErasure(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	ctx := t.Context()
	ada, eve := addUser(t, db, "ada"), addUser(t, db, "eve")
	instance := pgtest.TakeLease(t, db, "instance", "instance")
	at := protocol.InstantOf(time.Now())
	deletion := persistence.AccountDeletion{User: eve, By: ada, At: at}
	for range 2 {
		if err := db.BeginAccountErasure(ctx, instance, deletion); err != nil {
			t.Fatal(err)
		}
	}
	wantConflict := func(what string, err error) {
		t.Helper()
		if e, ok := errors.AsType[*protocol.Error](err); !ok || e.Status() != http.StatusConflict {
			t.Errorf("%s: %v, want a conflict", what, err)
		}
	}
	wantConflict("deletion without the messages", db.BeginAccountDeletion(ctx, instance, deletion))
	u, err := db.SetAccountBan(ctx, instance, persistence.AccountBan{User: eve, By: ada, At: at})
	if err != nil || !u.Banned || u.DeletingSince == nil || *u.DeletingSince != at {
		t.Errorf("after the end of the ban: %+v, %v, want a banned account that is being deleted", u, err)
	}
	for _, sql := range []string{ // the database itself refuses these
		`UPDATE app_user SET banned = false WHERE id = $1`,
		`UPDATE app_user SET leaving_at = now() WHERE id = $1`,
	} {
		if _, err := db.Pool().Exec(ctx, sql, eve); err == nil {
			t.Errorf("%s succeeds", sql)
		}
	}

	account, err := db.NextErasing(ctx, 0)
	if err != nil || account == nil || account.User != eve || account.Since != at {
		t.Fatalf("account to erase: %+v, %v", account, err)
	}
	for _, tt := range []struct {
		after time.Duration
		want  bool
	}{{time.Second, false}, {time.Minute, true}} {
		finished, err := db.FinishErasure(ctx, *account, protocol.InstantOf(at.Time().Add(tt.after)))
		if err != nil || finished != tt.want {
			t.Errorf("finished after %v: %v, %v", tt.after, finished, err)
		}
	}
	if list, err := db.LeavingAccounts(ctx); err != nil || len(list) != 1 || list[0] != eve {
		t.Errorf("accounts being deleted: %v, %v", list, err)
	}
	wantConflict("erasure after the deletion began", db.BeginAccountErasure(ctx, instance, deletion))
}

// MessagesToErase finds messages in every conversation, even if a moderator has removed them. It leaves out messages that
// PurgeDeleted deletes.
func TestMessagesToErase(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	ada, eve := addUser(t, db, "ada"), addUser(t, db, "eve")
	c := newCommunity("Nest", ada, protocol.InstantOf(time.Now()))
	deleted := c.Channels[0]
	deleted.ID, deleted.Name = protocol.NewID[protocol.ChannelID](), "deleted"
	c.Channels = append(c.Channels, deleted)
	if err := db.CreateCommunity(t.Context(), pgtest.TakeLease(t, db, "community", c.Community.ID.String()), c); err != nil {
		t.Fatal(err)
	}
	group := protocol.NewID[protocol.GroupID]()
	run(t, db, `INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group)
	for i, by := range []protocol.UserID{ada, eve, eve} {
		for _, channel := range c.Channels {
			run(t, db, `INSERT INTO message (id, channel_id, seq, author_id) VALUES (gen_random_uuid(), $1, $2, $3)`, channel.ID, i+1, by)
		}
		run(t, db, `INSERT INTO message (id, direct_message_group_id, seq, author_id) VALUES (gen_random_uuid(), $1, $2, $3)`, group, i+1, by)
	}
	run(t, db, `UPDATE message SET deleted_at = now(), deleted_by = $1 WHERE seq = 3`, ada)
	run(t, db, `UPDATE channel SET deleted_at = now() WHERE id = $1`, deleted.ID)
	list, err := db.MessagesToErase(t.Context(), eve, 10)
	if err != nil {
		t.Fatal(err)
	}
	found := map[protocol.Place]int{}
	for _, m := range list {
		found[m.Place]++
	}
	if len(found) != 2 || found[protocol.InChannel(c.Channels[0].ID)] != 2 || found[protocol.InGroup(group)] != 2 {
		t.Errorf("found %v, want 2 messages in the channel and 2 in the group", found)
	}
}
