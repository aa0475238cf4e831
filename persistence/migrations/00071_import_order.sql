-- An import can append messages that are older than their predecessors. Such a message keeps its sent_at, and position_at
-- has the latest time of the messages before it. So coalesce(position_at, sent_at) never goes back with seq.
--
-- import_task.preview is what the check of an export has predicted.
--
-- Each step can be repeated, should the node die meanwhile.

-- +goose NO TRANSACTION
-- +goose Up
-- +goose StatementBegin
DO $$
BEGIN
    SET LOCAL lock_timeout = '500ms';
    ALTER TABLE import_task ADD COLUMN IF NOT EXISTS preview json;
    ALTER TABLE message ADD COLUMN IF NOT EXISTS position_at timestamptz(3);
END $$;
-- +goose StatementEnd

DROP INDEX CONCURRENTLY IF EXISTS message_backdated_idx;
CREATE INDEX CONCURRENTLY message_backdated_idx ON message (coalesce(channel_id, direct_message_group_id), sent_at)
    WHERE position_at IS NOT NULL;
