-- What staff have removed in channels: see persistence/trash_message.go.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE trash_message (
    id         uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    item_id    uuid NOT NULL REFERENCES trash_item ON DELETE CASCADE,
    message_id uuid NOT NULL REFERENCES message ON DELETE CASCADE,
    part       text COLLATE "C" NOT NULL,
    user_id    uuid REFERENCES app_user ON DELETE SET NULL, -- who wrote the content or name, or made the pin
    saved      json,   -- not jsonb, because the functions for spans rely on the order of fields
    old_values jsonb,  -- of the message's other columns
    file_ids   uuid[], -- of the content
    UNIQUE (item_id, message_id, part)
);
CREATE INDEX ON trash_message (message_id);
CREATE INDEX ON trash_message (user_id) WHERE user_id IS NOT NULL;
CREATE INDEX trash_message_saved_idx ON trash_message (item_id) WHERE saved IS NOT NULL;
CREATE INDEX ON trash_message USING gin (file_ids) WHERE file_ids IS NOT NULL;

ALTER TABLE trash_item ADD COLUMN by_server_staff boolean NOT NULL DEFAULT false;
ALTER TABLE community_ban ADD COLUMN cleanup_act_id uuid;
ALTER TABLE cleared_thread ADD COLUMN act_id uuid;

-- +goose StatementBegin
-- A forward keeps no file, because it loses its content with the original.
CREATE FUNCTION item_keeping_file(wanted uuid, deleted_messages uuid[]) RETURNS uuid LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN (
        SELECT item_id FROM (
            SELECT t.item_id, t.message_id FROM message_attachment a JOIN trash_message t USING (message_id)
            WHERE a.file_id = wanted AND t.part = 'message'
            UNION ALL SELECT item_id, message_id FROM trash_message WHERE file_ids @> ARRAY[wanted]
        ) AS k WHERE message_id <> ALL (deleted_messages) AND NOT EXISTS (SELECT FROM message_forward f WHERE f.message_id = k.message_id)
        ORDER BY item_id LIMIT 1);
END $$;

CREATE FUNCTION trash_content_deleted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE file SET trash_id = item_keeping_file(id, '{}') WHERE id = ANY (OLD.file_ids) AND trash_id = OLD.item_id;
    DELETE FROM trash_row WHERE message_id = OLD.message_id AND item_id = OLD.item_id;
    RETURN NULL;
END $$;

CREATE FUNCTION trash_message_erase_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM trash_message WHERE user_id = OLD.id AND part IN ('content', 'name');
    RETURN NULL;
END $$;

CREATE FUNCTION trash_message_forget_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE trash_message SET saved = replace(message_spans_without_user(saved, OLD.id)::text, ':"' || OLD.id || '"', ':null')::json
    WHERE saved IS NOT NULL AND strpos(saved::text, OLD.id::text) > 0;
    RETURN OLD;
END $$;

CREATE FUNCTION trash_message_clear_forward() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM trash_message WHERE message_id = OLD.message_id AND part = 'content';
    RETURN NULL;
END $$;
-- +goose StatementEnd

CREATE TRIGGER trash_content_deleted AFTER DELETE ON trash_message
    FOR EACH ROW WHEN (OLD.part = 'content') EXECUTE FUNCTION trash_content_deleted();
-- Also at the end of an erasure, because staff can remove more while it runs.
CREATE TRIGGER trash_message_erase_user AFTER UPDATE OF erasing_at ON app_user
    FOR EACH ROW WHEN (OLD.erasing_at IS DISTINCT FROM NEW.erasing_at) EXECUTE FUNCTION trash_message_erase_user();
CREATE TRIGGER trash_message_forget_user BEFORE DELETE ON app_user FOR EACH ROW EXECUTE FUNCTION trash_message_forget_user();
CREATE TRIGGER trash_message_clear_forward AFTER UPDATE OF state ON message_forward
    FOR EACH ROW WHEN (NEW.state = 'cleared') EXECUTE FUNCTION trash_message_clear_forward();
