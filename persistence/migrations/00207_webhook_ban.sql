-- A ban stops the webhooks whose URL the user has.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Those who banned someone before this time weren't told that it would stop a webhook.
ALTER TABLE instance_settings ADD COLUMN bans_stop_webhooks_since timestamptz NOT NULL DEFAULT now();

-- Bans are deleted with their account. This counts only from then on.
ALTER TABLE webhook ADD COLUMN stopped_at_deletion boolean NOT NULL DEFAULT false;
