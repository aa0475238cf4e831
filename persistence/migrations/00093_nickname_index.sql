-- A search for members reads only those who have a nickname.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS membership_nickname_idx; -- of an interrupted attempt
CREATE INDEX CONCURRENTLY membership_nickname_idx ON membership (community_id) WHERE nickname IS NOT NULL;
