-- The notification level of the members who haven't chosen one.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE community ADD COLUMN default_notification_level text NOT NULL DEFAULT 'mentions'
    CHECK (default_notification_level IN ('all', 'mentions'));
