-- Accounts that staff have deleted: see persistence/trash_account.go.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE trash_account (
    id              uuid PRIMARY KEY REFERENCES trash_item, -- also the ID of the user
    name            text NOT NULL,
    bot_owner_id    uuid,
    deleter_id      uuid NOT NULL,
    deleted_at      timestamptz(3) NOT NULL,
    kept_until      timestamptz(3) NOT NULL,
    groups          uuid[] NOT NULL DEFAULT '{}', -- they stay even if they have no members
    erases_messages boolean NOT NULL, -- when it is purged
    decision        text CHECK (decision IN ('restore', 'purge')),
    restorer_id     uuid, -- only if they had no fresh login
    is_back         boolean NOT NULL DEFAULT false -- in app_user, so that its messages can be restored or erased
);
CREATE INDEX ON trash_account (deleted_at, id);
