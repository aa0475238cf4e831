-- Polls and their votes. The question and the answers are in message.extra.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE poll (
    message_id uuid           PRIMARY KEY REFERENCES message ON DELETE CASCADE,
    ends_at    timestamptz(3) NOT NULL,
    ended_at   timestamptz(3) -- set together with the message that announces the results
);
CREATE INDEX poll_open_idx ON poll (ends_at) WHERE ended_at IS NULL;

CREATE TABLE poll_vote (
    message_id uuid           NOT NULL REFERENCES poll ON DELETE CASCADE,
    user_id    uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    answers    smallint       NOT NULL CHECK (answers > 0), -- bit i: the answer with the index i
    voted_at   timestamptz(3) NOT NULL DEFAULT now(),
    PRIMARY KEY (message_id, user_id)
);
CREATE INDEX poll_vote_user_id_idx ON poll_vote (user_id);
