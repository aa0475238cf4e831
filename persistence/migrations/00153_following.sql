-- Threads that their authors have unfollowed, and the users who want all messages, in the order in which they're notified.

-- +goose NO TRANSACTION
-- +goose Up
-- +goose StatementBegin
DO $$ BEGIN
SET LOCAL lock_timeout = '500ms';
-- The first reply to these messages doesn't subscribe their authors.
CREATE TABLE IF NOT EXISTS unfollowed_thread (
    message_id uuid PRIMARY KEY REFERENCES message ON DELETE CASCADE
);
END $$;
-- +goose StatementEnd

DROP INDEX CONCURRENTLY IF EXISTS membership_all_users_idx;
CREATE INDEX CONCURRENTLY membership_all_users_idx ON membership (community_id, user_id) WHERE notification_level = 'all';
DROP INDEX CONCURRENTLY IF EXISTS membership_level_all_idx;
DROP INDEX CONCURRENTLY IF EXISTS channel_notification_override_all_users_idx;
CREATE INDEX CONCURRENTLY channel_notification_override_all_users_idx ON channel_notification_override (channel_id, user_id)
    WHERE level = 'all';
DROP INDEX CONCURRENTLY IF EXISTS channel_notification_override_all_idx;
