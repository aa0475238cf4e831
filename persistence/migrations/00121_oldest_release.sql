-- Keeps servers older than release 1ae122e4 from starting. The cluster would not admit them, so they would run the same
-- actors a second time.

-- +goose Up
COMMENT ON TABLE schema_migration IS 'oldest compatible schema: 116';
