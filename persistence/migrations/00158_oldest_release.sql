-- Keeps servers older than release 1.0.0 from starting. The cluster would not admit them, so they would run the same
-- actors a second time. Release 1fa4d355 was the last to use the table and the column.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

DROP TABLE withdrawn_notification;
ALTER TABLE community DROP COLUMN rooms_version;
COMMENT ON TABLE schema_migration IS 'oldest compatible schema: 157';
