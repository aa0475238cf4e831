-- The users who want an email about missed mentions and direct messages.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
CREATE TABLE email_summary (
    user_id       uuid           PRIMARY KEY REFERENCES app_user ON DELETE CASCADE,
    token         uuid           NOT NULL UNIQUE DEFAULT gen_random_uuid(), -- in every summary, and good only for unsubscribing
    covered_from  timestamptz(3) NOT NULL DEFAULT now(),                    -- the period of the last summary
    covered_until timestamptz(3) NOT NULL DEFAULT now(),
    due_at        timestamptz(3) DEFAULT now()                              -- of the next check; null: unsubscribed. The row stays, for the links in old emails
);
CREATE INDEX email_summary_due_at_idx ON email_summary (due_at);
