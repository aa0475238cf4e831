-- The icon of the server. It is small and public, so it is not a file.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
ALTER TABLE instance_settings ADD COLUMN icon bytea;
