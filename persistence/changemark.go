package persistence

import "github.com/rookery-chat/rookery/protocol"

// ChangeMark lets the next activation of a conversation continue the numbering of changes. Each change of a message, such as
// an edit, gets a number, its rev. A client that reconnects asks for the changes after the last rev that it received.
// An activation stores a mark when it shuts down. An activation that crashes stores none, so the next activation restarts at rev 1.
//
// A crashed activation may also have published messages that it never stored. The next activation reuses their seqs, so a client
// with such a message must reload the conversation. Example: the activations with the epochs 2 and 4 crashed, and activation 5 found
// 11 stored messages. The mark says what the last crash lost, but not what earlier ones lost. If a client's last message is
//   - from activation 5 (FirstRevEpoch) or later, the client does not reload, because no activation has crashed since;
//   - from activation 3 (ConfirmedEpoch) or 4, it reloads only if the seq is above 11 (SeqAtStart);
//   - from activation 1 or 2, it always reloads, because the first crash may have lost that message.
type ChangeMark struct {
	Epoch          int64 // of the activation that stored the mark
	Rev            int64 // number of the last change
	FirstRevEpoch  int64 // the epoch that began with rev 1: the first one, or the one after the last crash
	SeqAtStart     int64 // seq of the newest stored message when the activation with FirstRevEpoch started
	ConfirmedEpoch int64 // messages of this epoch and later ones can have been lost only in the last crash
}

// ChangeMarkRow stores the mark of a conversation.
type ChangeMarkRow struct {
	In protocol.Place
	ChangeMark
}

// The columns since, began and sure are FirstRevEpoch, SeqAtStart and ConfirmedEpoch. The column kind is 'dm' for groups.
var (
	selectChangeMark = query(`SELECT epoch, rev, since, began, sure FROM change_mark WHERE kind = $1 AND id = $2`)

	upsertChangeMarks = newStatement(Statement{
		Name: "store change marks",
		SQL: `
	INSERT INTO change_mark (kind, id, epoch, rev, since, began, sure)
	SELECT CASE WHEN channel_id IS NOT NULL THEN 'channel' ELSE 'dm' END, coalesce(channel_id, group_id)::text,
		epoch, rev, since, began, sure
	FROM unnest($1::uuid[], $2::uuid[], $3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[], $7::bigint[])
		AS n (channel_id, group_id, epoch, rev, since, began, sure) ORDER BY 1, 2
	ON CONFLICT (kind, id) DO UPDATE SET epoch = excluded.epoch, since = excluded.since, rev = excluded.rev,
		sure = excluded.sure, began = excluded.began`,
	})
)

// Statement implements Row.
func (*ChangeMarkRow) Statement() *Statement { return upsertChangeMarks }

// Key implements Keyed.
func (r *ChangeMarkRow) Key() any { return r.In }
