-- What a session does without a fresh login: the accounts that it gives access to, and the backups and imports that it starts.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE probation (
    user_id uuid NOT NULL REFERENCES app_user ON DELETE CASCADE,
    cause text COLLATE "C" NOT NULL, -- an operation
    caused_by uuid REFERENCES app_user ON DELETE SET NULL,
    started_at timestamp(3) with time zone NOT NULL DEFAULT now(),
    PRIMARY KEY (user_id, cause)
);
CREATE INDEX probation_caused_by ON probation (caused_by);

-- True for the first token of a session.
ALTER TABLE refresh_token ADD COLUMN is_from_login boolean NOT NULL DEFAULT false;

ALTER TABLE backup_run ADD COLUMN is_unconfirmed boolean NOT NULL DEFAULT false;
ALTER TABLE import_task ADD COLUMN keeps_messages boolean NOT NULL DEFAULT false;
