-- How a member wants to hear from a community, and where it is in their list.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
ALTER TABLE membership
    ADD COLUMN notification_level text, -- all, mentions or none; null: the user's default
    ADD COLUMN suppress_everyone  boolean NOT NULL DEFAULT false,
    ADD COLUMN suppress_roles     boolean NOT NULL DEFAULT false,
    ADD COLUMN hide_muted         boolean NOT NULL DEFAULT false,
    ADD COLUMN mutes              jsonb, -- the end of each mute, by the ID of its channel or category
    ADD COLUMN list_position      integer,
    ADD COLUMN folder             text;
