-- Only nodes without overrides needed this trigger. Since then, no statement opens a channel that an override hides.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

DROP TRIGGER channel_unhidden ON channel;
DROP FUNCTION channel_unhidden;
