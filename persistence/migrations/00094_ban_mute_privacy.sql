-- Bans that delete recent messages, voice mutes that outlast the call, and who may send a user direct messages.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE app_user ADD COLUMN dm_privacy text NOT NULL DEFAULT 'everyone'
    CHECK (dm_privacy IN ('everyone', 'communities', 'friends'));

-- Set until a job has deleted the messages that the user wrote in the community since this time.
ALTER TABLE community_ban ADD COLUMN delete_messages_since timestamptz(3);
CREATE INDEX community_ban_cleanup_idx ON community_ban (created_at, id) WHERE delete_messages_since IS NOT NULL;

-- Not a column of membership, because leaving must not end a mute.
CREATE TABLE community_voice_mute (
    id           uuid           PRIMARY KEY,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    user_id      uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    moderator_id uuid           REFERENCES app_user ON DELETE SET NULL,
    created_at   timestamptz(3) NOT NULL DEFAULT now(),
    UNIQUE (community_id, user_id)
);
CREATE INDEX community_voice_mute_user_id_idx ON community_voice_mute (user_id);
CREATE INDEX community_voice_mute_moderator_id_idx ON community_voice_mute (moderator_id) WHERE moderator_id IS NOT NULL;
