package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// CallMessage is what a voice room remembers about the message that announces its call in a group. It is stored as JSON.
type CallMessage struct {
	ID       protocol.MessageID `json:"id"`       // zero: there was no call yet
	IsPosted bool               `json:"isPosted"` // the group has stored the message
	// Users are in the call. After its end, they are those who were last in it and did not hang up.
	Users      []protocol.UserID `json:"users"`
	SeenAt     protocol.Instant  `json:"seenAt,omitempty"`     // when someone was last connected
	EmptySince protocol.Instant  `json:"emptySince,omitempty"` // when the end was announced; 0: not yet
}

var (
	selectCallMessage = query(`SELECT call_message FROM voice_room WHERE id = $1 AND call_message IS NOT NULL`)
	updateCallMessage = query(`UPDATE voice_room SET call_message = $2 WHERE id = $1`)

	selectReadersUpToCall = query(`
		SELECT u.id FROM unnest($3::uuid[], $4::bigint[]) AS u (id, unstored_seq)
		LEFT JOIN read_receipt r ON r.user_id = u.id AND r.direct_message_group_id = $1
		CROSS JOIN LATERAL (SELECT greatest(r.last_read_seq, u.unstored_seq),
			coalesce((SELECT seq FROM message WHERE id = $2), $5)) AS s (read_seq, call_seq)
		WHERE s.read_seq < s.call_seq AND (` + hasUnreadMark + `) IS NOT TRUE AND NOT EXISTS (
			SELECT FROM message m WHERE m.direct_message_group_id = $1 AND m.seq > s.read_seq AND m.seq < s.call_seq
				AND m.deleted_at IS NULL AND m.parent_message_id IS NULL AND m.author_id IS DISTINCT FROM u.id
				AND m.extra -> 'call' IS NULL)`)
)

// StoreCallMessage stores m until EndVoiceRoom.
func (db *DB) StoreCallMessage(ctx context.Context, room protocol.AnyID, m CallMessage) error {
	return db.exec(ctx, "remember the message of a call", updateCallMessage, room, m)
}

// ReadersUpToCall returns the users of a call who have not read its message, but everything before it except other calls.
// unstoredSeqs has each user's read position that is not stored yet, or 0. nextSeq counts if the message does not exist yet.
func (db *DB) ReadersUpToCall(
	ctx context.Context, group protocol.GroupID, call *protocol.AnnounceCall, unstoredSeqs []int64, nextSeq int64,
) ([]protocol.UserID, error) {
	return listRows(ctx, db, "find who has read up to a call", pgx.RowTo[protocol.UserID], selectReadersUpToCall,
		group, call.Message, call.Users, unstoredSeqs, nextSeq)
}
