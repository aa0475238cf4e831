-- The rules of AutoMod.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- settings is a protocol.AutoModSettings. It may name roles and channels that were deleted since.
CREATE TABLE automod_rule (
    id           uuid           PRIMARY KEY,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    settings     jsonb          NOT NULL,
    created_at   timestamptz(3) NOT NULL DEFAULT now()
);
CREATE INDEX automod_rule_community_id_idx ON automod_rule (community_id);
