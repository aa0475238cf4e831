-- Incoming webhooks. Messages name their webhook in their extra, without a foreign key, so deleting one changes no message.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE notification ALTER author_id DROP NOT NULL; -- null: the message is a webhook's

CREATE TABLE webhook (
    id                uuid           PRIMARY KEY,
    channel_id        uuid           NOT NULL REFERENCES channel ON DELETE CASCADE,
    name              text           NOT NULL,
    avatar_file_id    uuid           REFERENCES file ON DELETE SET NULL,
    avatar_url        text,
    style             text           NOT NULL CHECK (style IN ('DISCORD', 'SEMAPHORE')),
    mentions_everyone boolean        NOT NULL DEFAULT false,
    token_hash        bytea          NOT NULL UNIQUE, -- SHA-256
    token_salt        bytea,                          -- only for the webhooks of bots, whose tokens are derived from it
    signing_secret    text,                           -- of GitHub; useless without the token
    created_by        uuid           REFERENCES app_user ON DELETE SET NULL,
    created_at        timestamptz(3) NOT NULL DEFAULT now()
);
CREATE INDEX webhook_channel_id_idx ON webhook (channel_id);
CREATE INDEX webhook_avatar_file_id_idx ON webhook (avatar_file_id) WHERE avatar_file_id IS NOT NULL;
CREATE INDEX webhook_created_by_idx ON webhook (created_by) WHERE created_by IS NOT NULL;

CREATE TABLE webhook_delivery (
    webhook_id  uuid           NOT NULL REFERENCES webhook ON DELETE CASCADE,
    id          uuid           NOT NULL, -- UUIDv7, so it orders the deliveries
    received_at timestamptz(3) NOT NULL,
    format      text           NOT NULL,
    status      smallint       NOT NULL,
    detail      text           NOT NULL,
    message_id  uuid,
    sender_id   text,                    -- the sender's ID of a delivery that has posted a message, to drop repeats
    PRIMARY KEY (webhook_id, id)
);
