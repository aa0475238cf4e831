-- Marks the existing files, which may have been stored with a GPS position. They are cleaned on each download.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE file ADD COLUMN may_have_metadata boolean NOT NULL DEFAULT true;
ALTER TABLE file ALTER COLUMN may_have_metadata SET DEFAULT false; -- every node that accepts this schema cleans new files
