-- No index of read_receipt has a column that changes when a user reads. Each step can be repeated.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS read_receipt_channel_idx; -- of an interrupted attempt
CREATE INDEX CONCURRENTLY read_receipt_channel_idx ON read_receipt (channel_id) WHERE channel_id IS NOT NULL;
DROP INDEX CONCURRENTLY IF EXISTS read_receipt_group_idx;
CREATE INDEX CONCURRENTLY read_receipt_group_idx ON read_receipt (direct_message_group_id) WHERE direct_message_group_id IS NOT NULL;

DROP INDEX CONCURRENTLY IF EXISTS read_receipt_channel_id_idx;
DROP INDEX CONCURRENTLY IF EXISTS read_receipt_direct_message_group_id_idx;
DROP INDEX CONCURRENTLY IF EXISTS read_receipt_last_read_message_id_idx;
