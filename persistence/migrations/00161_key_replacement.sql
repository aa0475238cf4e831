-- Backups that release 1.0.0 offers for download contain the signing keys. key_holder remembers who has one, so that the
-- server can replace the keys when that user is no longer an owner.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- A token without a nonce can be computed from its row and the signing key.
ALTER TABLE refresh_token ADD COLUMN has_nonce boolean NOT NULL DEFAULT false;

ALTER TABLE audit_entry DROP CONSTRAINT audit_entry_source_check, ADD CONSTRAINT audit_entry_source_check
    CHECK (source IN ('USER', 'COMMAND_LINE', 'AUTOMOD', 'RAID_PROTECTION', 'SSO', 'SERVER')) NOT VALID;

CREATE TABLE key_holder (
    id            uuid PRIMARY KEY, -- of the audit entry
    user_id       uuid,             -- null: unknown
    downloaded_at timestamptz NOT NULL
);

-- For nodes of release 1.0.0, during an upgrade or after a rollback.
-- +goose StatementBegin
CREATE FUNCTION record_key_holder() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO key_holder VALUES (new.id, new.actor_id, new.created_at);
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER record_key_holder AFTER INSERT ON audit_entry FOR EACH ROW WHEN (new.kind = 'backup.download')
    EXECUTE FUNCTION record_key_holder();

INSERT INTO key_holder SELECT id, actor_id, created_at FROM audit_entry WHERE community_id IS NULL AND kind = 'backup.download';

-- These downloads have outlasted their audit entries.
INSERT INTO key_holder SELECT gen_random_uuid(), NULL, r.started_at FROM backup_run r
WHERE r.kind = 'DOWNLOAD' AND NOT EXISTS (SELECT FROM key_holder h WHERE h.downloaded_at <= r.started_at);
