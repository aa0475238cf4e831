-- Accounts and communities get a language: a BCP 47 tag, or null if none was chosen.
-- confirmed_email.language becomes a copy of the account's, because the previous release reads it.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE account_language (
    user_id  uuid PRIMARY KEY REFERENCES app_user ON DELETE CASCADE,
    language text NOT NULL
);
INSERT INTO account_language SELECT user_id, language FROM confirmed_email;

ALTER TABLE community ADD COLUMN language text;
