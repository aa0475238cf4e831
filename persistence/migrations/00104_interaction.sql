-- The commands of bots, interactions, and the answers that only one user sees.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE bot_command (
    id           uuid           PRIMARY KEY,
    bot_id       uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    community_id uuid           REFERENCES community ON DELETE CASCADE, -- null: a global command
    updated_at   timestamptz(3) NOT NULL,
    name         text           COLLATE "C" NOT NULL,
    size         integer        NOT NULL, -- of definition, in bytes
    definition   json           NOT NULL  -- a protocol.CommandDefinition
);
CREATE INDEX bot_command_bot_id_idx ON bot_command (bot_id, community_id);
CREATE INDEX bot_command_community_id_idx ON bot_command (community_id) WHERE community_id IS NOT NULL;

-- The rows of the next two tables expire within a day, so they need no foreign keys to conversations and messages.
CREATE TABLE interaction (
    id          uuid           PRIMARY KEY,
    bot_id      uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    user_id     uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    token_hash  bytea          NOT NULL UNIQUE,
    context     json           NOT NULL, -- a persistence.InteractionContext
    file_ids    uuid[],                  -- the user's attachments, which the bot may read
    answer_by   timestamptz(3) NOT NULL,
    expires_at  timestamptz(3) NOT NULL,
    answer      text           NOT NULL DEFAULT '', -- the type of the first answer
    modal       json,                    -- the answer, until its submission is answered
    original_id uuid,                    -- a message or a private answer
    is_private  boolean        NOT NULL DEFAULT false, -- the original
    is_thinking boolean        NOT NULL DEFAULT false,
    follow_ups  integer        NOT NULL DEFAULT 0
);
CREATE INDEX interaction_bot_id_idx ON interaction (bot_id);
CREATE INDEX interaction_user_id_idx ON interaction (user_id);
CREATE INDEX interaction_expires_at_idx ON interaction (expires_at);

CREATE TABLE private_answer (
    id         uuid           PRIMARY KEY,
    bot_id     uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    user_id    uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    place_id   uuid           NOT NULL, -- a channel or a direct message group
    message    json           NOT NULL, -- a protocol.Message
    file_ids   uuid[],                  -- its attachments, which the user may read
    expires_at timestamptz(3) NOT NULL
);
CREATE INDEX private_answer_bot_id_idx ON private_answer (bot_id);
CREATE INDEX private_answer_user_id_idx ON private_answer (user_id, place_id);
CREATE INDEX private_answer_expires_at_idx ON private_answer (expires_at);
