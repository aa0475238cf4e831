-- The soundboard.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE file DROP CONSTRAINT file_resource_type_check;
ALTER TABLE file ADD CONSTRAINT file_resource_type_check CHECK (resource_type IN ('USER_AVATAR', 'USER_BANNER', 'COMMUNITY_BANNER',
    'COMMUNITY_AVATAR', 'MESSAGE_ATTACHMENT', 'CUSTOM_EMOJI', 'REPLAY_CLIP', 'GROUP_AVATAR', 'MESSAGE_AVATAR', 'LINK_PREVIEW',
    'SOUNDBOARD_SOUND')) NOT VALID;

CREATE TABLE sound (
    id           uuid           PRIMARY KEY,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    name         text           COLLATE "C" NOT NULL,
    emoji        text,
    file_id      uuid           NOT NULL REFERENCES file ON DELETE CASCADE, -- only imported sounds can share a file
    created_by   uuid           REFERENCES app_user ON DELETE SET NULL,
    created_at   timestamptz(3) NOT NULL DEFAULT now(),
    UNIQUE (community_id, name)
);
CREATE INDEX sound_file_id_idx ON sound (file_id);
CREATE INDEX sound_created_by_idx ON sound (created_by) WHERE created_by IS NOT NULL;
