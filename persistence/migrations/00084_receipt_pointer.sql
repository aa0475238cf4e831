-- Read receipts are updated more often than any other rows. Such an update can stay in its page and leave the indexes alone
-- (a HOT update), if the page has space and no index has a column that changes. The next migration replaces those indexes.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Without its index, this key would make each deletion of a message read the whole table. So last_read_message_id can now
-- name a message that is gone. The unread counts of the previous release already check for that.
ALTER TABLE read_receipt DROP CONSTRAINT read_receipt_last_read_message_id_fkey, SET (fillfactor = 70);
