-- Custom emoji. Spans and reactions refer to them without a foreign key, so deleting one changes no message.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE custom_emoji (
    id           uuid           PRIMARY KEY,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    name         text           COLLATE "C" NOT NULL,
    file_id      uuid           NOT NULL REFERENCES file ON DELETE CASCADE, -- several emoji may share a file
    created_by   uuid           REFERENCES app_user ON DELETE SET NULL,
    created_at   timestamptz(3) NOT NULL DEFAULT now(),
    UNIQUE (community_id, name)
);
CREATE INDEX custom_emoji_file_id_idx ON custom_emoji (file_id);
CREATE INDEX custom_emoji_created_by_idx ON custom_emoji (created_by) WHERE created_by IS NOT NULL;
