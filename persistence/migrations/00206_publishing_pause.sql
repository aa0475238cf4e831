-- The time in which the server publishes nothing is a private period of each published channel.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE instance_settings ADD COLUMN publishing_paused_at timestamptz; -- null: publishing is on, or has never been

-- A pause that is going on began with the last change in the audit log. If that entry has expired, the last sign that publishing was
-- on is that a channel was first published.
UPDATE instance_settings SET publishing_paused_at = greatest(
    (SELECT max(created_at) FROM audit_entry WHERE community_id IS NULL AND changes @> '[{"field": "allowsPublishing"}]'),
    (SELECT max(lower(public_periods)) FROM channel))
WHERE NOT allows_publishing;

-- The channels get the pause when it ends. If record_periods looked at the setting instead, it could miss a simultaneous change.
-- +goose StatementBegin
CREATE FUNCTION record_publishing_pause() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    pause tstzmultirange;
BEGIN
    IF NEW.allows_publishing <> OLD.allows_publishing THEN
        NEW.publishing_paused_at := CASE WHEN NOT NEW.allows_publishing THEN coalesce(OLD.publishing_paused_at, now()) END;
    END IF;
    IF OLD.publishing_paused_at IS NOT NULL AND NEW.publishing_paused_at IS NULL THEN
        pause := multirange(tstzrange(least(OLD.publishing_paused_at, now()), now()));
        UPDATE channel SET private_periods = private_periods + public_periods * pause, public_periods = public_periods - pause,
            earlier_until = coalesce(earlier_until, lower(public_periods))
        WHERE public_periods && pause;
    END IF;
    RETURN NEW;
END $$;
-- +goose StatementEnd
CREATE TRIGGER publishing_pause BEFORE UPDATE OF allows_publishing, publishing_paused_at ON instance_settings
    FOR EACH ROW EXECUTE FUNCTION record_publishing_pause();
