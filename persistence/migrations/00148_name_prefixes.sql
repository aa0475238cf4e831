-- Completing a mention finds members by the beginning of a name, and the list of timeouts reads only one page.
-- Folding can make a name too long for an index, so only its beginning is indexed.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS app_user_username_prefix_idx; -- of an interrupted attempt
CREATE INDEX CONCURRENTLY app_user_username_prefix_idx ON app_user (left(folded_name, 32) COLLATE "C");
DROP INDEX CONCURRENTLY IF EXISTS app_user_display_prefix_idx;
CREATE INDEX CONCURRENTLY app_user_display_prefix_idx ON app_user (left(split_part(folded_name, chr(10), 2), 32) COLLATE "C");

DROP INDEX CONCURRENTLY IF EXISTS membership_nickname_prefix_idx;
CREATE INDEX CONCURRENTLY membership_nickname_prefix_idx ON membership (community_id, folded_nickname COLLATE "C") INCLUDE (user_id, id)
    WHERE nickname IS NOT NULL;
DROP INDEX CONCURRENTLY IF EXISTS membership_nickname_search_idx;

DROP INDEX CONCURRENTLY IF EXISTS community_timeout_list_idx;
CREATE INDEX CONCURRENTLY community_timeout_list_idx ON community_timeout (community_id, created_at, id);
