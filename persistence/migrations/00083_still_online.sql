-- Whether a user stayed online after last_seen, which is written only rarely until the user disconnects.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE app_user ADD COLUMN still_online boolean NOT NULL DEFAULT false;
