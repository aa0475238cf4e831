-- The audit logs of communities and of the server.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE audit_entry (
    id           uuid        PRIMARY KEY,
    community_id uuid        REFERENCES community ON DELETE CASCADE, -- null: the server's log
    created_at   timestamptz NOT NULL DEFAULT clock_timestamp(),     -- one clock orders the entries of all nodes
    kind         text COLLATE "C" NOT NULL,
    source       text        NOT NULL CHECK (source IN ('USER', 'COMMAND_LINE', 'AUTOMOD', 'RAID_PROTECTION', 'SSO')),
    actor_id     uuid        REFERENCES app_user ON DELETE SET NULL,
    user_id      uuid        REFERENCES app_user ON DELETE SET NULL,
    had_user     boolean     NOT NULL DEFAULT false,
    channel_id   uuid,                               -- no foreign key, because entries outlive their channel and target
    was_private  boolean     NOT NULL DEFAULT false, -- decides who sees the entry once the channel is deleted
    target_id    uuid,
    target_name  text,
    reason       text,
    changes      jsonb       NOT NULL DEFAULT '[]'
);
CREATE INDEX audit_entry_community_id_idx ON audit_entry (community_id, created_at, id);
CREATE INDEX audit_entry_server_idx ON audit_entry (created_at, id) WHERE community_id IS NULL;
CREATE INDEX audit_entry_kind_idx ON audit_entry (community_id, kind, created_at);
CREATE INDEX audit_entry_actor_id_idx ON audit_entry (actor_id, created_at) WHERE actor_id IS NOT NULL;
CREATE INDEX audit_entry_user_id_idx ON audit_entry (user_id, created_at) WHERE user_id IS NOT NULL;
CREATE INDEX audit_entry_target_id_idx ON audit_entry (target_id, created_at) WHERE target_name IS NOT NULL;

-- False for the entries of earlier releases and imports, which the audit log reads from this table.
ALTER TABLE moderation_log ADD COLUMN audited boolean NOT NULL DEFAULT false;
