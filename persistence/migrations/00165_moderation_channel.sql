-- Entries about messages record their channel, as those of the audit log do, so that both logs can hide the same.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE moderation_log ADD COLUMN channel_id uuid, ADD COLUMN was_private boolean;

-- For the next migration, which would hold this lock for too long.
ALTER TABLE scheduled_event ADD COLUMN has_deleted_author boolean NOT NULL DEFAULT false;
