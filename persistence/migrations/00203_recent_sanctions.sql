-- Finds the timeouts and warnings of the last hour in all communities.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS audit_entry_sanction_idx;
CREATE INDEX CONCURRENTLY audit_entry_sanction_idx ON audit_entry (created_at) WHERE kind IN ('moderation.timeout', 'moderation.warn');
