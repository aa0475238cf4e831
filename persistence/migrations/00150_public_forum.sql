-- Answers that outlive their question, consent to publishing imported messages, and a limit for visitors who join.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Posts that were public when the deletion of their author's account began. Their replies stay on the web.
CREATE TABLE orphaned_post (
    message_id  uuid           PRIMARY KEY REFERENCES message ON DELETE CASCADE,
    orphaned_at timestamptz(3) NOT NULL DEFAULT now()
);

ALTER TABLE app_user ADD COLUMN decided_on_imported boolean NOT NULL DEFAULT false; -- has set publishes_imported, even to false

ALTER TABLE instance_settings ADD COLUMN visitors_per_day integer NOT NULL DEFAULT 20;

ALTER TABLE invite_registration ADD COLUMN is_visitor boolean NOT NULL DEFAULT false; -- used the invite of a published channel
