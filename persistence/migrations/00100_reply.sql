-- Inline replies and forwards.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Without a foreign key: it would need an index on all replies, and a reply must remember that its original was deleted.
ALTER TABLE message
    ADD COLUMN reply_to_id    uuid,
    ADD COLUMN reply_notifies boolean NOT NULL DEFAULT false;

-- Forwards and their originals. original_id has no foreign key, because the row must outlive the original.
CREATE TABLE message_forward (
    message_id  uuid PRIMARY KEY REFERENCES message ON DELETE CASCADE,
    original_id uuid NOT NULL,
    thread_id   uuid, -- the first message of the original's thread
    -- orphaned: the original is deleted, but the forward still has its content
    state       text NOT NULL CHECK (state IN ('live', 'orphaned', 'cleared'))
);
CREATE INDEX message_forward_original_idx ON message_forward (original_id);
CREATE INDEX message_forward_thread_idx ON message_forward (thread_id) WHERE thread_id IS NOT NULL;
CREATE INDEX message_forward_orphaned_idx ON message_forward (message_id) WHERE state = 'orphaned';

-- Triggers, so that they also cover purges and deletions by nodes of the previous release. A removed message hides the
-- replies in its thread, but one that was only emptied doesn't.
-- +goose StatementBegin
CREATE FUNCTION orphan_forwards() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
    UPDATE message_forward SET state = 'orphaned'
    WHERE state = 'live' AND (original_id = OLD.id OR thread_id = OLD.id AND NEW.deleted_at IS NOT NULL);
    RETURN NULL;
END $$;
-- +goose StatementEnd

CREATE TRIGGER message_forward_deleted AFTER DELETE ON message FOR EACH ROW EXECUTE FUNCTION orphan_forwards();
CREATE TRIGGER message_forward_removed AFTER UPDATE OF deleted_at, extra ON message
    FOR EACH ROW WHEN (NEW.deleted_at IS NOT NULL OR NEW.extra -> 'thread' -> 'emptied' IS NOT NULL) EXECUTE FUNCTION orphan_forwards();
