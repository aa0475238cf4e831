package persistence_test

import (
	"context"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// queueSummary subscribes r.me, lets two hours pass, and runs the job.
func (r *reader) queueSummary() {
	r.t.Helper()
	if err := r.tryQueueSummary(); err != nil {
		r.t.Fatal(err)
	}
}

// tryQueueSummary is queueSummary for a job that may fail in part.
func (r *reader) tryQueueSummary() error {
	r.t.Helper()
	r.db.EnableEmail(func(context.Context, pgx.Tx, protocol.AnyID) error { return nil })
	r.exec(`INSERT INTO confirmed_email VALUES ($1, 'me@example.test', 'me@example.test', 'en')`, r.me)
	r.exec(`INSERT INTO email_summary (user_id, covered_until, due_at) VALUES ($1, '2020-01-01', '2020-01-01')`, r.me)
	r.exec(`UPDATE notification SET created_at = now() - interval '2 hours'`)
	_, err := r.db.QueueSummaries(r.t.Context(), 0)
	if r.count(`SELECT count(*) FROM outgoing_email`) != 1 {
		r.t.Fatalf("no summary is queued: %v", err)
	}
	return err
}

func (r *reader) summary() []persistence.Missed {
	r.t.Helper()
	lines, err := r.db.SummaryLines(r.t.Context(), protocol.AnyID{1}, persistence.EmailRecipient{User: r.me, Address: "me@example.test"})
	if err != nil {
		r.t.Fatal(err)
	}
	return lines
}

func TestSummaryOfReplies(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	reply := r.replyToFollower(nil)
	r.queueSummary()
	for _, change := range []string{
		`UPDATE channel SET is_private = $1`,
		`UPDATE channel SET deleted_at = CASE WHEN $1 THEN now() END`,
		`UPDATE message SET deleted_at = CASE WHEN $1 THEN now() END WHERE parent_message_id IS NULL`,
		`UPDATE membership SET muted_until = CASE WHEN $1 THEN now() + interval '1 day' END`,
		`UPDATE membership SET notification_level = CASE WHEN $1 THEN 'none' END`,
		`UPDATE notification SET read = $1`,
	} {
		got := r.summary()
		if len(got) != 1 || deref(got[0].Thread) != *reply.ParentMessageID || got[0].Replies != 1 || got[0].Mentions != 0 {
			t.Errorf("before %s: %+v", change, got)
		}
		if r.exec(change, true); len(r.summary()) != 0 {
			t.Errorf("the reply is listed after %s", change)
		}
		r.exec(change, false)
	}
}

func TestSummaryOfInlineReply(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReader(t)
	reply := r.replyToFollower(&r.me)
	r.queueSummary()
	if got := r.summary(); len(got) != 1 || got[0].Replies != 0 || got[0].Mentions != 1 {
		t.Errorf("a mention: %+v", got)
	}
	r.exec(`UPDATE message SET author_id = $1 WHERE id = $2`, r.me, reply.ParentMessageID)
	r.exec(`UPDATE message SET reply_to_id = parent_message_id, reply_notifies = true WHERE id = $1`, reply.ID)
	if got := r.summary(); len(got) != 1 || got[0].Replies != 1 || got[0].Mentions != 0 {
		t.Errorf("a reply: %+v", got)
	}
}

func TestSummaryOfGroup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r, group := newReader(t), protocol.GroupID{1}
	r.addMembers(1, 2)
	r.exec(`INSERT INTO direct_message_group (id, is_group) VALUES ($1, true)`, group)
	r.exec(`INSERT INTO direct_message_group_member (id, group_id, user_id) SELECT id, $1, id FROM app_user`, group)
	r.exec(`WITH m AS (
			INSERT INTO message (id, direct_message_group_id, seq, author_id)
			SELECT gen_random_uuid(), $1, i, id FROM generate_series(1, 3) AS i JOIN app_user ON username = least(i, 2)::text RETURNING id)
		INSERT INTO notice (message_id) SELECT id FROM m`, group)
	r.notifyAll()
	r.queueSummary()
	if got := r.summary(); len(got) != 1 || !got[0].IsGroup || got[0].Mentions != 3 || !slices.Equal(got[0].Authors, []string{"1", "2"}) {
		t.Errorf("summary = %+v", got)
	}
	if r.exec(`DELETE FROM direct_message_group_member WHERE user_id = $1`, r.me); len(r.summary()) != 0 {
		t.Error("a group is listed for a former member")
	}
}

func TestSummaryOfBroadcast(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReaderInCrowd(t)
	r.broadcast("channel")
	r.queueSummary()
	if got := r.summary(); len(got) != 1 || got[0].Mentions != 1 || got[0].Thread != nil {
		t.Errorf("summary = %+v", got)
	}
}

func TestSummaryAfterFailedCatchUp(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	r := newReaderInCrowd(t)
	r.replyToFollower(nil)
	r.broadcast("channel")
	r.exec(`ALTER TABLE notification ADD CHECK (type = 'THREAD_REPLY') NOT VALID`)
	if r.tryQueueSummary() == nil {
		t.Error("the failure is not reported")
	}
}
