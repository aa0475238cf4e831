-- More reminders of scheduled events, the dates of a series that have passed, and which events a member has seen.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE membership ADD COLUMN events_seen_at timestamptz(3); -- events that were created later are unread

ALTER TABLE scheduled_event ADD COLUMN past_dates jsonb; -- []protocol.Occurrence, the oldest first

ALTER TABLE reminder DROP CONSTRAINT reminder_kind_check;
ALTER TABLE reminder ADD CONSTRAINT reminder_kind_check CHECK (kind IN ('message', 'eventSoon', 'eventMoved', 'eventCanceled',
    'eventRelocated', 'eventMovedAndRelocated', 'eventStarted', 'eventChannelDeleted')) NOT VALID;

ALTER TABLE event_reminder ADD COLUMN pending_kind text; -- of a change that is yet to be announced, besides that of former_start
CREATE INDEX event_reminder_pending_kind_idx ON event_reminder (event_id) WHERE pending_kind IS NOT NULL;

-- +goose StatementBegin
CREATE FUNCTION record_pending_reminder() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO event_reminder (event_id, pending_kind, changed_at) VALUES (NEW.id, TG_ARGV[0], now())
    ON CONFLICT (event_id) DO UPDATE SET pending_kind = excluded.pending_kind, changed_at = now();
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER record_event_relocation AFTER UPDATE OF channel_id, location ON scheduled_event FOR EACH ROW
    WHEN (OLD.channel_id IS DISTINCT FROM NEW.channel_id OR OLD.location <> NEW.location)
    EXECUTE FUNCTION record_pending_reminder('eventRelocated');
-- An event at a location starts by the clock.
CREATE TRIGGER record_late_start AFTER UPDATE OF status ON scheduled_event FOR EACH ROW
    WHEN (OLD.status = 'scheduled' AND NEW.status = 'active' AND NEW.channel_id IS NOT NULL AND NEW.updated_at > NEW.starts_at)
    EXECUTE FUNCTION record_pending_reminder('eventStarted');
