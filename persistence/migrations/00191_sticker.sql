-- Stickers. They aren't rows of custom_emoji, because release 1.0.0 would offer those as emoji. Messages refer to them without a
-- foreign key.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE file DROP CONSTRAINT file_resource_type_check;
ALTER TABLE file ADD CONSTRAINT file_resource_type_check CHECK (resource_type IN ('USER_AVATAR', 'USER_BANNER', 'COMMUNITY_BANNER',
    'COMMUNITY_AVATAR', 'MESSAGE_ATTACHMENT', 'CUSTOM_EMOJI', 'REPLAY_CLIP', 'GROUP_AVATAR', 'MESSAGE_AVATAR', 'LINK_PREVIEW',
    'SOUNDBOARD_SOUND', 'EVENT_COVER', 'STICKER')) NOT VALID;

CREATE TABLE sticker (
    id           uuid           PRIMARY KEY,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    name         text           NOT NULL,
    description  text           NOT NULL DEFAULT '',
    keywords     text           NOT NULL DEFAULT '',
    file_id      uuid           NOT NULL REFERENCES file ON DELETE CASCADE,
    created_by   uuid           REFERENCES app_user ON DELETE SET NULL,
    created_at   timestamptz(3) NOT NULL DEFAULT now()
);
CREATE INDEX sticker_community_id_idx ON sticker (community_id);
CREATE INDEX sticker_file_id_idx ON sticker (file_id);
CREATE INDEX sticker_created_by_idx ON sticker (created_by) WHERE created_by IS NOT NULL;
