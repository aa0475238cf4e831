package persistence

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// unreadQuestion has the arguments of UnreadIn.
type unreadQuestion struct {
	User     protocol.UserID
	In       protocol.Place
	Unstored protocol.ReadPosition
}

type unreadAnswer struct {
	count    protocol.Unread
	isBehind bool // the user has missed a broadcast, whose mention may be missing
}

var selectUnreadPlaces = byPlace[string]{
	channel: countForEachQuestion("channel_id", channelsSince(`channel c`)+` WHERE c.id = asked.channel_id`),
	group:   countForEachQuestion("direct_message_group_id", countedGroups+` AND own.group_id = asked.direct_message_group_id`),
}

// countForEachQuestion runs countUnreadIn for the columns of unreadQuestion, and puts the question's index before each row.
// The two limits are $7 and $8.
func countForEachQuestion(column, place string) string {
	arguments := strings.NewReplacer(
		"$1", "asked.user_id", "$2", "ARRAY [asked."+column+"]", "$3", "ARRAY [asked.seq]", "$4", "ARRAY [asked.message_id]",
		"$5", "ARRAY [asked.at]", "$6", "$7", "$7", "$8",
	)
	return query(`
	SELECT asked.i - 1, counted.*
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::uuid[], $5::bigint[], $6::timestamptz[]) WITH ORDINALITY
		AS asked (user_id, channel_id, direct_message_group_id, message_id, seq, at, i),
		LATERAL (` + arguments.Replace(countUnreadIn(column, place)) + ` OFFSET 0) AS counted`)
}

// UnreadIn counts the unread messages of a user in one place, which the user must be allowed to read. unstored is the
// user's newest read receipt if it may not be in the database yet.
func (db *DB) UnreadIn(
	ctx context.Context, user protocol.UserID, in protocol.Place, unstored protocol.ReadPosition,
) (protocol.Unread, error) {
	counts, question := &db.readers.forPlace(in).counts, unreadQuestion{user, in, unstored}
	answer, _, err := counts.get(ctx, question)
	if answer.isBehind {
		if err := db.catchUp(ctx, user); err != nil {
			return protocol.Unread{}, err
		}
		answer, _, err = counts.get(ctx, question)
	}
	u := answer.count
	u.ChannelID, u.DirectMessageGroupID = in.Channel.Ptr(), in.Group.Ptr() // there is no row if nothing is unread
	return u, TranslateError(err, "count unread messages of "+user.String())
}

func (db *DB) countUnreadPlaces(ctx context.Context, questions []unreadQuestion) (map[unreadQuestion]unreadAnswer, error) {
	args := append(Columns(questions), scannedPerUnread*protocol.MaxUnread, protocol.MaxUnread)
	counts, behind := make([]protocol.Unread, len(questions)), map[protocol.UserID]bool{}
	var user protocol.UserID
	var i int
	var u protocol.Unread
	b := &pgx.Batch{}
	b.Queue(useGenericIndexPlan)
	queueEach(b, []any{&user}, func() { behind[user] = true }, selectBehind, args[0])
	queueEach(b, fieldPointers(&i, &u), func() { counts[i] = u }, selectUnreadPlaces.forPlace(questions[0].In), args...)
	if err := db.pool.SendBatch(ctx, b).Close(); err != nil {
		return nil, err
	}
	answers := make(map[unreadQuestion]unreadAnswer, len(questions))
	for i, q := range questions {
		answers[q] = unreadAnswer{counts[i], behind[q.User]}
	}
	return answers, nil
}
