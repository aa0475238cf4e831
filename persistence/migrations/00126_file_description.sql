-- The alt text of a file.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
ALTER TABLE file ADD COLUMN description text NOT NULL DEFAULT '';
