-- Files that clients send in parts: see persistence/upload.go.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE upload (
    id             uuid        PRIMARY KEY DEFAULT gen_random_uuid(),
    user_id        uuid        NOT NULL REFERENCES app_user ON DELETE CASCADE,
    key            uuid        NOT NULL, -- chosen by the client
    request        json        NOT NULL, -- protocol.CreateUpload
    size           bigint      NOT NULL,
    received_bytes bigint      NOT NULL DEFAULT 0,
    expires_at     timestamptz NOT NULL,
    claimed_until  timestamptz, -- while a node joins the parts
    failure        json, -- why the parts could not be joined, until the client has asked
    file_id        uuid, -- the result, which may have been deleted since
    UNIQUE (user_id, key)
);
CREATE INDEX upload_unfinished_idx ON upload (user_id) WHERE file_id IS NULL;

-- A row outlasts its upload, until its bytes are deleted.
CREATE TABLE upload_part (
    path         text COLLATE "C" PRIMARY KEY,
    storage_type text             NOT NULL,
    upload_id    uuid             NOT NULL, -- in upload or import_task
    start        bigint           NOT NULL,
    size         bigint           NOT NULL,
    UNIQUE (upload_id, start)
);

ALTER TABLE import_task ADD COLUMN received_bytes bigint NOT NULL DEFAULT 0; -- the end of its last row in upload_part
