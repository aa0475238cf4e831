-- Bots: accounts without a password that belong to a person.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE app_user ADD COLUMN bot boolean NOT NULL DEFAULT false;
ALTER TABLE app_user ADD CONSTRAINT app_user_bot_check CHECK (
    NOT bot OR password_hash = '' AND role = 'USER' AND NOT placeholder) NOT VALID;

-- owner_id is null if the owner's deletion has finished before the bot's.
CREATE TABLE bot (
    user_id       uuid    PRIMARY KEY REFERENCES app_user ON DELETE CASCADE,
    owner_id      uuid    REFERENCES app_user ON DELETE SET NULL,
    is_public     boolean NOT NULL DEFAULT true,
    token_hash    bytea   CHECK (octet_length(token_hash) = 32), -- SHA-256
    token_used_at timestamptz(3)
);
CREATE INDEX bot_owner_id_idx ON bot (owner_id);

-- The role that a bot gets when it is added to a community, and that is deleted when it leaves.
ALTER TABLE role ADD COLUMN bot_id uuid REFERENCES app_user ON DELETE CASCADE;
CREATE UNIQUE INDEX role_bot_id_community_id_key ON role (bot_id, community_id) WHERE bot_id IS NOT NULL;
