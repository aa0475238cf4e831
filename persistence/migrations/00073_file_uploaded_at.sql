-- Each node looks for the newest files in its storage, to find out whether it has the storage of the other nodes.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS file_uploaded_at_idx; -- of an interrupted attempt
CREATE INDEX CONCURRENTLY file_uploaded_at_idx ON file (uploaded_at) WHERE deleted_at IS NULL AND size > 0;
