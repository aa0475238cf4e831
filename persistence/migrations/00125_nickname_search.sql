-- A search for members finds the nicknames in the index. A tenth of the members is on every page of the table.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS membership_nickname_search_idx; -- of an interrupted attempt
CREATE INDEX CONCURRENTLY membership_nickname_search_idx ON membership (community_id) INCLUDE (folded_nickname, user_id, id)
    WHERE nickname IS NOT NULL;
DROP INDEX CONCURRENTLY IF EXISTS membership_nickname_idx;
