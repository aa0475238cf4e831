-- While a publication includes a table without a replica identity, Postgres refuses to update or delete its rows. A primary key
-- would need a new column, and so a rewrite of a large table. This changes only the catalog.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE message_mention REPLICA IDENTITY FULL;
