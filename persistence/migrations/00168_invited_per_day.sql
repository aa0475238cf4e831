-- How many accounts the invites of one member can create in 24 hours.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE instance_settings ADD COLUMN invited_per_day integer NOT NULL DEFAULT 50;
