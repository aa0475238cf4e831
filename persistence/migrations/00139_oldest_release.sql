-- Keeps servers older than release d4d70ccd from starting. The cluster would not admit them, so they would run the same
-- actors a second time.

-- +goose Up
COMMENT ON TABLE schema_migration IS 'oldest compatible schema: 136';
