-- Categories, and the topic, archiving and permission label of a channel.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE category (
    id           uuid           PRIMARY KEY,
    name         text           NOT NULL,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    created_at   timestamptz(3) NOT NULL DEFAULT now(),
    position     integer        NOT NULL DEFAULT 0,
    preset       text           NOT NULL DEFAULT 'NORMAL' CHECK (preset IN ('NORMAL', 'READ_ONLY', 'ANNOUNCEMENT', 'MODS_ONLY', 'CUSTOM'))
);
CREATE INDEX category_community_id_idx ON category (community_id);

ALTER TABLE channel
    ADD COLUMN category_id uuid REFERENCES category ON DELETE SET NULL,
    ADD COLUMN topic text,
    ADD COLUMN archived_at timestamptz(3),
    ADD COLUMN preset text NOT NULL DEFAULT 'NORMAL' CHECK (preset IN ('NORMAL', 'READ_ONLY', 'ANNOUNCEMENT', 'MODS_ONLY', 'CUSTOM')),
    ADD COLUMN permissions_synced boolean NOT NULL DEFAULT false;
CREATE INDEX channel_category_id_idx ON channel (category_id) WHERE category_id IS NOT NULL;
