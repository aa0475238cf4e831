-- Imports that read Discord's API.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE import_task
    ADD COLUMN discord         json,  -- a protocol.DiscordSource
    ADD COLUMN encrypted_token bytea; -- null as soon as the import has ended
