-- Finds the message of a retry that comes after its conversation has forgotten the nonce.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS message_nonce_idx;
CREATE INDEX CONCURRENTLY message_nonce_idx ON message (author_id, nonce COLLATE "C") WHERE nonce IS NOT NULL;
