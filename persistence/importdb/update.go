package importdb

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Content is the part of a stored message that a later import can change.
type Content struct {
	Spans     []protocol.Span
	Extra     *protocol.MessageExtra
	EditedAt  *protocol.Instant
	ReplyToID *protocol.MessageID
}

// Merge returns the new content of a message that an earlier import has stored. exported is the export's version, and
// isNewerEdit means that it was edited at the origin and not here. Merge must not change its arguments.
type Merge func(stored Content, exported *Message, isNewerEdit bool) (merged Content, isChanged bool)

var (
	// selectContents returns those of the messages $1 that an import has stored in the places $2.
	selectContents = query(`
		SELECT m.id, m.spans, m.extra, m.edited_at, m.reply_to_id FROM unnest($1::uuid[], $2::uuid[]) AS u (id, place) JOIN message m ON m.id = u.id
		WHERE m.deleted_at IS NULL AND coalesce(m.channel_id, m.direct_message_group_id) = u.place AND ` + persistence.IsImported("message", "m.id"))

	updateExtras = query(`
		UPDATE message m SET extra = u.extra, reply_to_id = u.reply_to_id
		FROM unnest($1::uuid[], $2::json[], $3::uuid[]) AS u (id, extra, reply_to_id) WHERE m.id = u.id`)
)

// update is a change of a stored message.
type update struct {
	Content
	message *Message
	isEdit  bool
}

// updateStored merges messages with those that earlier imports have stored. It takes the leases of the places in which
// something changes, so that no actor keeps an old version in memory. The map leases gets the new leases.
func (i *Import) updateStored(ctx context.Context, tx pgx.Tx, stored []*Message, merge Merge,
	leases map[protocol.Place]persistence.Lease) error {
	candidates := slices.DeleteFunc(slices.Clone(stored), func(m *Message) bool {
		_, refusal := m.RequiredPlace()
		return refusal != "" || m.DeletedAt != nil || (m.EditedAt == nil && !m.MayComplete)
	})
	updates, err := i.findUpdates(ctx, tx, candidates, merge)
	if err != nil || len(updates) == 0 {
		return err
	}
	if i.KeepsMessages {
		for _, u := range updates {
			u.message.refuse("it differs from an earlier import's version: to replace that, log in again and repeat the import")
		}
		return nil
	}
	changed := make([]*Message, len(updates))
	for n, u := range updates {
		changed[n] = u.message
	}
	if err := i.takeLeases(ctx, tx, changed, leases); err != nil {
		return err
	}
	updates, err = i.findUpdates(ctx, tx, changed, merge) // again, because users could change them until the leases were taken
	if err != nil || len(updates) == 0 {
		return err
	}
	return i.storeUpdates(ctx, tx, updates)
}

func (i *Import) findUpdates(ctx context.Context, tx pgx.Tx, messages []*Message, merge Merge) (updates []update, err error) {
	if len(messages) == 0 {
		return nil, nil
	}
	isOutdated, err := i.findOutdated(ctx, tx, messages)
	if err != nil {
		return nil, err
	}
	var ids []protocol.MessageID
	var places []protocol.AnyID
	byID := map[protocol.MessageID]*Message{}
	for _, m := range messages {
		if m.MayComplete || isOutdated[m.ID] {
			ids, places, byID[m.ID] = append(ids, m.ID), append(places, m.Place().ID()), m
		}
	}
	type row struct {
		ID protocol.MessageID
		Content
	}
	rows, err := persistence.Collect(ctx, tx, pgx.RowToStructByPos[row], selectContents, ids, places)
	if err != nil {
		return nil, fmt.Errorf("read imported messages: %w", err)
	}
	for _, r := range rows {
		if merged, isChanged := merge(r.Content, byID[r.ID], isOutdated[r.ID]); isChanged {
			updates = append(updates, update{merged, byID[r.ID], isOutdated[r.ID]})
		}
	}
	return updates, nil
}

func (i *Import) storeUpdates(ctx context.Context, tx pgx.Tx, updates []update) error {
	var (
		rows        []persistence.Row
		ids, edited []protocol.MessageID
		extras      [][]byte
		originals   []*protocol.MessageID
	)
	for _, u := range updates {
		m := u.message
		rows = append(rows, &persistence.EditRow{
			ID: m.ID, EditedAt: protocol.ValueOr(u.EditedAt, 0 /* null */), SearchText: protocol.SearchText(u.Spans), Spans: u.Spans,
		})
		extra := (&persistence.MessageRow{Message: &protocol.Message{Extra: u.Extra}}).ExtraJSON()
		ids, extras, originals = append(ids, m.ID), append(extras, extra), append(originals, u.ReplyToID)
		m.Outcome = Added
		if u.isEdit {
			edited = append(edited, m.ID)
			m.recordChange("it was edited on the other server since the last import: its text is replaced")
		} else {
			m.recordChange("an earlier import left out a part of it, such as its reply, emoji or thread name: added")
		}
	}
	b := &pgx.Batch{}
	edit := rows[0].Statement()
	b.Queue(edit.SQL, edit.Args(rows)...)
	b.Queue(updateExtras, ids, extras, originals)
	b.Queue(recordTexts, i.run, edited)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return fmt.Errorf("update imported messages: %w", err)
	}
	return nil
}
