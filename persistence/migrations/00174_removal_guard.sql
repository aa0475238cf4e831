-- Alerts about many removals, and the content of forwards whose originals are in the trash.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE report
    ADD COLUMN removals json,
    DROP CONSTRAINT report_kind_check,
    ADD CONSTRAINT report_kind_check CHECK (kind IN ('message', 'user', 'automod', 'raid', 'removals'));
CREATE INDEX report_removals_idx ON report (subject) WHERE kind = 'removals';

CREATE TABLE trash_forward (
    message_id  uuid PRIMARY KEY REFERENCES message ON DELETE CASCADE,
    original_id uuid NOT NULL REFERENCES message ON DELETE CASCADE,
    spans       json NOT NULL,
    extra       json NOT NULL,
    file_ids    uuid[] NOT NULL
);
CREATE INDEX ON trash_forward (original_id);

-- +goose StatementBegin
CREATE FUNCTION trash_forward_forget_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE trash_forward SET spans = message_spans_without_user(spans, OLD.id) WHERE strpos(spans::text, OLD.id::text) > 0;
    RETURN OLD;
END $$;
-- +goose StatementEnd
CREATE TRIGGER trash_forward_forget_user BEFORE DELETE ON app_user FOR EACH ROW EXECUTE FUNCTION trash_forward_forget_user();
