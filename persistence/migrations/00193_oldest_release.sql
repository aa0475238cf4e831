-- Keeps servers older than release 1.1.0 from starting. The cluster would not admit them, so they would run the same
-- actors a second time. Only their downloads of backups had the keys, so no download makes a key holder anymore.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

DROP TRIGGER record_key_holder ON audit_entry;
DROP FUNCTION record_key_holder;
COMMENT ON TABLE schema_migration IS 'oldest compatible schema: 192';
