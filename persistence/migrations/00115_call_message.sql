-- Lets the call of a DM find its message again after a restart.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
ALTER TABLE voice_room ADD COLUMN call_message jsonb; -- a persistence.CallMessage
