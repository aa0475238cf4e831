package persistence_test

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// readAudit reads a whole log as an owner, in pages of two entries.
func readAudit(t *testing.T, db *persistence.DB, community protocol.CommunityID) (entries []protocol.AuditEntry) {
	t.Helper()
	for token := new(""); token != nil; {
		log, err := db.AuditLog(t.Context(), persistence.AuditQuery{Community: community, Reader: protocol.Caller{Owner: true}, Token: *token, Limit: 2})
		if err != nil {
			t.Fatal(err)
		}
		entries, token = append(entries, log.Entries...), log.ContinuationToken
	}
	return entries
}

func TestAuditEntryCommitsWithItsChange(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	ada := addUser(t, db, "ada")
	setQuota := func(r *protocol.AuditRecord, quota int, failure error) error {
		return db.InTx(persistence.WithAudit(t.Context(), r), func(tx pgx.Tx) error {
			_, err := tx.Exec(t.Context(), `UPDATE app_user SET storage_quota_bytes = $1`, quota)
			return errors.Join(err, failure)
		})
	}
	run(t, db, `UPDATE app_user SET storage_quota_bytes = 1`)
	record := &protocol.AuditRecord{Kind: "storage.quota", Subject: protocol.AuditUser, User: ada}
	unstorable := &protocol.AuditRecord{Kind: "storage.quota", Source: "unknown"}
	if setQuota(record, 2, errors.New("refused")) == nil || setQuota(unstorable, 3, nil) == nil {
		t.Fatal("a transaction has succeeded although its change or its entry has failed")
	}
	for _, quota := range []int{1, 4, 5} { // no change, the change, and a repetition of the command
		if err := setQuota(record, quota, nil); err != nil {
			t.Fatal(err)
		}
	}
	entries := readAudit(t, db, protocol.CommunityID{})
	if len(entries) != 1 {
		t.Fatalf("%d entries, want 1", len(entries))
	}
	if got, _ := json.Marshal(entries[0].Changes); string(got) != `[{"field":"quotaBytes","before":1,"after":4}]` {
		t.Errorf("changes: %s", got)
	}
}

func TestAuditChanges(t *testing.T) {
	t.Parallel()
	const everyone = "00000000-0000-0000-0000-000000000000"
	for _, c := range []struct{ before, after, want string }{
		{`1`, `1`, `[]`},
		{`null`, `{"a":false,"b":"","c":0,"d":[]}`, `[]`},
		{`5`, `0`, `[{"field":"f","before":5,"after":0}]`},
		{`["a","b"]`, `["b","c"]`, `[{"field":"f","before":["a"],"after":["c"]}]`},
		{`["a","b"]`, `["b","a"]`, `[{"field":"f","before":["a","b"],"after":["b","a"]}]`},
		{`{"aSecret":"x"}`, `{"aSecret":{"y":1}}`, `[{"field":"aSecret","before":"********","after":"********"}]`},
		{`null`, `{"` + everyone + `":{"denied":["SPEAK"]}}`, `[{"field":"denied","of":"` + everyone + `","after":["SPEAK"]}]`},
	} {
		record := &protocol.AuditRecord{}
		record.Add("f", json.RawMessage(c.before), json.RawMessage(c.after))
		if got := string(persistence.NewAuditRow(record).Changes); got != c.want {
			t.Errorf("%s to %s: got %s, want %s", c.before, c.after, got, c.want)
		}
	}
}

func TestAuditKeepsRequestedFalse(t *testing.T) {
	t.Parallel()
	record := &protocol.AuditRecord{}
	record.Add("required", nil, false)
	if got := string(persistence.NewAuditRow(record).Changes); got != `[{"field":"required","after":false}]` {
		t.Errorf("got %s", got)
	}
}

func TestAuditLogOverTime(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db, ctx, now := pgtest.New(t), t.Context(), protocol.InstantOf(time.Now())
	ada, bob := addUser(t, db, "ada"), addUser(t, db, "bob")
	c := newCommunity("Nest", ada, now)
	nest, server := c.Community.ID, protocol.CommunityID{}
	renamed := &protocol.AuditRecord{Kind: "nickname.set", Community: nest, Actor: ada, User: bob}
	renamed.Add("nickname", "Bob Baker", "Bob")
	if err := errors.Join(
		db.CreateCommunity(ctx, pgtest.TakeLease(t, db, "community", nest.String()), c),
		db.StoreAudit(ctx, renamed),
		db.StoreAudit(ctx, &protocol.AuditRecord{Kind: "user.ban", User: bob}),
		db.StoreAudit(ctx, &protocol.AuditRecord{Kind: "message.pin", Channel: protocol.NewID[protocol.ChannelID]() /* purged */}),
	); err != nil {
		t.Fatal(err)
	}
	expect := func(log protocol.CommunityID, want ...string) {
		t.Helper()
		if got := readAudit(t, db, log); !slices.EqualFunc(got, want, func(e protocol.AuditEntry, kind string) bool { return e.Kind == kind }) {
			t.Fatalf("got %+v, want %v", got, want)
		}
	}
	run(t, db, `INSERT INTO moderation_log (id, community_id, action, metadata, created_at)
		SELECT gen_random_uuid(), $1, action, metadata::jsonb, now() - days * interval '1 day'
		FROM (VALUES ('BAN_USER', '7', 1), ('TIMEOUT_USER', '{"voiceMute":true}', 2), ('DELETE_MESSAGE', NULL, 3)) AS earlier (action, metadata, days)`, nest)
	expect(nest, "nickname.set", "moderation.ban", "voice.mute", "message.remove")

	if _, err := db.DetachDeletedUser(ctx, bob, time.Hour); err != nil {
		t.Fatal(err)
	}
	if e := readAudit(t, db, nest)[0]; e.UserID != nil || !e.UserDeleted || len(e.Changes) > 0 {
		t.Errorf("the entry still describes the deleted user: %+v", e)
	}

	run(t, db, `INSERT INTO instance_settings (id, log_retention_days) VALUES (gen_random_uuid(), 20)`)
	run(t, db, `UPDATE community SET log_retention_days = 10`)
	pgtest.SkipRetentionWait(t, db)
	expireAfter := func(days int) {
		if _, err := db.ExpireModerationLogs(ctx, protocol.InstantOf(time.Now().AddDate(0, 0, days)), 100); err != nil {
			t.Fatal(err)
		}
	}
	expireAfter(15)
	expect(nest)
	expect(server, "user.ban")
	expireAfter(25)
	expect(server)
}
