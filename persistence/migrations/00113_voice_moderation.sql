-- The user limit of voice channels, deafened members, and raised hands.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE channel ADD COLUMN user_limit integer NOT NULL DEFAULT 0 CHECK (user_limit BETWEEN 0 AND 99); -- 0: none

-- Like community_voice_mute.
CREATE TABLE community_voice_deafen (
    id           uuid           PRIMARY KEY,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    user_id      uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    moderator_id uuid           REFERENCES app_user ON DELETE SET NULL,
    created_at   timestamptz(3) NOT NULL DEFAULT now(),
    UNIQUE (community_id, user_id)
);
CREATE INDEX community_voice_deafen_user_id_idx ON community_voice_deafen (user_id);
CREATE INDEX community_voice_deafen_moderator_id_idx ON community_voice_deafen (moderator_id) WHERE moderator_id IS NOT NULL;

-- Not a column of voice_member, because a hand stays up while its user reconnects.
CREATE TABLE voice_hand (
    user_id   uuid NOT NULL REFERENCES app_user ON DELETE CASCADE,
    room_id   uuid NOT NULL,
    raised_at timestamptz(3), -- null: the user is invited to speak
    PRIMARY KEY (user_id, room_id)
);
CREATE INDEX voice_hand_room_id_idx ON voice_hand (room_id);
