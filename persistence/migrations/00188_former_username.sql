-- Usernames that their users have given up, and statuses that expire.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE app_user ADD COLUMN status_expires_at timestamptz(3);
CREATE INDEX app_user_status_expires_at_idx ON app_user (status_expires_at) WHERE status_expires_at IS NOT NULL;

CREATE TABLE former_username (
    id         uuid           PRIMARY KEY DEFAULT gen_random_uuid(),
    user_id    uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    username   text COLLATE "C" NOT NULL, -- in lower case
    expires_at timestamptz(3) NOT NULL
);
CREATE INDEX former_username_user_id_idx ON former_username (user_id);
CREATE INDEX former_username_username_idx ON former_username (username);

-- This runs after the row is stored: the unique index has then waited for a transaction that is giving up the name.
-- +goose StatementBegin
CREATE FUNCTION refuse_former_username() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF EXISTS (SELECT FROM former_username WHERE username = lower(NEW.username) AND user_id <> NEW.id AND expires_at > now()) THEN
        RAISE unique_violation USING CONSTRAINT = 'app_user_username_key', MESSAGE = 'the username is reserved';
    END IF;
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER refuse_former_username AFTER INSERT OR UPDATE OF username ON app_user FOR EACH ROW
    EXECUTE FUNCTION refuse_former_username();

-- Now also with former usernames.
-- +goose StatementBegin
CREATE OR REPLACE FUNCTION copies_forget_user() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    id_field text := '"userId":"' || OLD.id || '"';
    mention  text;
BEGIN
    UPDATE report SET evidence = message_spans_without_user(evidence, OLD.id) WHERE strpos(evidence::text, id_field) > 0;
    DELETE FROM private_answer WHERE strpos(message::text, id_field) > 0;

    SELECT '@(?:' || string_agg(regexp_replace(substr(quoted, 2, length(quoted) - 2), '[][\\^$.|?*+(){}]', '\\\&', 'g'), '|') || ')(?![[:alnum:]_-])'
    INTO mention
    FROM (SELECT OLD.username UNION SELECT OLD.display_name UNION SELECT nickname FROM membership WHERE user_id = OLD.id
        UNION SELECT username FROM former_username WHERE user_id = OLD.id) AS known (name),
        replace(replace(replace(to_json(name)::text, '&', '\u0026'), '<', '\u003c'), '>', '\u003e') AS quoted
    WHERE name = OLD.username OR name NOT IN ('', 'everyone', 'here', 'channel') -- anyone can take another user's name
        AND NOT EXISTS (SELECT FROM app_user other WHERE other.id <> OLD.id AND name IN (other.username, other.display_name));
    UPDATE report SET evidence = regexp_replace(evidence::text, mention, '@Deleted user', 'g')::json,
        automod = regexp_replace(automod::text, mention, '@Deleted user', 'g')::json
    WHERE kind = 'automod' AND (evidence::text ~ mention OR automod::text ~ mention);
    RETURN OLD;
END $$;
-- +goose StatementEnd
