-- Thumbnails of revision 1 can have wrong colors, so the server makes them again.

-- +goose NO TRANSACTION
-- +goose Up

-- +goose StatementBegin
DO $$ BEGIN
    SET LOCAL lock_timeout = '500ms';
    ALTER TABLE file ADD COLUMN IF NOT EXISTS thumbnail_revision smallint NOT NULL DEFAULT 1;
END $$;
-- +goose StatementEnd

DROP INDEX CONCURRENTLY IF EXISTS file_thumbnail_outdated_idx;
CREATE INDEX CONCURRENTLY file_thumbnail_outdated_idx ON file (id)
    WHERE file_type = 'VIDEO' AND thumbnail_path IS NOT NULL AND thumbnail_revision < 2 AND deleted_at IS NULL AND thumbnail_tries < 5;
