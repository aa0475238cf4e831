package importer_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/cmd/rookery/importcli"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// newTargetWithOwner returns a target into which exports can be imported.
func newTargetWithOwner(t *testing.T) importer.Target {
	t.Helper()
	to := newTarget(t)
	if _, err := to.DB.Pool().Exec(t.Context(), `INSERT INTO app_user (id, username, password_hash, role) VALUES (gen_random_uuid(), 'owner', '', 'OWNER')`); err != nil {
		t.Fatal(err)
	}
	return to
}

// TestContinueWithNewerExport interrupts an import near its end, and continues it with an export that has newer messages.
func TestContinueWithNewerExport(t *testing.T) {
	t.Parallel()
	to := newTargetWithOwner(t)
	first := newExport()
	o := importcli.Command{Out: io.Discard, Status: os.Stderr}
	job, err := o.NewJob(t.Context(), first)
	if err != nil {
		t.Fatal(err)
	}
	errStopped := errors.New("stopped")
	job.Steps[len(job.Steps)-1].Run = func(context.Context, *importer.Store) error { return errStopped }
	if err := o.Run(t.Context(), to, job); !errors.Is(err, errStopped) {
		t.Fatal(err)
	}
	newer := newExport()
	sentAt := time.Now().Truncate(time.Millisecond) // after the first start
	newer.records = append(newer.records, importer.Message{Key: "new", Conversation: "d", Author: "u1", SentAt: sentAt, Text: []importer.Span{{Text: "new"}}})
	if out := run(t, to, newer); !strings.Contains(out, "Continuing") {
		t.Errorf("the import did not continue:\n%s", out)
	}
	var stored time.Time
	if err := to.DB.Pool().QueryRow(t.Context(), `SELECT sent_at FROM message WHERE search_text = 'new'`).Scan(&stored); err != nil || !stored.Equal(sentAt) {
		t.Errorf("the new message is from %v, want %v: %v", stored, sentAt, err)
	}
}

// damagedExport is an export whose files cannot be read to their ends.
type damagedExport struct{ *export }

func (damagedExport) OpenFile(context.Context, string) (io.ReadCloser, error) {
	return io.NopCloser(io.MultiReader(strings.NewReader(strings.Repeat("a", 1000)), iotest.ErrReader(io.ErrUnexpectedEOF))), nil
}

// TestDamagedFile: a damaged file does not stop the import. A later one can add its content.
func TestDamagedFile(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	if out := run(t, to, damagedExport{newExport()}); !strings.Contains(out, "its content cannot be read: only its name is imported") {
		t.Errorf("the report does not name the damaged files:\n%s", out)
	}
	run(t, to, newExport())
	if got := list(t, to.DB, `SELECT size::text FROM file WHERE filename = 'a.txt'`); !slices.Equal(got, []string{"5"}) {
		t.Errorf("sizes of the file after an import of a complete export: %q", got)
	}
}

// claimedExport is an export during whose import somebody claims a placeholder.
type claimedExport struct {
	*export
	claim func()
}

func (e *claimedExport) OpenFile(ctx context.Context, path string) (io.ReadCloser, error) {
	e.claim()
	return e.export.OpenFile(ctx, path)
}

