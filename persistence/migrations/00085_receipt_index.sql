-- No index of read_receipt has a column that changes when a user reads. Each step can be repeated.

-- +goose NO TRANSACTION
-- +goose Up
-- A new message must not get a seq that a receipt counts as read. Deletions keep the highest seq in an empty message, so
-- that loading a conversation need not ask its receipts. Release 2671042 did not always do that.
INSERT INTO message (id, channel_id, direct_message_group_id, seq, sent_at, deleted_at)
SELECT gen_random_uuid(), channel_id, group_id, read_seq, now(), now() FROM (
    SELECT c.id AS channel_id, NULL::uuid AS group_id, (SELECT max(last_read_seq) FROM read_receipt WHERE channel_id = c.id) AS read_seq,
        (SELECT max(seq) FROM message WHERE channel_id = c.id) AS stored_seq
    FROM channel c WHERE c.deleted_at IS NULL
    UNION ALL
    SELECT NULL, g.id, (SELECT max(last_read_seq) FROM read_receipt WHERE direct_message_group_id = g.id),
        (SELECT max(seq) FROM message WHERE direct_message_group_id = g.id)
    FROM direct_message_group g WHERE g.deleted_at IS NULL
) AS place WHERE read_seq > coalesce(stored_seq, 0)
ON CONFLICT DO NOTHING;

DROP INDEX CONCURRENTLY IF EXISTS read_receipt_channel_idx; -- of an interrupted attempt
CREATE INDEX CONCURRENTLY read_receipt_channel_idx ON read_receipt (channel_id) WHERE channel_id IS NOT NULL;
DROP INDEX CONCURRENTLY IF EXISTS read_receipt_group_idx;
CREATE INDEX CONCURRENTLY read_receipt_group_idx ON read_receipt (direct_message_group_id) WHERE direct_message_group_id IS NOT NULL;

DROP INDEX CONCURRENTLY IF EXISTS read_receipt_channel_id_idx;
DROP INDEX CONCURRENTLY IF EXISTS read_receipt_direct_message_group_id_idx;
DROP INDEX CONCURRENTLY IF EXISTS read_receipt_last_read_message_id_idx;
