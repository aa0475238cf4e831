package importdb

import (
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// An import appends messages, because cursors, read receipts and the search index refer to seqs. A message keeps its time
// even if it follows newer ones: see persistence.PositionTime. It is misplaced if readers see that, because a newer message is above
// it in the same list: the history of its place, or the replies of its thread.
//
// So that this is rare, an imported channel has two ends to append to: the messages sent here begin after ReservedSeqs, and
// history goes before that.

// ReservedSeqs is less than discord.SeqPeriod, so that a bot's message ID usually takes one lookup.
const ReservedSeqs = 4_000_000

// Misplaced describes a misplaced message in reports.
const Misplaced = "it is older than messages that are already here: it keeps its time, but appears below them"

// maxCachedLists limits an Order.
const maxCachedLists = 100_000

var (
	selectLastPosition = map[protocol.Kind]string{
		protocol.KindChannel: lastPositionQuery("channel_id"), protocol.KindDM: lastPositionQuery("direct_message_group_id"),
	}

	reserveSeqs = query(`
		UPDATE channel SET reserved_seqs = $2
		WHERE id = $1 AND reserved_seqs = 0 AND NOT EXISTS (SELECT FROM message WHERE channel_id = $1)`)

	// selectListTimes returns a listTimes for each of the channels, groups and threads $1. $2 is ReservedSeqs.
	selectListTimes = query(`
		SELECT l.id, latest.*, c.id IS NOT NULL, (
			SELECT coalesce(min(m.sent_at) FILTER (WHERE ` + persistence.RowExists(`
					FROM import_row r WHERE r.kind = 'message' AND r.id = m.id`) + `),
				max(m.sent_at) FILTER (WHERE m.deleted_at IS NULL))
			FROM message m WHERE m.channel_id = c.id AND m.seq >= $2)
		FROM unnest($1::uuid[]) AS l (id) LEFT JOIN channel c ON c.id = l.id AND c.reserved_seqs = $2, LATERAL (
			SELECT max(sent_at), max(sent_at) FILTER (WHERE seq < $2) FROM (
				SELECT * FROM message WHERE channel_id = l.id AND parent_message_id IS NULL
				UNION ALL SELECT * FROM message WHERE direct_message_group_id = l.id AND parent_message_id IS NULL
				UNION ALL SELECT * FROM message WHERE parent_message_id = l.id
			) AS listed WHERE deleted_at IS NULL
		) AS latest`)

	// markBackdated keeps persistence.PositionTime true for the messages of the channel $1 from the seq $2 on, when one of the
	// time $3 goes before them.
	markBackdated = query(`
		UPDATE message m SET position_at = $3 WHERE m.channel_id = $1 AND m.seq >= $2 AND ` + persistence.PositionTime + ` < $3
			AND (SELECT ` + persistence.PositionTime + ` FROM message m
				WHERE m.channel_id = $1 AND m.seq >= $2 ORDER BY m.seq LIMIT 1) < $3`)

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
	return query(`SELECT m.seq, ` + persistence.PositionTime + `,
			CASE WHEN m.deleted_at IS NULL THEN coalesce(m.parent_message_id, $1) END, m.sent_at
		FROM message m WHERE m.` + placeColumn + ` = $1 AND m.seq < $2 ORDER BY m.seq DESC LIMIT 1`)
}

// Reservation reserves the lowest seqs of a channel for its history.
type Reservation struct{ Channel protocol.AnyID }

// Store does nothing if the channel has a message.
func (r Reservation) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, reserveSeqs, r.Channel, ReservedSeqs)
	return persistence.TranslateError(err, "reserve seqs")
}

// setPositions gives messages their seqs, and notes those that are misplaced.
func (i *Import) setPositions(ctx context.Context, tx pgx.Tx, messages []*Message) error {
	byPlace := map[protocol.Place][]*Message{}
	var lists []protocol.AnyID
	for _, m := range messages {
		byPlace[m.Place()], lists = append(byPlace[m.Place()], m), append(lists, m.Place().ID(), m.List())
	}
	order, err := i.OrderOf(ctx, lists)
	if err != nil {
		return err
	}
	for in, list := range byPlace {
		if err := order.appendTo(ctx, tx, in, list); err != nil {
			return fmt.Errorf("find positions in %s: %w", in, err)
		}
	}
	return nil
}

