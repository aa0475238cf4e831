-- The history of password reset links and claim links. Whoever has such a link gets the account.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE link_event (
    id                uuid           PRIMARY KEY,
    user_id           uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE, -- whose account the link opens, or who has claimed
    type              text           NOT NULL CHECK (type IN ('RESET_CREATED', 'RESET_USED', 'CLAIM_CREATED', 'CLAIM_USED')),
    creator_id        uuid           REFERENCES app_user ON DELETE SET NULL,         -- of the link
    from_command_line boolean        NOT NULL,
    network           text,                                                          -- from which a reset link was used
    created_at        timestamptz(3) NOT NULL
);
CREATE INDEX link_event_user_id_created_at_idx ON link_event (user_id, created_at);
CREATE INDEX link_event_creator_id_idx ON link_event (creator_id) WHERE creator_id IS NOT NULL;
CREATE INDEX link_event_created_at_idx ON link_event (created_at);

-- The command line acts as an owner, so created_by alone would name the wrong person.
ALTER TABLE password_reset ADD COLUMN from_command_line boolean NOT NULL DEFAULT false;
