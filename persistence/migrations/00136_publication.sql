-- Channels that visitors can read without an account.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE instance_settings
    ADD COLUMN allows_publishing boolean NOT NULL DEFAULT false,
    ADD COLUMN public_contact    text    NOT NULL DEFAULT '';

ALTER TABLE app_user
    ADD COLUMN public_as          text    NOT NULL DEFAULT 'named', -- named, anonymous or hidden
    ADD COLUMN publishes_imported boolean NOT NULL DEFAULT false;

ALTER TABLE channel
    ADD COLUMN publication    jsonb,          -- a protocol.Publication; null: not published
    ADD COLUMN public_periods tstzmultirange; -- when members were told that it is public; only the trigger writes it
CREATE INDEX channel_publication_idx ON channel (community_id) WHERE publication IS NOT NULL;

-- What members write while a published channel is restricted must stay off the web when it opens again.
-- +goose StatementBegin
CREATE FUNCTION record_public_periods() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.public_periods := CASE
        WHEN NEW.publication IS NULL THEN NULL
        WHEN NEW.is_private THEN OLD.public_periods - multirange(tstzrange(now(), NULL))
        ELSE coalesce(OLD.public_periods, '{}') + multirange(tstzrange(now(), NULL))
    END;
    RETURN NEW;
END $$;
-- +goose StatementEnd
CREATE TRIGGER channel_public_periods BEFORE UPDATE OF publication, is_private ON channel
    FOR EACH ROW WHEN (OLD.publication IS NOT NULL OR NEW.publication IS NOT NULL) EXECUTE FUNCTION record_public_periods();
