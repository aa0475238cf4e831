-- Names of channels are unique per category and kind. The index keeps its name, by which nodes recognize the error.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
DROP INDEX channel_community_id_name_key;
CREATE UNIQUE INDEX channel_community_id_name_key
    ON channel (community_id, name COLLATE "C", coalesce(category_id, community_id), type COLLATE "C", (forum IS NULL))
    WHERE deleted_at IS NULL;
