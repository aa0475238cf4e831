-- A shorter retention period waits before it applies: see persistence/retention_pending.go.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE pending_retention (
    target_id     uuid             NOT NULL, -- in instance_settings, community or channel
    kind          text COLLATE "C" NOT NULL CHECK (kind IN ('message', 'file', 'log')),
    days          integer          NOT NULL CHECK (days > 0),
    waiting_since timestamptz(3)   NOT NULL DEFAULT now(),
    PRIMARY KEY (target_id, kind)
);

-- Its argument is the kind of period.
-- +goose StatementBegin
CREATE FUNCTION delay_shorter_retention() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    period   text    := TG_ARGV[0] || '_retention_days';
    old_days integer := to_jsonb(OLD) ->> period;
    new_days integer := to_jsonb(NEW) ->> period;
BEGIN
    IF new_days IS NULL OR new_days >= old_days OR current_setting('rookery.apply_retention', true) = 'on' THEN
        DELETE FROM pending_retention WHERE target_id = NEW.id AND kind = TG_ARGV[0];
        RETURN NEW;
    END IF;
    INSERT INTO pending_retention AS p (target_id, kind, days) VALUES (NEW.id, TG_ARGV[0], new_days)
    ON CONFLICT (target_id, kind) DO UPDATE
        SET days = new_days, waiting_since = CASE WHEN new_days < p.days THEN now() ELSE p.waiting_since END;
    RETURN jsonb_populate_record(NEW, jsonb_build_object(period, old_days));
END $$;
-- +goose StatementEnd

CREATE TRIGGER message_retention BEFORE UPDATE OF message_retention_days ON instance_settings
    FOR EACH ROW EXECUTE FUNCTION delay_shorter_retention('message');
CREATE TRIGGER file_retention BEFORE UPDATE OF file_retention_days ON instance_settings
    FOR EACH ROW EXECUTE FUNCTION delay_shorter_retention('file');
CREATE TRIGGER log_retention BEFORE UPDATE OF log_retention_days ON instance_settings
    FOR EACH ROW EXECUTE FUNCTION delay_shorter_retention('log');
CREATE TRIGGER message_retention BEFORE UPDATE OF message_retention_days ON community
    FOR EACH ROW EXECUTE FUNCTION delay_shorter_retention('message');
CREATE TRIGGER file_retention BEFORE UPDATE OF file_retention_days ON community
    FOR EACH ROW EXECUTE FUNCTION delay_shorter_retention('file');
CREATE TRIGGER log_retention BEFORE UPDATE OF log_retention_days ON community
    FOR EACH ROW EXECUTE FUNCTION delay_shorter_retention('log');
CREATE TRIGGER message_retention BEFORE UPDATE OF message_retention_days ON channel
    FOR EACH ROW EXECUTE FUNCTION delay_shorter_retention('message');
CREATE TRIGGER file_retention BEFORE UPDATE OF file_retention_days ON channel
    FOR EACH ROW EXECUTE FUNCTION delay_shorter_retention('file');
