-- Who wrote the name of a thread, and removed threads whose first message stays.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- A job removes the replies up to through_seq, and then the row.
CREATE TABLE cleared_thread (
    message_id  uuid   PRIMARY KEY REFERENCES message ON DELETE CASCADE,
    through_seq bigint NOT NULL,
    removed_by  uuid,
    reason      text
);

ALTER TABLE thread_listing ADD COLUMN namer_id uuid;
CREATE INDEX thread_listing_namer_id_idx ON thread_listing (namer_id) WHERE namer_id IS NOT NULL;

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION list_thread() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    thread json := NEW.extra -> 'thread';
    tags   uuid[] := '{}';
BEGIN
    IF thread IS NOT NULL AND NEW.deleted_at IS NULL AND NEW.channel_id IS NOT NULL AND NEW.parent_message_id IS NULL THEN
        tags := ARRAY (SELECT json_array_elements_text(thread -> 'tagIds')::uuid UNION SELECT '00000000-0000-0000-0000-000000000000');
    END IF;
    DELETE FROM thread_listing WHERE message_id = NEW.id AND tag_id <> ALL (tags);
    INSERT INTO thread_listing (message_id, tag_id, channel_id, solved, created_at, active_at, creator_id, namer_id)
    SELECT NEW.id, unnest(tags), NEW.channel_id, coalesce((thread ->> 'solved')::boolean, false), NEW.sent_at,
        coalesce(NEW.last_reply_at, NEW.sent_at), (thread ->> 'creatorId')::uuid, (thread ->> 'namedBy')::uuid
    ON CONFLICT (message_id, tag_id) DO UPDATE SET solved = excluded.solved, active_at = excluded.active_at, creator_id = excluded.creator_id,
        namer_id = excluded.namer_id;
    RETURN NULL;
END $$;
-- +goose StatementEnd
