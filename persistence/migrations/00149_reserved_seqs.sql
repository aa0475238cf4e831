-- An imported channel keeps its lowest seqs free, so that history which is imported later appears above the messages sent here.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
ALTER TABLE channel ADD COLUMN reserved_seqs bigint NOT NULL DEFAULT 0;
