package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// AnswerSet is a set of answers of a poll. Bit i stands for the answer with the index i.
type AnswerSet int16

// NewAnswerSet returns the set of these indexes, each of which must be below protocol.MaxPollAnswers.
func NewAnswerSet(indexes ...int) (set AnswerSet) {
	for _, i := range indexes {
		set |= 1 << i
	}
	return set
}

// Has reports whether the set has the answer with this index.
func (s AnswerSet) Has(index int) bool { return s&(1<<index) != 0 }

// Indexes returns the indexes in ascending order, and never nil.
func (s AnswerSet) Indexes() []int {
	indexes := []int{}
	for i := range protocol.MaxPollAnswers {
		if s.Has(i) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// PollRow stores that a new message is a poll.
type PollRow struct {
	Message protocol.MessageID
	EndsAt  protocol.Instant
}

var insertPolls = newStatement(Statement{
	Name:  "insert polls",
	Stage: 3, // after messages and replies
	SQL: `
	INSERT INTO poll (message_id, ends_at)
	SELECT m.id, n.ends_at FROM unnest($1::uuid[], $2::timestamptz[]) AS n (message_id, ends_at) JOIN message m ON m.id = n.message_id
	ON CONFLICT (message_id) DO NOTHING`,
})

// Statement implements Row.
func (*PollRow) Statement() *Statement { return insertPolls }

// EndPollRow stores that a poll has ended.
type EndPollRow struct {
	Message protocol.MessageID
	At      protocol.Instant
}

var endPolls = newStatement(Statement{
	Name: "end polls",
	SQL: `
	UPDATE poll p SET ended_at = n.at FROM unnest($1::uuid[], $2::timestamptz[]) AS n (message_id, at)
	WHERE p.message_id = n.message_id AND p.ended_at IS NULL`,
})

// Statement implements Row.
func (*EndPollRow) Statement() *Statement { return endPolls }

// VoteRow replaces the answers of a user in a poll. It changes nothing if the poll or the user was deleted.
type VoteRow struct {
	Message protocol.MessageID
	User    protocol.UserID
	Answers AnswerSet // empty: the vote is withdrawn
	At      protocol.Instant
}

// setVotes also deletes, so that any mix of new, changed and withdrawn votes takes one execution.
var setVotes = newStatement(Statement{
	Name: "set votes",
	SQL: `
	WITH n AS (
		SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::smallint[], $4::timestamptz[]) AS n (message_id, user_id, answers, at)
	), withdrawn AS (
		DELETE FROM poll_vote v USING n WHERE v.message_id = n.message_id AND v.user_id = n.user_id AND n.answers = 0
	)
	INSERT INTO poll_vote (message_id, user_id, answers, voted_at)
	SELECT p.message_id, u.id, n.answers, n.at FROM n JOIN poll p ON p.message_id = n.message_id JOIN app_user u ON u.id = n.user_id
	WHERE n.answers <> 0
	ON CONFLICT (message_id, user_id) DO UPDATE SET answers = excluded.answers, voted_at = excluded.voted_at`,
})

// Statement implements Row.
func (*VoteRow) Statement() *Statement { return setVotes }

// Key implements Keyed.
func (r *VoteRow) Key() any { return [2][16]byte{r.Message, r.User} }

var (
	selectPollVotes = query(`
		SELECT p.message_id, p.ended_at, v.voters, v.answers FROM poll p, LATERAL (
			SELECT array_agg(user_id) AS voters, array_agg(answers) AS answers FROM poll_vote WHERE message_id = p.message_id
		) AS v WHERE p.message_id = ANY ($1::uuid[])`)

	selectVoters = query(`
		SELECT u.id, u.username, u.display_name, u.avatar_file_id FROM poll_vote v JOIN app_user u ON u.id = v.user_id
		WHERE v.message_id = $1 AND v.answers & $2::smallint <> 0
			AND v.user_id > coalesce($3::uuid, '00000000-0000-0000-0000-000000000000')
		ORDER BY v.user_id LIMIT $4`)

	selectExpiredPolls = query(`
		SELECT m.id, m.channel_id, m.direct_message_group_id FROM poll p JOIN message m ON m.id = p.message_id
		WHERE p.ended_at IS NULL AND p.ends_at <= $1 ORDER BY p.ends_at LIMIT $2`)

	// deleteVotesOfUser deletes up to $2 votes.
	deleteVotesOfUser = query(`
		DELETE FROM poll_vote WHERE user_id = $1
			AND message_id = ANY (ARRAY (SELECT message_id FROM poll_vote WHERE user_id = $1 LIMIT $2 FOR UPDATE SKIP LOCKED))`)
)

var exportedVotes = pagedExportPart{
	file: "votes.jsonl",
	list: query(`SELECT m.id FROM poll_vote v JOIN message m ON m.id = v.message_id WHERE v.user_id = $1 AND ` + inReadableConversation),
	page: query(`
		SELECT json_build_object('messageId', m.id, 'question', m.extra->'poll'->'question', 'votedAt', ` + iso("v.voted_at") + `,
			'answers', ARRAY (SELECT a.answer->>'text' FROM json_array_elements(m.extra->'poll'->'answers') WITH ORDINALITY AS a (answer, n)
				WHERE v.answers & (1 << (a.n::int - 1)) <> 0 ORDER BY a.n))
		FROM poll_vote v JOIN message m ON m.id = v.message_id
		WHERE v.message_id = ANY ($2::uuid[]) AND v.user_id = $1 AND m.deleted_at IS NULL AND ` + threadVisible),
}

// StoredPoll is a poll's row with all its votes.
type StoredPoll struct {
	Message protocol.MessageID
	EndedAt *protocol.Instant
	Voters  []protocol.UserID
	Answers []AnswerSet // of the voter with the same index
}

// Polls reads those of the given polls that exist, in any order.
func (db *DB) Polls(ctx context.Context, messages []protocol.MessageID) ([]StoredPoll, error) {
	return listRows(ctx, db, "read polls", scanStruct[StoredPoll], selectPollVotes, messages)
}

// Voters lists at most limit users who have chosen an answer, beginning with the first id above after.
func (db *DB) Voters(ctx context.Context, poll protocol.MessageID, answer int, after protocol.UserID, limit int) ([]protocol.Author, error) {
	return listRows(ctx, db, "list voters of "+poll.String(), scanStruct[protocol.Author], selectVoters, poll, NewAnswerSet(answer), after, limit)
}

// ExpiredPoll is a poll whose time is up, but which its conversation has not ended yet.
type ExpiredPoll struct {
	Message protocol.MessageID
	In      protocol.Place
}

// ExpiredPolls lists at most limit polls that have expired by now, the earliest first.
func (db *DB) ExpiredPolls(ctx context.Context, now protocol.Instant, limit int) ([]ExpiredPoll, error) {
	return listRows(ctx, db, "list expired polls", scanStruct[ExpiredPoll], selectExpiredPolls, now, limit)
}
