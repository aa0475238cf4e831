-- Lets the audit log find the entries that only the moderation log has.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS moderation_log_unaudited_idx; -- an interrupted attempt leaves an invalid index
CREATE INDEX CONCURRENTLY moderation_log_unaudited_idx ON moderation_log (community_id, created_at, id) WHERE NOT audited;
