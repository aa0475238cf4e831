-- The messages that show an avatar of a webhook, so that the others can be deleted.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS message_avatar_idx;
CREATE INDEX CONCURRENTLY message_avatar_idx ON message (((extra ->> 'avatarId')::uuid)) WHERE extra ->> 'avatarId' IS NOT NULL;
