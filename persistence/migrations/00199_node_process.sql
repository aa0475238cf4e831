-- Names a node's Postgres sessions, so that the others can end them when they put it out.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE cluster_node ADD COLUMN process_tag text;
