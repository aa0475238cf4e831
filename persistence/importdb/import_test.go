package importdb_test

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestImportBesideActor imports messages into a channel that an actor has in memory. The messages continue its seqs, and neither of
// them can write without the lease.
func TestImportBesideActor(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	community, channel := protocol.NewID[protocol.CommunityID](), protocol.NewID[protocol.ChannelID]()
	for _, statement := range []string{
		`INSERT INTO community (id, name) VALUES ($1, 'c') RETURNING $2::uuid`,
		`INSERT INTO channel (id, name, community_id) VALUES ($2, 'general', $1)`,
		`INSERT INTO message (id, channel_id, seq, sent_at) VALUES ($1, $2, 1, '2024-06-01Z')`,
	} {
		if _, err := db.Pool().Exec(t.Context(), statement, community, channel); err != nil {
			t.Fatal(err)
		}
	}
	actor := persistence.Lease{Kind: string(protocol.KindChannel), ID: channel.String()}
	takeLease := func() {
		var err error
		if actor.Epoch, err = db.TakeLease(t.Context(), actor.Kind, actor.ID, "actor"); err != nil {
			t.Fatal(err)
		}
	}
	takeLease()
	i, err := importdb.Start(t.Context(), db, "test")
	if err != nil {
		t.Fatal(err)
	}
	defer i.Close()
	insert := func(day int) (*importdb.Message, error) {
		m := &importdb.Message{
			ID: protocol.NewID[protocol.MessageID](), ChannelID: &channel,
			SentAt: protocol.InstantOf(time.Date(2024, 6, day, 0, 0, 0, 0, time.UTC)),
		}
		return m, i.Store(t.Context(), func(tx pgx.Tx) error { return i.InsertMessages(t.Context(), tx, []*importdb.Message{m}, nil) },
			func() importdb.Step { return importdb.Step{Name: "messages", Report: []byte("{}")} })
	}
	if m, err := insert(2); err != nil || m.Outcome != importdb.Added || m.Seq != 2 || len(m.Changes) != 0 {
		t.Fatalf("first message: %+v, %v", m, err)
	}
	if err := db.Fenced(t.Context(), actor, func(pgx.Tx) error { return nil }); !errors.Is(err, persistence.ErrFenced) {
		t.Errorf("a write of the actor: %v, want ErrFenced", err)
	}
	takeLease()
	m, err := insert(1)
	if err != nil || m.Seq != 3 || m.SentAt != protocol.InstantOf(time.Date(2024, 6, 1, 0, 0, 0, 0, time.UTC)) || !slices.Equal(m.Changes, []string{importdb.Misplaced}) {
		t.Errorf("a message from before the newest one: %+v, %v", m, err)
	}
}

