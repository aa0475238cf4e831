-- Memberships and invites that allow less than others. Existing ones keep what they allow.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Someone else added the member, who has accepted neither the rules nor an invite since.
ALTER TABLE membership ADD COLUMN unasked boolean NOT NULL DEFAULT false;

-- The server required a second factor when the invite was created, and its creator had none.
ALTER TABLE instance_invite ADD COLUMN lacked_factor boolean NOT NULL DEFAULT false;
