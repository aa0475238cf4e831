-- The duration and waveform of a voice message, as a protocol.Memo. Null for other files.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
ALTER TABLE file ADD COLUMN memo jsonb;
