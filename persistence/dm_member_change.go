package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The message about a change of members can't be stored with the change, because its seq is known only afterward. So the change
// leaves a row in unposted_member_change, and the message's transaction deletes it.

// isWritten is an SQL condition: the message m of a group isn't about a change of members. Leaving is no answer to anyone.
const isWritten = `m.extra -> 'memberChange' IS NULL`

var (
	// insertMemberChange does nothing in a one-to-one conversation, or if no one is left to read the message.
	insertMemberChange = query(`
		INSERT INTO unposted_member_change (id, group_id, author_id, added)
		SELECT $1, g.id, $3, coalesce($4::uuid[], '{}') FROM direct_message_group g
		WHERE g.id = $2 AND g.is_group AND EXISTS (SELECT FROM direct_message_group_member WHERE group_id = $2)`)

	selectMemberChanges = query(`
		SELECT c.id, (SELECT id FROM app_user WHERE id = c.author_id),
			(SELECT coalesce(json_agg(json_build_object('id', u.id, 'username', u.username) ORDER BY added.n), '[]')
				FROM unnest(c.added) WITH ORDINALITY AS added (id, n) LEFT JOIN LATERAL (
					SELECT id, username FROM app_user WHERE id = added.id OFFSET 0) AS u ON true)
		FROM unposted_member_change c WHERE c.group_id = $1 ORDER BY c.id`)

	deleteMemberChanges = newStatement(Statement{
		Name: "delete posted changes of members",
		SQL:  `DELETE FROM unposted_member_change WHERE id = ANY ($1::uuid[])`,
	})
)

// MemberChange is a change of a group's members that needs a message.
type MemberChange struct {
	Message protocol.MessageID
	Author  *protocol.UserID   // nil: the account was deleted
	Added   []AddedGroupMember // empty: the author has left
}

// AddedGroupMember is a user in a MemberChange. Its ID is nil if the account was deleted.
type AddedGroupMember struct {
	ID       *protocol.UserID `json:"id"`
	Username string           `json:"username"`
}

// PostedChangeRow must be written together with the message of a MemberChange.
type PostedChangeRow struct{ Message protocol.MessageID }

// Statement implements Row.
func (*PostedChangeRow) Statement() *Statement { return deleteMemberChanges }

// recordMemberChange stores that the author has added users, or else has left. It returns the change, unless it needs no message.
func recordMemberChange(
	ctx context.Context, tx pgx.Tx, group protocol.GroupID, author protocol.UserID, added []protocol.UserID,
) ([]MemberChange, error) {
	message := protocol.NewID[protocol.MessageID]()
	var unposted []MemberChange
	b := &pgx.Batch{}
	b.Queue(insertMemberChange, message, group, author, added)
	queueList(b, &unposted, scanStruct[MemberChange], selectMemberChanges, group)
	err := tx.SendBatch(ctx, b).Close()
	// The actor has queued the messages of the others already.
	return slices.DeleteFunc(unposted, func(c MemberChange) bool { return c.Message != message }), err
}
