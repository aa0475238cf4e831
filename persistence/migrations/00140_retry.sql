-- Lets clients repeat a refresh or a send whose answer was lost, even weeks later.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- SHA-256 of the previous token and the retry key of the request that exchanged it for this token.
ALTER TABLE refresh_token ADD COLUMN request_hash bytea;

-- Keeps a late retry from bringing a deleted message back.
CREATE TABLE deleted_nonce (
    hash       bytea PRIMARY KEY, -- SHA-256 of the conversation, the author and the nonce
    deleted_at timestamptz(3) NOT NULL
);
