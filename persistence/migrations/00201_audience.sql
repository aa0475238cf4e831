-- Who a community is for, and DMs that count as a first contact only at their first message.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Null: no one has chosen yet. Either value with approval_required means "By approval".
ALTER TABLE community ADD COLUMN audience text CHECK (audience IN ('KNOWN', 'OPEN'));

ALTER TABLE direct_message_group ADD COLUMN is_uncounted boolean NOT NULL DEFAULT false;
