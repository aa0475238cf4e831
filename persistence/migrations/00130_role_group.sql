-- Groups of self-assignable roles, and slow mode in threads.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
ALTER TABLE role ADD COLUMN group_name text NOT NULL DEFAULT '', ADD COLUMN pick_one boolean NOT NULL DEFAULT false;
ALTER TABLE channel ADD COLUMN slowmode_in_threads boolean NOT NULL DEFAULT false;
