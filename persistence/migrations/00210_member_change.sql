-- A group DM says who has added whom and who has left, and is never stored as a DM of two.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- A change of members whose message isn't stored yet. A row lasts a moment, or after a crash until the group is loaded again.
-- So the users need no foreign keys: the reader skips deleted ones.
CREATE TABLE unposted_member_change (
    id        uuid   PRIMARY KEY, -- of the message
    group_id  uuid   NOT NULL REFERENCES direct_message_group ON DELETE CASCADE,
    author_id uuid   NOT NULL,
    added     uuid[] NOT NULL     -- empty: the author has left
);
CREATE INDEX unposted_member_change_group_id_idx ON unposted_member_change (group_id);

-- A client could create a conversation of three or more that passed for a DM of two. Those who have left count if they have written.
UPDATE direct_message_group g SET is_group = true
WHERE NOT is_group AND pair_low IS NULL AND 2 < (SELECT count(user_id) FROM (
    SELECT user_id FROM direct_message_group_member WHERE group_id = g.id
    UNION SELECT author_id FROM message WHERE direct_message_group_id = g.id) AS participant);
