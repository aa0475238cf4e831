-- Members who want all messages of a community, the pins of direct messages, and a user's latest threads.

-- +goose NO TRANSACTION
-- +goose Up
DROP INDEX CONCURRENTLY IF EXISTS membership_level_all_idx;
CREATE INDEX CONCURRENTLY membership_level_all_idx ON membership (community_id) WHERE notification_level = 'all';
DROP INDEX CONCURRENTLY IF EXISTS message_group_pinned_at_idx;
CREATE INDEX CONCURRENTLY message_group_pinned_at_idx ON message (direct_message_group_id, pinned_at) WHERE pinned;
DROP INDEX CONCURRENTLY IF EXISTS thread_subscriber_newest_idx;
CREATE INDEX CONCURRENTLY thread_subscriber_newest_idx ON thread_subscriber (user_id, subscribed_at);
