-- Recently deleted channels and communities: see persistence/trash.go.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE instance_settings ADD COLUMN trash_days integer NOT NULL DEFAULT 14 CHECK (trash_days >= 0);

ALTER TABLE community
    ADD COLUMN kept_until        timestamptz(3),
    ADD COLUMN deleter_id        uuid, -- may name an account that is gone
    ADD COLUMN former_invites    uuid[],
    ADD COLUMN removed_by_server boolean NOT NULL DEFAULT false; -- its owner can't restore it

ALTER TABLE channel
    ADD COLUMN kept_until     timestamptz(3), -- infinity: as long as its community
    ADD COLUMN deleter_id     uuid,
    ADD COLUMN former_readers jsonb; -- persistence.Readers
