-- rules.Channel and protocol.Channel explain these columns.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE channel
    ADD COLUMN open_roles uuid[], -- null: none
    ADD COLUMN hidden_by uuid; -- a role, which may be deleted
ALTER TABLE channel_membership ADD COLUMN follows_roles boolean NOT NULL DEFAULT false; -- rules.ListedByRoles
