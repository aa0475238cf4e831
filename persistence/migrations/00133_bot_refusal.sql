-- The refused requests of bots, and which bot has created a channel.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
CREATE TABLE bot_refusal (
    bot_id     uuid           NOT NULL REFERENCES bot ON DELETE CASCADE,
    request    text COLLATE "C" NOT NULL, -- method and path
    refused_at timestamptz(3) NOT NULL,
    status     smallint       NOT NULL,
    code       integer        NOT NULL,
    reason     text           NOT NULL,
    permission text           NOT NULL,
    PRIMARY KEY (bot_id, request, status, code)
);

ALTER TABLE channel ADD COLUMN created_by_bot uuid; -- without a foreign key, because it is only compared with callers
UPDATE channel c SET created_by_bot = e.actor_id FROM audit_entry e JOIN bot b ON b.user_id = e.actor_id
WHERE e.target_id = c.id AND e.target_name IS NOT NULL AND e.kind IN ('channel.create', 'forum.create');
