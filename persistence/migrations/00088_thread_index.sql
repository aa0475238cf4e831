-- The threads of a channel by their latest reply. Each step can be repeated.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS message_thread_idx; -- of an interrupted attempt
CREATE INDEX CONCURRENTLY message_thread_idx ON message (channel_id, last_reply_at, id)
    WHERE channel_id IS NOT NULL AND reply_count > 0;
