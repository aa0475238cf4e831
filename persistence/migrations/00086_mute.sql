-- What a member has muted or closed. It ends with the membership.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- 'infinity': until the member unmutes.
ALTER TABLE membership ADD COLUMN muted_until timestamptz(3);

-- The group is closed while it has no message or reply after closed_seq.
ALTER TABLE direct_message_group_member ADD COLUMN muted_until timestamptz(3), ADD COLUMN closed_seq bigint;
