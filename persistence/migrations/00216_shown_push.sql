-- What the Android app of Semaphore Chat may still show, so that only those phones get a push that clears it.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE shown_push (
    subscription_id uuid NOT NULL REFERENCES push_subscription (id) ON DELETE CASCADE,
    subject_id      uuid NOT NULL, -- of a channel, a group or a friendship; it's also cleared when that is gone
    kind            text NOT NULL CHECK (kind IN ('channel', 'directMessage', 'friendRequest')),
    sent_at         timestamptz(3) NOT NULL, -- of the newest notification
    notification_id uuid, -- the newest
    alert_seq       bigint NOT NULL DEFAULT 0, -- of the newest unread message that was pushed without a notification row
    PRIMARY KEY (subscription_id, subject_id)
);
CREATE INDEX shown_push_friendship_idx ON shown_push (subject_id) WHERE kind = 'friendRequest';
