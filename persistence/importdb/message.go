package importdb

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

const importOwner = "import" // the name of the import in actor_lease, for people who read the table

// Message is a message that an import copies. The caller need not set Seq and ReplyCount.
type Message struct {
	protocol.Message
	RowResult // InsertMessages sets it

	// MayComplete means that the message has something that an earlier import may have left out. Otherwise a stored
	// message is merged only after an edit at the origin.
	MayComplete bool
	IsStandIn   bool // it stands in for the first message of a thread, which the export lacks

	positionAt *protocol.Instant // nil unless the message is backdated
}

var (
	// selectImportState returns the number of an Outcome for each message ID in $2:
	//   - 2, Counted, if this run ($1) has stored the message
	//   - 3, Known, if another run has stored it or it exists for another reason; otherwise 0, Pending
	selectImportState = query(`
		SELECT CASE WHEN r.run_id = $1 THEN 2 WHEN r.run_id IS NOT NULL OR EXISTS (SELECT FROM message m WHERE m.id = u.id) THEN 3 ELSE 0 END
		FROM unnest($2::uuid[]) WITH ORDINALITY AS u (id, n) LEFT JOIN import_row r ON r.kind = 'message' AND r.id = u.id ORDER BY u.n`)

	// countImportedReplies adds the new messages $1 to the reply counts of their threads, except deleted messages.
	countImportedReplies = query(`
		UPDATE message p SET reply_count = p.reply_count + c.replies, last_reply_at = greatest(p.last_reply_at, c.at)
		FROM (SELECT parent_message_id, count(*)::int AS replies, max(sent_at) AS at FROM message
			WHERE id = ANY ($1) AND parent_message_id IS NOT NULL AND deleted_at IS NULL GROUP BY 1) AS c
		WHERE p.id = c.parent_message_id`)
)

// InsertMessages appends messages to their places, so they must come in chronological order. If an earlier import has stored
// a message, merge decides what it gets of the export's version. References to missing users and alias groups are cleared.
// A reply in a thread that does not exist in the same place becomes an ordinary message.
//
// InsertMessages takes the leases of the places on another connection, and then locks them in tx. So call it only once in a
// transaction: a second call would wait for that lock. persistence.ErrFenced means that an actor took a lease back: retry in a new tx.
func (i *Import) InsertMessages(ctx context.Context, tx pgx.Tx, messages []*Message, merge Merge) error {
	var offers []Offer
	for _, m := range messages {
		m.Outcome, m.Reason = Pending, "" // an earlier call may have set them
		if m.ChannelID != nil {
			offers = append(offers, Offer{protocol.AnyID(m.ID), protocol.AnyID(*m.ChannelID)})
		}
	}
	if err := i.Forget(ctx, "message", offers...); err != nil {
		return err
	}
	leases := map[protocol.Place]persistence.Lease{} // the leases taken so far
	// If Postgres refuses a value, storeOrRefuse splits the list into parts, to leave out only the bad message.
	return storeOrRefuse(ctx, tx, messages, func(ctx context.Context, tx pgx.Tx, part []*Message) error {
		return i.insertMessages(ctx, tx, part, merge, leases)
	})
}

// insertMessages stores the new messages that can be stored, and sets the outcomes of all messages.
func (i *Import) insertMessages(ctx context.Context, tx pgx.Tx, messages []*Message, merge Merge,
	leases map[protocol.Place]persistence.Lease) error {
	if err := removeDeletedNames(ctx, tx, messages); err != nil {
		return fmt.Errorf("look for deleted users: %w", err)
	}
	if err := hideChannelNames(ctx, tx, messages); err != nil {
		return fmt.Errorf("look for hidden channels: %w", err)
	}
	ids := make([]protocol.MessageID, len(messages))
	for n, m := range messages {
		ids[n] = m.ID
	}
	states, err := persistence.Collect(ctx, tx, pgx.RowTo[int], selectImportState, i.run, ids)
	if err != nil {
		return fmt.Errorf("look for messages: %w", err)
	}
	var fresh []*Message
	for n, m := range messages {
		m.Outcome = Outcome(states[n])
		if m.Outcome == Pending {
			fresh = append(fresh, m)
		}
	}
	stored := slices.DeleteFunc(slices.Clone(messages), func(m *Message) bool { return m.Outcome != Known })
	if err := i.updateStored(ctx, tx, stored, merge, leases); err != nil {
		return err
	}
	if !i.KeepsMessages { // retention deletes a message whose time is early enough
		if err := restoreOriginalTimes(ctx, tx, stored); err != nil {
			return err
		}
	}
	references, err := readReferences(ctx, tx, fresh)
	if err != nil {
		return err
	}
	for _, m := range fresh {
		references.check(m) // sets m.Outcome to Added or Refused
	}
	added := slices.DeleteFunc(fresh, func(m *Message) bool { return m.Outcome != Added })
	if len(added) == 0 {
		return nil
	}
	if err := i.takeLeases(ctx, tx, added, leases); err != nil {
		return err
	}
	if err := i.setPositions(ctx, tx, added); err != nil {
		return err
	}
	return i.copyMessages(ctx, tx, added)
}

