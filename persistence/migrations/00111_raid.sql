-- Raid protection: its settings and state, and who has joined recently.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- A community without a row has protocol.DefaultRaidSettings.
CREATE TABLE raid_protection (
    community_id         uuid    PRIMARY KEY REFERENCES community ON DELETE CASCADE,
    join_threshold       integer NOT NULL,
    message_threshold    integer NOT NULL,
    window_seconds       integer NOT NULL,
    pause_invites        boolean NOT NULL,
    hold_newcomers       boolean NOT NULL,
    lockdown_seconds     integer NOT NULL,
    min_account_seconds  integer NOT NULL,
    min_member_seconds   integer NOT NULL,
    invites_paused_until timestamptz(3),
    hold_since           timestamptz(3), -- those who joined at this time or later are held
    hold_until           timestamptz(3),
    last_raid            jsonb           -- protocol.Raid
);

-- The people who have joined in the last 30 days, without imported ones. Not columns of membership, because a raider
-- who leaves must still be found.
CREATE TABLE newcomer (
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    user_id      uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    joined_at    timestamptz(3) NOT NULL,
    released     boolean        NOT NULL DEFAULT false,
    PRIMARY KEY (user_id, community_id)
);
CREATE INDEX newcomer_community_id_joined_at_idx ON newcomer (community_id, joined_at);