// TestClaimDuringImport: messages that are stored after a claim belong to the account.
func TestClaimDuringImport(t *testing.T) {
	t.Parallel()
	to := newTargetWithOwner(t)
	e := &claimedExport{export: &export{files: map[string]string{"a": "hello"}, records: []importer.Record{
		importer.User{Key: "u", Username: "mia"}, importer.Community{Key: "c", Name: "Team"}, importer.Channel{Key: "general", Community: "c", Name: "general"},
	}}}
	for i := range 600 { // more than are stored at once
		m := importer.Message{Key: importer.Key(strconv.Itoa(i)), Channel: "general", Author: "u", SentAt: at(2), Order: int64(i), Text: []importer.Span{{Text: "hello"}}}
		if i == 0 {
			m.Files = []importer.File{{Name: "a.txt", Path: "a"}}
		}
		e.records = append(e.records, m)
	}
	e.claim = func() {
		_, err := to.DB.Pool().Exec(t.Context(), `INSERT INTO import_row (kind, id, run_id, foreign_id)
			SELECT 'claimed placeholder', p.id, 0, o.id::text FROM app_user p, app_user o WHERE p.username = 'mia-imported' AND o.username = 'owner'`)
		if err != nil {
			t.Error(err)
		}
	}
	run(t, to, e)
	got := list(t, to.DB, `SELECT u.username FROM message m JOIN app_user u ON u.id = m.author_id WHERE m.seq IN (1, 600) ORDER BY m.seq`)
	if !slices.Equal(got, []string{"mia-imported", "owner"}) {
		t.Errorf("authors of the first and the last message: %q", got)
	}
}

// TestClaimByCommunityGivesNoMessages: the link of a community's administrator may have gone to the wrong person, or to himself. So a
// later import does not show this person the direct messages of the other server.
func TestClaimByCommunityGivesNoMessages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	e := &export{records: []importer.Record{
		importer.User{Key: "mia", Username: "mia"}, importer.User{Key: "leo", Username: "leo"},
		importer.Community{Key: "c", Name: "Team"}, importer.Member{Community: "c", User: "mia"},
	}}
	run(t, to, e)
	var owner, mia protocol.UserID
	var community protocol.CommunityID
	if err := to.DB.Pool().QueryRow(t.Context(), `SELECT o.id, u.id, m.community_id FROM app_user o, app_user u JOIN membership m ON m.user_id = u.id
		WHERE o.username = 'owner' AND u.placeholder`).Scan(&owner, &mia, &community); err != nil {
		t.Fatal(err)
	}
	now := protocol.InstantOf(time.Now())
	execute(t, to, `UPDATE app_user SET role = 'USER' WHERE username = 'owner'`) // only a Community Admin until the link is used
	link := persistence.NewClaim{User: mia, By: owner, Community: community, Token: "token", At: now, Expires: now + 60_000}
	if err := to.DB.StoreClaim(t.Context(), link); err != nil {
		t.Fatal(err)
	}
	if _, err := to.DB.BeginMerge(t.Context(), pgtest.TakeLease(t, to.DB, "instance", "instance"), "token", owner, now); err != nil {
		t.Fatal(err)
	}
	execute(t, to, `UPDATE app_user SET role = 'OWNER' WHERE username = 'owner'`)
	e.records = append(e.records, importer.Conversation{Key: "d", Members: []importer.Key{"mia", "leo"}},
		importer.Message{Key: "m", Conversation: "d", Author: "leo", SentAt: at(2), Text: []importer.Span{{Text: "secret"}}})
	run(t, to, e)
	got := list(t, to.DB, `SELECT coalesce(u.display_name, u.username) FROM message m JOIN direct_message_group_member g ON g.group_id = m.direct_message_group_id
		JOIN app_user u ON u.id = g.user_id WHERE m.search_text = 'secret'`)
	if !slices.Equal(got, []string{"leo"}) {
		t.Errorf("the direct message can be read by %q, want only leo", got)
	}
}

// TestFailedReload: the import is complete although the server could not load it, so the next one begins anew.
func TestFailedReload(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newTargetWithOwner(t)
	reload := to.Reload
	errReload := errors.New("a node does not answer")
	to.Reload = func(context.Context) error { return errReload }
	var out bytes.Buffer
	o := importcli.Command{Out: &out, Status: os.Stderr}
	job, err := o.NewJob(t.Context(), newExport())
	if err == nil {
		err = o.Run(t.Context(), to, job)
	}
	if !errors.Is(err, errReload) || !strings.Contains(out.String(), "IMPORTED") {
		t.Errorf("%v\n%s", err, out.String())
	}
	to.Reload = reload
	if next := run(t, to, newExport()); strings.Contains(next, "Continuing") {
		t.Errorf("the next import continues the complete one:\n%s", next)
	}
}
