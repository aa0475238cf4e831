-- Lists the files of a conversation by type and time. Triggers fill the new columns, so older nodes keep them current too.

-- +goose NO TRANSACTION
-- +goose Up
-- +goose StatementBegin
DO $$ BEGIN
SET LOCAL lock_timeout = '500ms';
-- Copies from the message and the file. context_id is the ID of the channel or group.
ALTER TABLE message_attachment
    ADD COLUMN IF NOT EXISTS context_id uuid,
    ADD COLUMN IF NOT EXISTS file_type text COLLATE "C",
    ADD COLUMN IF NOT EXISTS sent_at timestamptz(3),
    ADD COLUMN IF NOT EXISTS seq bigint;

CREATE OR REPLACE FUNCTION list_attachment() RETURNS trigger LANGUAGE plpgsql AS $function$
BEGIN
    SELECT coalesce(m.channel_id, m.direct_message_group_id), m.sent_at, m.seq INTO NEW.context_id, NEW.sent_at, NEW.seq
    FROM message m WHERE m.id = NEW.message_id;
    SELECT f.file_type INTO NEW.file_type FROM file f WHERE f.id = NEW.file_id;
    RETURN NEW;
END $function$;
CREATE OR REPLACE TRIGGER list_attachment BEFORE INSERT OR UPDATE OF message_id, file_id ON message_attachment
    FOR EACH ROW EXECUTE FUNCTION list_attachment();

CREATE OR REPLACE FUNCTION relist_attachments() RETURNS trigger LANGUAGE plpgsql AS $function$
BEGIN
    IF TG_TABLE_NAME = 'message' THEN
        UPDATE message_attachment SET sent_at = NEW.sent_at WHERE message_id = NEW.id;
    ELSE
        UPDATE message_attachment SET file_type = NEW.file_type WHERE file_id = NEW.id;
    END IF;
    RETURN NULL;
END $function$;
END $$;
-- +goose StatementEnd

-- An import can correct the time of a message and the type of a file. Each table is locked in a transaction of its own.
-- +goose StatementBegin
DO $$ BEGIN
SET LOCAL lock_timeout = '500ms';
CREATE OR REPLACE TRIGGER relist_attachments AFTER UPDATE OF sent_at ON message
    FOR EACH ROW WHEN (OLD.sent_at <> NEW.sent_at) EXECUTE FUNCTION relist_attachments();
END $$;
-- +goose StatementEnd
-- +goose StatementBegin
DO $$ BEGIN
SET LOCAL lock_timeout = '500ms';
CREATE OR REPLACE TRIGGER relist_attachments AFTER UPDATE OF file_type ON file
    FOR EACH ROW WHEN (OLD.file_type <> NEW.file_type) EXECUTE FUNCTION relist_attachments();
END $$;
-- +goose StatementEnd

-- Runs the trigger for the existing rows. The batches are short, because other nodes may wait to delete one of their rows.
-- +goose StatementBegin
DO $$
DECLARE
    ids uuid[] := ARRAY (SELECT id FROM message_attachment ORDER BY id LIMIT 1000);
BEGIN
    WHILE ids <> '{}' LOOP
        SET LOCAL lock_timeout = '500ms';
        UPDATE message_attachment SET file_id = file_id WHERE id = ANY (ids) AND context_id IS NULL;
        COMMIT;
        ids := ARRAY (SELECT id FROM message_attachment WHERE id > ids[cardinality(ids)] ORDER BY id LIMIT 1000);
    END LOOP;
END $$;
-- +goose StatementEnd

DROP INDEX CONCURRENTLY IF EXISTS message_attachment_list_idx;
CREATE INDEX CONCURRENTLY message_attachment_list_idx ON message_attachment (context_id, file_type, sent_at, seq);