// TestImportConflicts stores rows that conflict with others in another form, and refuses only the wrong rows of a batch.
func TestImportConflicts(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	if _, err := db.Pool().Exec(t.Context(), `INSERT INTO app_user (id, username, password_hash)
		SELECT gen_random_uuid(), concat_ws('_', 'max', nullif(n, 1)), '' FROM generate_series(1, 200) n;
		INSERT INTO former_username (user_id, username, expires_at) SELECT id, 'mia_2', 'infinity' FROM app_user LIMIT 1`); err != nil {
		t.Fatal(err)
	}
	i, err := importdb.Start(t.Context(), db, "test")
	if err != nil {
		t.Fatal(err)
	}
	defer i.Close()
	var rows []*importdb.Row
	for _, u := range [][2]string{{"mia", "mia@example.test"}, {"mia", "other@example.test"}, {"ben", "mia@example.test"}, {"mia", "mia@example.test"}, {"zoe", ""}, {"max", "max@example.test"}} {
		r := &importdb.Row{}
		for _, column := range importdb.Users.Columns() {
			value := map[string]*string{
				"id": new(protocol.NewID[protocol.AnyID]().String()), "username": &u[0], "email": &u[1], "verified": new("false"), "password_hash": new(""), "role": new("USER"),
				"created_at": new("2024-01-01"), "storage_quota_bytes": new("1"), "banned": new("false"), "placeholder": new("false"),
			}[column]
			r.Values = append(r.Values, value)
		}
		rows = append(rows, r)
	}
	rows[4].Values[slices.Index(importdb.Users.Columns(), "storage_quota_bytes")] = new("many")
	err = i.Store(t.Context(), func(tx pgx.Tx) error { return i.Insert(t.Context(), tx, importdb.Users, rows) },
		func() importdb.Step { return importdb.Step{Name: "users", Report: []byte("{}")} })
	if err != nil {
		t.Fatal(err)
	}
	stored, _ := db.Pool().Query(t.Context(), `SELECT regexp_replace(username, '_[0-9a-f]{12}$', '_id') || ' ' || coalesce(email, '-')
		FROM app_user WHERE username !~ '^max(_[0-9]{1,3})?$' ORDER BY 1`) // CollectRows returns the error
	got, err := pgx.CollectRows(stored, pgx.RowTo[string])
	want := []string{"ben -", "max_id max@example.test", "mia mia@example.test", "mia_3 other@example.test", "mia_4 -"} // mia_2 is reserved
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q %v, want %q", got, err, want)
	}
	if rows[4].Outcome != importdb.Refused || rows[4].Reason == "" {
		t.Errorf("a row with a wrong number: %+v", rows[4])
	}
}

// falseImport imports rows that name a user, a conversation, a message and a file of this server.
type falseImport struct {
	*testing.T
	*importdb.Import
	db *persistence.DB
}

// insert stores a row and checks the outcome. Columns without a value are null, and a row without an id gets one.
func (i *falseImport) insert(table *importdb.Table, want importdb.Outcome, values map[string]string) {
	i.Helper()
	r := &importdb.Row{}
	for _, column := range table.Columns() {
		var value *string
		if v, ok := values[column]; ok {
			value = &v
		} else if column == "id" {
			value = new(protocol.NewID[protocol.AnyID]().String())
		}
		r.Values = append(r.Values, value)
	}
	err := i.store(func(tx pgx.Tx) error { return i.Insert(i.Context(), tx, table, []*importdb.Row{r}) })
	if err != nil || r.Outcome != want {
		i.Errorf("row %v: outcome %v because %q, %v; want %v", values, r.Outcome, r.Reason, err, want)
	}
}

func (i *falseImport) store(f func(pgx.Tx) error) error {
	return i.Store(i.Context(), f, func() importdb.Step { return importdb.Step{Name: "rows", Report: []byte("{}")} })
}

