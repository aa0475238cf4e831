-- Whether a TIFF or raw photo couldn't be parsed. A resumable upload reads its reply from the row.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Without a default, null also marks what a node of release 1.2.0 stores from now on, which still has its GPS position.
ALTER TABLE file ADD COLUMN may_have_location boolean;
