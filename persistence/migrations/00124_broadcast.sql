-- Messages that mention a crowd. persistence/broadcast.go describes how they become notifications.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE broadcast (
    id           bigint         GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    message_id   uuid           NOT NULL UNIQUE REFERENCES message ON DELETE CASCADE,
    kinds        text[]         NOT NULL, -- values of message_mention.special_kind: 'channel', or IDs of roles
    shown_to     uuid[],                  -- if the channel was hidden: the roles and members with an override to see it
    created_at   timestamptz(3) NOT NULL
);
CREATE INDEX broadcast_community_id_idx ON broadcast (community_id, id);

ALTER TABLE notice ADD COLUMN broadcast_pass smallint NOT NULL DEFAULT 0;
ALTER TABLE membership ADD COLUMN last_broadcast bigint NOT NULL DEFAULT 0;