type position struct {
	seq int64
	at  protocol.Instant // see persistence.PositionTime
}

// lastPosition also updates the Order with that message, which may have been sent during the import.
func (o Order) lastPosition(ctx context.Context, tx pgx.Tx, in protocol.Place, before int64) (last position, err error) {
	var list protocol.AnyID
	var sentAt protocol.Instant
	err = tx.QueryRow(ctx, selectLastPosition[in.Kind()], in.ID(), before).Scan(&last.seq, &last.at, &list, &sentAt)
	if errors.Is(err, pgx.ErrNoRows) {
		return last, nil
	}
	if times, isKnown := o[list]; isKnown {
		times.Latest = max(times.Latest, sentAt)
		o[list] = times
	}
	return last, err
}

// append puts a message after the position, which then is the message's. latest is the newest time above it in its list.
func (p *position) append(m *Message, latest protocol.Instant) {
	p.seq, p.at = p.seq+1, max(p.at, m.SentAt)
	if m.Seq, m.positionAt = p.seq, nil; m.SentAt < p.at {
		m.positionAt = new(p.at)
	}
	if m.SentAt < latest {
		m.recordChange(Misplaced)
	}
}

func (o Order) appendTo(ctx context.Context, tx pgx.Tx, in protocol.Place, messages []*Message) error {
	history, errHistory := o.lastPosition(ctx, tx, in, ReservedSeqs)
	end, err := o.lastPosition(ctx, tx, in, math.MaxInt64)
	if err := errors.Join(errHistory, err); err != nil {
		return err
	}
	first := history.seq + 1
	for ; len(messages) > 0 && o.isHistory(messages[0]) && history.seq+1 < ReservedSeqs; messages = messages[1:] {
		history.append(messages[0], o[messages[0].List()].LatestOfHistory)
	}
	end = position{max(end.seq, history.seq), max(end.at, history.at)}
	for _, m := range messages {
		end.append(m, o[m.List()].Latest)
	}
	if history.seq < first {
		return nil
	}
	b := &pgx.Batch{}
	b.Queue(markBackdated, in.ID(), ReservedSeqs, history.at)
	persistence.QueueReindex(b, in, first)
	return tx.SendBatch(ctx, b).Close()
}

// List returns the ID of the list in which readers see a message: its thread, or else its channel or group.
func (m *Message) List() protocol.AnyID {
	if m.ParentMessageID != nil {
		return protocol.AnyID(*m.ParentMessageID)
	}
	return m.Place().ID()
}

// Order says where messages go, by the IDs of their places and lists.
type Order map[protocol.AnyID]listTimes

type listTimes struct {
	ID                      protocol.AnyID
	Latest, LatestOfHistory protocol.Instant // of all messages, and of those with reserved seqs
	HasReservedSeqs         bool
	// HistoryEnds is the time of the newest message sent here, or zero. Once imported messages follow that one, it's the time
	// of the first of them, so that they keep their order.
	HistoryEnds protocol.Instant
}

func (o Order) isHistory(m *Message) bool {
	place := o[m.Place().ID()]
	return place.HasReservedSeqs && (place.HistoryEnds == 0 || m.SentAt < place.HistoryEnds)
}

// Misplaces reports whether a message would be below a newer one in a list.
func (o Order) Misplaces(m *Message, list protocol.AnyID) bool {
	if o.isHistory(m) {
		return m.SentAt < o[list].LatestOfHistory
	}
	return m.SentAt < o[list].Latest
}

// OrderOf returns an Order that has the lists. It reads each only once, because that takes a scan of the list. The caller
// must not change the map.
func (i *Import) OrderOf(ctx context.Context, lists []protocol.AnyID) (Order, error) {
	if i.order == nil || len(i.order) > maxCachedLists {
		i.order = Order{}
	}
	var unknown []protocol.AnyID
	for id := range setOf(lists) {
		if _, isKnown := i.order[id]; !isKnown {
			unknown = append(unknown, id)
		}
	}
	if len(unknown) == 0 {
		return i.order, nil
	}
	found, err := persistence.Collect(ctx, i.conn, pgx.RowToStructByPos[listTimes], selectListTimes, unknown, ReservedSeqs)
	if err != nil {
		return nil, fmt.Errorf("look for the newest messages: %w", err)
	}
	for _, times := range found {
		i.order[times.ID] = times
	}
	return i.order, nil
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
