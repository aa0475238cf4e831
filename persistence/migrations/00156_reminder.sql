-- Saved messages, and the reminders of messages and scheduled events.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- message_id has no foreign key: the entry outlasts its message, until the user removes it.
CREATE TABLE saved_message (
    user_id    uuid NOT NULL REFERENCES app_user ON DELETE CASCADE,
    message_id uuid NOT NULL,
    saved_at   timestamptz(3) NOT NULL,
    remind_at  timestamptz(3), -- null once the reminder has fired
    PRIMARY KEY (user_id, message_id)
);
CREATE INDEX saved_message_due_idx ON saved_message (remind_at) WHERE remind_at IS NOT NULL;

-- The inbox's latest reminder of each message or event. These aren't notifications, whose types Semaphore Chat's clients must know.
CREATE TABLE reminder (
    user_id    uuid NOT NULL REFERENCES app_user ON DELETE CASCADE,
    subject_id uuid NOT NULL, -- the message or event, which may have been deleted
    kind       text NOT NULL CHECK (kind IN ('message', 'eventSoon', 'eventMoved', 'eventCanceled')),
    starts_at  timestamptz(3), -- of the event's occurrence
    fired_at   timestamptz(3) NOT NULL,
    read       boolean NOT NULL DEFAULT false,
    PRIMARY KEY (user_id, subject_id)
);
CREATE INDEX reminder_fired_idx ON reminder (fired_at);

-- Which reminders of an event have been sent. Writers lock the event's row.
CREATE TABLE event_reminder (
    event_id       uuid PRIMARY KEY REFERENCES scheduled_event ON DELETE CASCADE,
    reminded_start timestamptz(3), -- the occurrence with this start needs no further reminder
    former_start   timestamptz(3), -- the start before the changes that are yet to be announced
    changed_at     timestamptz(3),
    paused_until   timestamptz(3), -- further changes wait until then
    -- A round sends one reminder to all interested members, in batches. Between rounds, these are null.
    round_kind     text,
    round_start    timestamptz(3),
    round_due_at   timestamptz(3),
    round_after    uuid -- the last user of the previous batch
);
CREATE INDEX event_reminder_pending_idx ON event_reminder (event_id) WHERE round_kind IS NOT NULL OR former_start IS NOT NULL;

-- +goose StatementBegin
CREATE FUNCTION record_event_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO event_reminder AS p (event_id, former_start, changed_at) VALUES (OLD.id, OLD.starts_at, now())
    ON CONFLICT (event_id) DO UPDATE SET former_start = coalesce(p.former_start, OLD.starts_at), changed_at = now();
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER record_event_change AFTER UPDATE OF rescheduled_at ON scheduled_event FOR EACH ROW
    WHEN (OLD.rescheduled_at IS DISTINCT FROM NEW.rescheduled_at) EXECUTE FUNCTION record_event_change();
