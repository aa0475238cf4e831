-- Restorable removals: see persistence/trash_item.go and trash_row.go.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE trash_item (
    id           uuid PRIMARY KEY,
    act_id       uuid NOT NULL, -- the audit log entry, which may expire first
    kind         text NOT NULL,
    community_id uuid REFERENCES community ON DELETE CASCADE,
    channel_id   uuid REFERENCES channel ON DELETE CASCADE,
    target_id    uuid,
    user_id      uuid REFERENCES app_user ON DELETE SET NULL,
    name         text NOT NULL DEFAULT '',
    count        integer NOT NULL DEFAULT 1,
    deleter_id   uuid, -- may name an account that is gone
    deleted_at   timestamptz(3) NOT NULL,
    kept_until   timestamptz(3), -- null: it is being purged
    restoring    boolean NOT NULL DEFAULT false
);
CREATE INDEX ON trash_item (community_id, deleted_at, id);
CREATE INDEX ON trash_item (deleter_id, deleted_at);
CREATE INDEX ON trash_item (act_id);
CREATE INDEX ON trash_item (channel_id) WHERE channel_id IS NOT NULL;
CREATE INDEX ON trash_item (user_id) WHERE user_id IS NOT NULL;
CREATE INDEX ON trash_item (kept_until);
CREATE INDEX ON trash_item (deleted_at) WHERE restoring;

CREATE TABLE trash_row (
    id         uuid PRIMARY KEY DEFAULT gen_random_uuid(),
    item_id    uuid NOT NULL REFERENCES trash_item ON DELETE CASCADE,
    source     text COLLATE "C" NOT NULL,
    user_id    uuid REFERENCES app_user ON DELETE CASCADE,
    message_id uuid REFERENCES message ON DELETE CASCADE,
    content    jsonb NOT NULL
);
CREATE INDEX ON trash_row (item_id, source);
CREATE INDEX ON trash_row (user_id) WHERE user_id IS NOT NULL;
CREATE INDEX ON trash_row (message_id) WHERE message_id IS NOT NULL;

ALTER TABLE audit_entry ADD COLUMN undone boolean NOT NULL DEFAULT false;

ALTER TABLE file ADD COLUMN trash_id uuid; -- a deleted file keeps its bytes while this item exists

-- Restoring a file takes it out of the trash. So does deleting it again, as erasure does.
-- +goose StatementBegin
CREATE FUNCTION file_left_trash() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.trash_id := NULL;
    RETURN NEW;
END $$;
-- +goose StatementEnd
CREATE TRIGGER file_left_trash BEFORE UPDATE OF deleted_at ON file
    FOR EACH ROW WHEN (NEW.trash_id = OLD.trash_id) EXECUTE FUNCTION file_left_trash();