// TestFalseImport has an export that names users, conversations and files of this server. Nobody may read them by it, or write in their name.
func TestFalseImport(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	newID := func() string { return protocol.NewID[protocol.AnyID]().String() }
	mia, group, channel, file := newID(), newID(), newID(), newID()
	for sql, id := range map[string]string{
		`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'mia', '')`: mia,
		`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`:         group,
		`WITH c AS (INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'c') RETURNING id)
			INSERT INTO channel (id, name, community_id) SELECT $1, 'general', id FROM c`: channel,
		`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_type, storage_path)
			VALUES ($1, 'private.txt', 'text/plain', 'OTHER', 0, '', 'MESSAGE_ATTACHMENT', 'LOCAL', 'private')`: file,
	} {
		run(t, db, sql, id)
	}
	started, err := importdb.Start(t.Context(), db, "test")
	if err != nil {
		t.Fatal(err)
	}
	defer started.Close()
	i := &falseImport{t, started, db}

	const day = "2024-01-01"
	ben, newGroup := newID(), newID()
	i.insert(importdb.Users, importdb.Added, map[string]string{"id": ben, "username": "ben", "password_hash": "", "role": "USER",
		"verified": "false", "created_at": day, "storage_quota_bytes": "1", "banned": "false", "placeholder": "false"})
	i.insert(importdb.GroupMembers, importdb.Refused, map[string]string{"group_id": group, "user_id": mia, "joined_at": day})
	i.insert(importdb.Groups, importdb.Added, map[string]string{"id": newGroup, "is_group": "true", "created_at": day})
	i.insert(importdb.GroupMembers, importdb.Added, map[string]string{"group_id": newGroup, "user_id": mia, "joined_at": day})
	i.insert(importdb.Friendships, importdb.Refused, map[string]string{"user_a_id": mia, "user_b_id": ben, "created_at": day, "status": "ACCEPTED"})
	subscribe := func(user, endpoint string, want importdb.Outcome) {
		i.insert(importdb.PushSubscriptions, want, map[string]string{"user_id": user, "endpoint": "https://push.example.test/" + endpoint, "keys": "{}",
			"created_at": day, "updated_at": day})
	}
	subscribe(mia, "1", importdb.Refused)
	subscribe(ben, "2", importdb.Added)
	run(t, db, `UPDATE app_user SET last_seen = now() + interval '1 second' WHERE id = $1`, ben)
	subscribe(ben, "3", importdb.Refused)

	var messages []*importdb.Message
	for _, author := range []string{mia, ben} {
		var m protocol.Message
		if err := json.Unmarshal([]byte(`{"id":"`+newID()+`","channelId":"`+channel+`","authorId":"`+author+`","sentAt":"2024-01-01T00:00:00.000Z"}`), &m); err != nil {
			t.Fatal(err)
		}
		messages = append(messages, &importdb.Message{Message: m})
	}
	if err := i.store(func(tx pgx.Tx) error { return i.InsertMessages(t.Context(), tx, messages, nil) }); err != nil {
		t.Fatal(err)
	}
	for n, m := range messages {
		if wantAuthor := n == 1; m.Outcome != importdb.Added || (m.AuthorID != nil) != wantAuthor {
			t.Errorf("message %d has the author %v, outcome %v because %q; want only imported users as authors", n, m.AuthorID, m.Outcome, m.Reason)
		}
	}
	message := messages[1].ID.String()
	i.insert(importdb.Attachments, importdb.Refused, map[string]string{"message_id": message, "file_id": file, "position": "0"})
	i.insert(importdb.Reactions, importdb.Refused, map[string]string{"message_id": message, "user_id": mia, "emoji": "👍", "created_at": day})
	i.insert(importdb.Reactions, importdb.Added, map[string]string{"message_id": message, "user_id": ben, "emoji": "👍", "created_at": day})

	picture := newID()
	i.insert(importdb.Files, importdb.Added, map[string]string{"id": picture, "filename": "a.png", "mime_type": "image/png", "file_type": "IMAGE",
		"size": "0", "checksum": "", "uploaded_at": day, "resource_type": "USER_AVATAR", "storage_type": "LOCAL", "storage_path": "a"})
	var links []importdb.UserLinks
	for _, user := range []string{mia, ben} {
		var l importdb.UserLinks
		if err := errors.Join(l.User.UnmarshalText([]byte(user)), l.Avatar.UnmarshalText([]byte(picture))); err != nil {
			t.Fatal(err)
		}
		links = append(links, l)
	}
	if err := i.store(func(tx pgx.Tx) error { return i.LinkUsers(t.Context(), tx, links) }); err != nil {
		t.Fatal(err)
	}
	var withPicture string
	if err := db.Pool().QueryRow(t.Context(), `SELECT string_agg(username, ' ') FROM app_user WHERE avatar_file_id IS NOT NULL`).Scan(&withPicture); err != nil || withPicture != "ben" {
		t.Errorf("the import gave pictures to %q, %v, want only to ben", withPicture, err)
	}
}

func run(t *testing.T, db *persistence.DB, sql string, args ...any) {
	t.Helper()
	if _, err := db.Pool().Exec(t.Context(), sql, args...); err != nil {
		t.Fatal(err)
	}
}
