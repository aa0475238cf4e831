-- Finds the empty DMs of a day, even those that their opener has closed.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS direct_message_group_uncounted_idx;
CREATE INDEX CONCURRENTLY direct_message_group_uncounted_idx ON direct_message_group (created_at) WHERE is_uncounted;
