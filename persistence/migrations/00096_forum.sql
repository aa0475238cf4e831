-- Forums, the lists of named threads, and how far users have read them.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE channel ADD COLUMN forum jsonb; -- a protocol.Forum; null: the channel is no forum

-- An index of the named threads in message.extra, which only the triggers below write. A thread has a row for each of
-- its tags, and one with the nil UUID. So a page costs the same with any filter.
CREATE TABLE thread_listing (
    message_id uuid           NOT NULL REFERENCES message ON DELETE CASCADE,
    tag_id     uuid           NOT NULL,
    channel_id uuid           NOT NULL,
    solved     boolean        NOT NULL,
    created_at timestamptz(3) NOT NULL,
    active_at  timestamptz(3) NOT NULL,
    creator_id uuid,
    PRIMARY KEY (message_id, tag_id)
);
CREATE INDEX thread_listing_active_at_idx ON thread_listing (channel_id, tag_id, solved, active_at, message_id);
CREATE INDEX thread_listing_created_at_idx ON thread_listing (channel_id, tag_id, solved, created_at, message_id);
CREATE INDEX thread_listing_creator_id_idx ON thread_listing (creator_id) WHERE creator_id IS NOT NULL;

-- +goose StatementBegin
CREATE FUNCTION list_thread() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    thread json := NEW.extra -> 'thread';
    tags   uuid[] := '{}';
BEGIN
    IF thread IS NOT NULL AND NEW.deleted_at IS NULL AND NEW.channel_id IS NOT NULL AND NEW.parent_message_id IS NULL THEN
        tags := ARRAY (SELECT json_array_elements_text(thread -> 'tagIds')::uuid UNION SELECT '00000000-0000-0000-0000-000000000000');
    END IF;
    DELETE FROM thread_listing WHERE message_id = NEW.id AND tag_id <> ALL (tags);
    INSERT INTO thread_listing (message_id, tag_id, channel_id, solved, created_at, active_at, creator_id)
    SELECT NEW.id, unnest(tags), NEW.channel_id, coalesce((thread ->> 'solved')::boolean, false), NEW.sent_at,
        coalesce(NEW.last_reply_at, NEW.sent_at), (thread ->> 'creatorId')::uuid
    ON CONFLICT (message_id, tag_id) DO UPDATE SET solved = excluded.solved, active_at = excluded.active_at, creator_id = excluded.creator_id;
    RETURN NULL;
END $$;
-- +goose StatementEnd

CREATE TRIGGER message_thread_named AFTER INSERT ON message
    FOR EACH ROW WHEN (NEW.extra -> 'thread' IS NOT NULL) EXECUTE FUNCTION list_thread();
CREATE TRIGGER message_thread_changed AFTER UPDATE OF extra, last_reply_at, deleted_at ON message
    FOR EACH ROW WHEN (NEW.extra -> 'thread' IS NOT NULL OR OLD.extra -> 'thread' IS NOT NULL) EXECUTE FUNCTION list_thread();

-- A user has read the post message_id up to this seq. Without a message_id, the row is about all posts of the forum.
CREATE TABLE post_read (
    id            uuid   PRIMARY KEY,
    user_id       uuid   NOT NULL REFERENCES app_user ON DELETE CASCADE,
    channel_id    uuid   NOT NULL REFERENCES channel ON DELETE CASCADE,
    message_id    uuid   REFERENCES message ON DELETE CASCADE,
    last_read_seq bigint NOT NULL
);
CREATE UNIQUE INDEX post_read_key ON post_read (user_id, coalesce(message_id, channel_id));
CREATE INDEX post_read_channel_id_idx ON post_read (channel_id);
CREATE INDEX post_read_message_id_idx ON post_read (message_id) WHERE message_id IS NOT NULL;
