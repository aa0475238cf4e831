-- The name that a user has given to a clip.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE replay_clip ADD COLUMN name text; -- null: it has none
