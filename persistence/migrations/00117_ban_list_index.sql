-- Lets a page of bans be read without sorting all bans of the community.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS community_ban_list_idx; -- an interrupted attempt leaves an invalid index
CREATE INDEX CONCURRENTLY community_ban_list_idx ON community_ban (community_id, created_at, id) WHERE active;
