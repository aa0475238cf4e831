package importdb

import (
	"context"
	"errors"
	"fmt"
	"maps"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// An import appends messages, because cursors, read receipts and the search index refer to seqs. A message keeps its time
// even if it follows newer ones: see persistence.PositionTime. It is misplaced if readers see that, because a newer message is above
// it in the same list: the history of its place, or the replies of its thread.

// Misplaced describes a misplaced message in reports.
const Misplaced = "it is older than messages that are already here: it keeps its time, but appears below them"

// maxCachedLists limits Import.latest.
const maxCachedLists = 100_000

var (
	selectLastPosition = map[protocol.Kind]string{
		protocol.KindChannel: lastPositionQuery("channel_id"), protocol.KindDM: lastPositionQuery("direct_message_group_id"),
	}

	// selectLatestTimes returns the latest time in each of the lists $1, which are channels, groups and threads.
	selectLatestTimes = query(`
		SELECT l.id, greatest(
			(SELECT max(sent_at) FROM message WHERE channel_id = l.id AND parent_message_id IS NULL AND deleted_at IS NULL),
			(SELECT max(sent_at) FROM message WHERE direct_message_group_id = l.id AND parent_message_id IS NULL AND deleted_at IS NULL),
			(SELECT max(sent_at) FROM message WHERE parent_message_id = l.id AND deleted_at IS NULL))
		FROM unnest($1::uuid[]) AS l (id)`)

	// restoreTimes gives the imported messages $1 their original times $2, if they have later ones. It returns the
	// messages that it has changed, and marks them as changed for the search index.
	restoreTimes = query(`
		WITH restored AS (
			UPDATE message m SET sent_at = original.sent_at, position_at = ` + persistence.PositionTime + `
			FROM unnest($1::uuid[], $2::timestamptz[]) AS original (id, sent_at)
			WHERE m.id = original.id AND m.sent_at > original.sent_at AND ` + persistence.IsImported("message", "m.id") + `
			RETURNING m.id, coalesce(m.channel_id, m.direct_message_group_id) AS place, m.seq
		), marked AS (
			INSERT INTO search_changed (context_id, seq) SELECT place, seq FROM restored
			ON CONFLICT (context_id, seq) DO UPDATE SET at = search_changed.at
		)
		SELECT id FROM restored`)

	// restoreLastReplies corrects the time of the last reply in the threads of the messages $1.
	restoreLastReplies = query(`
		UPDATE message p SET last_reply_at = (SELECT max(r.sent_at) FROM message r WHERE r.parent_message_id = p.id AND r.deleted_at IS NULL)
		WHERE p.id IN (SELECT parent_message_id FROM message WHERE id = ANY ($1))`)
)

func lastPositionQuery(placeColumn string) string {
	return query(`SELECT m.seq, ` + persistence.PositionTime + ` FROM message m WHERE m.` + placeColumn + ` = $1 ORDER BY m.seq DESC LIMIT 1`)
}

// setPositions appends messages to their places, and notes those that are misplaced.
func (i *Import) setPositions(ctx context.Context, tx pgx.Tx, messages []*Message) error {
	type position struct {
		seq int64
		at  protocol.Instant // see persistence.PositionTime
	}
	ends := map[protocol.Place]position{}
	var backdated []*Message
	for _, m := range messages {
		in := m.Place()
		end, known := ends[in]
		if !known {
			err := tx.QueryRow(ctx, selectLastPosition[in.Kind()], in.ID()).Scan(&end.seq, &end.at)
			if err != nil && !errors.Is(err, pgx.ErrNoRows) {
				return fmt.Errorf("read newest message of %s: %w", in, err)
			}
		}
		m.Seq, m.positionAt = end.seq+1, nil
		if m.SentAt < end.at {
			m.positionAt, backdated = &end.at, append(backdated, m)
		}
		ends[in] = position{m.Seq, max(end.at, m.SentAt)}
	}
	lists := make([]protocol.AnyID, len(backdated))
	for n, m := range backdated {
		lists[n] = m.List()
	}
	latest, err := i.LatestTimes(ctx, lists)
	for _, m := range backdated {
		if m.SentAt < latest[m.List()] {
			m.recordChange(Misplaced)
		}
	}
	return err
}

// List returns the ID of the list in which readers see a message: its thread, or else its channel or group.
func (m *Message) List() protocol.AnyID {
	if m.ParentMessageID != nil {
		return protocol.AnyID(*m.ParentMessageID)
	}
	return m.Place().ID()
}

// LatestTimes returns the time of the newest message in each of the lists, by Message.List. It reads each list only
// once, because that takes a scan of the list. The caller must not change the map.
func (i *Import) LatestTimes(ctx context.Context, lists []protocol.AnyID) (map[protocol.AnyID]protocol.Instant, error) {
	if i.latest == nil || len(i.latest) > maxCachedLists {
		i.latest = map[protocol.AnyID]protocol.Instant{}
	}
	var unknown []protocol.AnyID
	for id := range setOf(lists) {
		if _, isKnown := i.latest[id]; !isKnown {
			unknown = append(unknown, id)
		}
	}
	if len(unknown) == 0 {
		return i.latest, nil
	}
	found, err := persistence.CollectMap[protocol.AnyID, protocol.Instant](ctx, i.conn, selectLatestTimes, unknown)
	if err != nil {
		return nil, fmt.Errorf("look for the newest messages: %w", err)
	}
	maps.Copy(i.latest, found)
	return i.latest, nil
}

// restoreOriginalTimes corrects messages to which an import of an earlier release gave the times of their predecessors.
func restoreOriginalTimes(ctx context.Context, tx pgx.Tx, messages []*Message) error {
	if len(messages) == 0 {
		return nil
	}
	ids, times := make([]protocol.MessageID, len(messages)), make([]protocol.Instant, len(messages))
	for n, m := range messages {
		ids[n], times[n] = m.ID, m.SentAt
	}
	restored, err := persistence.Collect(ctx, tx, pgx.RowTo[protocol.MessageID], restoreTimes, ids, times)
	if err == nil && len(restored) > 0 {
		_, err = tx.Exec(ctx, restoreLastReplies, restored)
	}
	if err != nil {
		return fmt.Errorf("restore times of messages: %w", err)
	}
	isRestored := setOf(restored)
	for _, m := range messages {
		if isRestored[m.ID] {
			m.Outcome = Added
			m.recordChange("an earlier import changed its time: it has the original one again")
		}
	}
	return nil
}