// takeLeases takes the leases of the messages' places, unless they are in leases already, and locks them until tx ends.
// So a running actor cannot store messages with the same seqs: its next write fails, and a new activation loads the
// imported messages. takeLeases returns persistence.ErrFenced if an actor has taken a lease back before it was locked.
func (i *Import) takeLeases(ctx context.Context, tx pgx.Tx, messages []*Message, leases map[protocol.Place]persistence.Lease) error {
	for _, m := range messages {
		in := m.Place()
		if _, taken := leases[in]; taken {
			continue
		}
		o := persistence.Lease{Kind: string(in.Kind()), ID: in.ID().String()}
		var err error
		if o.Epoch, err = i.db.TakeLease(ctx, o.Kind, o.ID, importOwner); err != nil {
			return err
		}
		leases[in] = o
	}
	b := &pgx.Batch{}
	persistence.CheckLeases(b, slices.Collect(maps.Values(leases)))
	err := tx.SendBatch(ctx, b).Close()
	if len(persistence.LostLeases(err)) > 0 {
		return persistence.ErrFenced
	}
	if err != nil {
		return fmt.Errorf("check leases: %w", err)
	}
	return nil
}

// Place returns the channel or group of a message that has exactly one of them.
func (m *Message) Place() protocol.Place {
	if m.ChannelID != nil {
		return protocol.Place{Channel: *m.ChannelID}
	}
	return protocol.Place{Group: *m.DirectMessageGroupID}
}

// copyMessages stores messages and their mentions, lists them in import_row, and updates the reply counts of threads.
func (i *Import) copyMessages(ctx context.Context, tx pgx.Tx, messages []*Message) error {
	rows, ids := make([]persistence.Row, len(messages)), make([]protocol.MessageID, len(messages))
	var editedInRun []*Message // edited at the origin after this run began
	for n, m := range messages {
		rows[n], ids[n] = &persistence.MessageRow{Message: &m.Message}, m.ID
		if m.EditedAt != nil && *m.EditedAt > i.Started {
			editedInRun = append(editedInRun, m)
		}
	}
	copies := []struct {
		table   string
		columns []string
		rows    pgx.CopyFromSource
	}{
		{"message", []string{
			"id", "channel_id", "direct_message_group_id", "seq", "author_id", "sent_at", "edited_at", "deleted_at", "pending_attachments",
			"search_text", "pinned", "pinned_at", "pinned_by", "deleted_by", "deleted_by_reason", "parent_message_id", "spans", "extra",
			"position_at", "reply_to_id",
		}, pgx.CopyFromSlice(len(messages), func(n int) ([]any, error) {
			m, extra := messages[n], rows[n].(*persistence.MessageRow).ExtraJSON()
			return []any{
				m.ID, m.ChannelID, m.DirectMessageGroupID, m.Seq, m.AuthorID, m.SentAt, m.EditedAt, m.DeletedAt, 0, // 0: no pending attachments
				m.SearchText, m.Pinned, m.PinnedAt, m.PinnedBy, m.DeletedBy, m.DeletedByReason, m.ParentMessageID,
				protocol.AppendSpans(nil, m.Spans), extra, m.positionAt, m.ReplyToID,
			}, nil
		})},
		// No foreign_id (the ID at the origin): those of Mattermost contain usernames, which must not outlive an account.
		{"import_row", []string{"kind", "id", "run_id"}, pgx.CopyFromSlice(len(messages), func(n int) ([]any, error) {
			return []any{"message", messages[n].ID, i.run}, nil
		})},
		// In these rows, foreign_id is no ID but the time of an edit. It shows later imports that the origin made the edit.
		{"import_row", []string{"kind", "id", "run_id", "foreign_id"}, pgx.CopyFromSlice(len(editedInRun), func(n int) ([]any, error) {
			return []any{importedText, editedInRun[n].ID, i.run, editedInRun[n].EditedAt.String()}, nil
		})},
	}
	for _, c := range copies {
		if _, err := tx.CopyFrom(ctx, pgx.Identifier{c.table}, c.columns, c.rows); err != nil {
			return fmt.Errorf("store rows of table %s: %w", c.table, err)
		}
	}
	b := &pgx.Batch{}
	persistence.QueueMentions(b, rows)
	b.Queue(countImportedReplies, ids)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return fmt.Errorf("store mentions and count replies: %w", err)
	}
	return nil
}
