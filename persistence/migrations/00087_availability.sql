-- How a user wants to appear to others while online.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE app_user ADD COLUMN availability text NOT NULL DEFAULT 'online'
    CHECK (availability IN ('online', 'idle', 'dnd', 'invisible'));
