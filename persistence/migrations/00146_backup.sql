-- Scheduled backups. Archives omit both tables, so a restored server never deletes the backups of its original.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- A server that is already in use doesn't begin to fill its disk unasked.
ALTER TABLE instance_settings ADD COLUMN backs_up_to_data_folder boolean NOT NULL DEFAULT true;
UPDATE instance_settings SET backs_up_to_data_folder = false WHERE EXISTS (SELECT FROM app_user);

CREATE TABLE backup_series (
    singleton    boolean     PRIMARY KEY DEFAULT true CHECK (singleton),
    id           uuid        NOT NULL DEFAULT gen_random_uuid(),
    created_at   timestamptz NOT NULL DEFAULT now(),
    location     text        NOT NULL DEFAULT '', -- of the stored backups
    other_series integer     NOT NULL DEFAULT 0 -- in the same destination
);

CREATE TABLE backup_run (
    id            bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY, -- orders the runs, whatever the clock does
    kind          text        NOT NULL CHECK (kind IN ('SCHEDULED', 'MANUAL', 'COMMAND', 'DOWNLOAD')),
    name          text        NOT NULL,
    started_at    timestamptz NOT NULL DEFAULT now(),
    ended_at      timestamptz,
    is_running    boolean     NOT NULL,
    error         text        NOT NULL DEFAULT '',
    files         bigint      NOT NULL,
    missing_files bigint      NOT NULL,
    is_stored     boolean     NOT NULL DEFAULT false
);
