-- Keeps servers older than release 1.2.0 from starting. The cluster would not admit them, so they would run the same
-- actors a second time. Only 1.2.0 still uses confirmed_email.language, so the next release can drop it.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE confirmed_email ALTER COLUMN language SET DEFAULT 'en';
COMMENT ON TABLE schema_migration IS 'oldest compatible schema: 203';
