package servertest

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// rewrittenByMigrations names the tables that may lose rows, and the columns whose values may change, each with the reason.
var rewrittenByMigrations = map[string]string{
	"automod_rule.settings":             "sending limits replace the default rule on repeated messages",
	"raid_protection.join_threshold":    "the default has changed",
	"raid_protection.message_threshold": "the default has changed",
	"raid_protection.hold_newcomers":    "the default has changed",
	"community.rooms_version":           "no release since 1.0.0 reads it",
	"instance_settings.vapid_subject":   "push services refused the default of the first release",
	"moderation_log.audited":            "the audit log now has every entry",
	"trash_row.content":                 "a kicked member's place in a private channel gains follows_roles",
}

// TestReleasedRows migrates the database of each release. Every row must keep every value, and every list all its items.
func TestReleasedRows(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	forEachRelease(t, func(t *testing.T, r release) {
		db := r.loadDatabase(t, 0)
		tables := readTables(t, db.Pool())
		if err := db.Migrate(t.Context()); err != nil {
			t.Fatal(err)
		}
		migrated := readTables(t, db.Pool())
		if len(tables["message"].Rows) == 0 {
			t.Fatal("the release has no messages")
		}
		for name, was := range tables {
			for at, example := range was.lossesIn(migrated[name]) {
				if rewrittenByMigrations[at] == "" {
					t.Errorf("%s has changed: %s", at, example)
				}
			}
		}
	})
}

type storedTable struct {
	Name string
	Key  []string // the primary key, or else all columns
	Rows []map[string]any
}

func readTables(t *testing.T, db *pgxpool.Pool) map[string]storedTable {
	t.Helper()
	rows, _ := db.Query(within(t), `
		SELECT relname, ARRAY (
			SELECT attname::text FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND coalesce(attnum = ANY (p.conkey), true)
		), '[]'::json
		FROM pg_class c LEFT JOIN pg_constraint p ON p.conrelid = c.oid AND p.contype = 'p'
		WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace`)
	list, err := pgx.CollectRows(rows, pgx.RowToStructByPos[storedTable])
	if err != nil {
		t.Fatal(err)
	}
	tables := map[string]storedTable{}
	for _, table := range list {
		all := `SELECT coalesce(json_agg(whole_row), '[]') FROM ` + pgx.Identifier{table.Name}.Sanitize() + ` whole_row`
		var text string
		err := db.QueryRow(within(t), all).Scan(&text)
		decoder := json.NewDecoder(strings.NewReader(text))
		decoder.UseNumber() // Discord's IDs don't fit into a float64
		if err := errors.Join(err, decoder.Decode(&table.Rows)); err != nil {
			t.Fatal(err)
		}
		tables[table.Name] = table
	}
	return tables
}

func (table storedTable) keyOf(row map[string]any) (key string) {
	for _, column := range table.Key {
		key += fmt.Sprintln(row[column])
	}
	return key
}

// lossesIn returns an example for the table if it has lost a row, and for each "table.column" that has lost a value.
func (table storedTable) lossesIn(migrated storedTable) map[string]string {
	byKey, losses := map[string]map[string]any{}, map[string]string{}
	for _, row := range migrated.Rows {
		byKey[table.keyOf(row)] = row
	}
	for _, was := range table.Rows {
		is := byKey[table.keyOf(was)]
		if is == nil {
			losses[table.Name] = "it lacks " + jsonExcerpt(was)
			continue
		}
		for column, value := range was {
			if !keepsValue(value, is[column]) {
				losses[table.Name+"."+column] = "it is " + jsonExcerpt(is[column]) + ", was " + jsonExcerpt(value)
			}
		}
	}
	return losses
}

// keepsValue accepts a value in place of NULL, and new items in a list.
func keepsValue(was, is any) bool {
	before, isList := was.([]any)
	if !isList {
		return was == nil || reflect.DeepEqual(was, is)
	}
	after, _ := is.([]any)
	return !slices.ContainsFunc(before, func(item any) bool {
		return !slices.ContainsFunc(after, func(other any) bool { return reflect.DeepEqual(item, other) })
	})
}

// A storedMessage has the users who should be able to read it.
type storedMessage struct {
	ID      string
	Spans   json.RawMessage
	Readers []string          // usernames, the server's owner last
	Files   map[string]string // storage paths by ID
}

// checkMessages reads each message that is neither deleted nor in the trash, with its files. files is the folder of uploads.
func (s *stage) checkMessages(t *testing.T, files string) {
	rows, _ := s.db.Query(within(t), `
		SELECT m.id::text, m.spans, ARRAY (
			SELECT username FROM app_user u WHERE NOT banned AND (m.channel_id IS NOT NULL AND username = 'owner' OR u.id IN (
				SELECT user_id FROM direct_message_group_member WHERE group_id = m.direct_message_group_id
				UNION SELECT user_id FROM membership WHERE community_id = c.community_id
			)) ORDER BY username = 'owner', username
		), (
			SELECT coalesce(json_object_agg(f.id, f.storage_path), '{}') FROM message_attachment a JOIN file f ON f.id = a.file_id
			WHERE a.message_id = m.id AND f.deleted_at IS NULL
		)
		FROM message m LEFT JOIN message parent ON parent.id = m.parent_message_id
			LEFT JOIN channel c ON c.id = m.channel_id LEFT JOIN community co ON co.id = c.community_id
		WHERE num_nonnulls(m.deleted_at, parent.deleted_at, c.deleted_at, co.deleted_at) = 0`)
	messages, err := pgx.CollectRows(rows, pgx.RowToStructByPos[storedMessage])
	if err != nil || len(messages) == 0 {
		t.Fatalf("%d messages, %v", len(messages), err)
	}
	n, tokens, downloads := s.nodes[0], map[string]string{}, 0
	readAsAny := func(readers []string, path string) (got answer) {
		for _, name := range readers {
			if _, hasTried := tokens[name]; !hasTried {
				tokens[name], _ = n.api().Login(within(t), name) // some have another password, or a second factor
			}
			if got = getAs(t, n, tokens[name], path); got.status == http.StatusOK {
				break
			}
		}
		return got
	}
	for _, m := range messages {
		got := readAsAny(m.Readers, "/api/messages/"+m.ID)
		if got.status != http.StatusOK {
			t.Errorf("none of %v can read the message %s: %s", m.Readers, m.Spans, got)
			continue
		}
		for i, span := range gjson.ParseBytes(m.Spans).Array() {
			if text := gjson.Get(got.body, fmt.Sprintf("spans.%d.text", i)).Str; text != span.Get("text").Str {
				t.Errorf("the message %s is shown as %s", m.Spans, got.body)
			}
		}
		for id, path := range m.Files {
			content, err := os.ReadFile(filepath.Join(files, path))
			if err != nil { // the files of scenes have no content
				continue
			}
			downloads++
			if got := readAsAny(m.Readers, "/api/file/"+id); got.body != string(content) {
				t.Errorf("the file %s has the status %d and %d bytes, want %d", id, got.status, len(got.body), len(content))
			}
		}
	}
	t.Logf("read %d messages and %d files", len(messages), downloads)
}
