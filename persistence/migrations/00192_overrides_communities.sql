-- Every account starts with the level "mentions", so the level alone doesn't say whether the user has chosen it.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE user_notification_settings ADD COLUMN overrides_communities boolean NOT NULL DEFAULT false;
