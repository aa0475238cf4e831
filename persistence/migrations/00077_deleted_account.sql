-- What stays of a deleted account for a while, and the removal of its name from mentions.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Until expires_at nobody can register the username. The ID salts its hash.
CREATE TABLE deleted_account (
    id            uuid           PRIMARY KEY,
    username_hash bytea          NOT NULL,
    expires_at    timestamptz(3) NOT NULL
);

CREATE FUNCTION username_hash(account uuid, username text) RETURNS bytea LANGUAGE sql STABLE AS $$
    SELECT sha256(uuid_send(account) || convert_to(username, 'UTF8'))
$$;

-- A trigger, so that it also covers deletions by nodes of the previous release. Nobody has logged in as a placeholder.
-- +goose StatementBegin
CREATE FUNCTION record_deleted_account() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO deleted_account (id, username_hash, expires_at)
    VALUES (OLD.id, username_hash(OLD.id, OLD.username), now() + interval '30 days') ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;
-- +goose StatementEnd

CREATE TRIGGER record_deleted_account AFTER DELETE ON app_user FOR EACH ROW WHEN (NOT OLD.placeholder)
    EXECUTE FUNCTION record_deleted_account();

-- Spans in which the mentions of a user have lost the ID and the name. If mentioned is null, the mentions that have no ID
-- lose the name. Within the text of a span every quote is escaped, so the patterns find nothing there.
-- +goose StatementBegin
CREATE FUNCTION message_spans_without_user(spans json, mentioned uuid) RETURNS json LANGUAGE sql IMMUTABLE AS $$
    SELECT replace(
        regexp_replace(spans::text, '"type":"USER_MENTION","text":(?:null|"(?:[^"\\]|\\.)*"),' || field,
            '"type":"USER_MENTION","text":"@Deleted user","userId":null', 'g'),
        field, '"userId":null')::json
    FROM (SELECT '"userId":' || coalesce('"' || mentioned || '"', 'null')) AS id (field)
$$;
-- +goose StatementEnd

-- The search text for spans: the given one, unless they mention a deleted user, whose name that text may still have.
-- +goose StatementBegin
CREATE FUNCTION message_search_text(spans json, given text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
    IF given IS NULL OR spans IS NULL OR strpos(spans::text, '"text":"@Deleted user","userId":null') = 0 THEN
        RETURN given;
    END IF;
    RETURN (SELECT lower(btrim(string_agg(nullif(s ->> 'text', ''), ' ' ORDER BY n), E' \t\r\n'))
        FROM json_array_elements(spans) WITH ORDINALITY AS list (s, n));
END $$;
-- +goose StatementEnd

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION message_span_forget_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE message m SET spans = message_spans_without_user(m.spans, OLD.id),
        search_text = message_search_text(message_spans_without_user(m.spans, OLD.id), m.search_text)
    WHERE m.id = ANY (ARRAY (SELECT named.message_id FROM message_mention named WHERE named.user_id = OLD.id));
    RETURN OLD;
END $$;
-- +goose StatementEnd

-- Like before, but a client that still knows a deleted user cannot bring the name back, for example with an edit.
-- +goose StatementBegin
CREATE OR REPLACE FUNCTION message_spans_known(spans json) RETURNS json LANGUAGE sql STABLE AS $$
    SELECT ('[' || string_agg(
        '{"id":' || (s -> 'id')::text || ',"messageId":' || (s -> 'messageId')::text || ',"position":' || (s -> 'position')::text
        || ',"type":' || (s -> 'type')::text
        || ',"text":' || coalesce((SELECT '"@Deleted user"' FROM deleted_account d
            WHERE d.id = (s ->> 'userId')::uuid AND s ->> 'type' = 'USER_MENTION'), (s -> 'text')::text)
        || ',"userId":' || coalesce('"' || (SELECT u.id FROM app_user u WHERE u.id = (s ->> 'userId')::uuid) || '"', 'null')
        || ',"specialKind":' || (s -> 'specialKind')::text || ',"communityId":' || (s -> 'communityId')::text
        || ',"aliasId":' || coalesce('"' || (SELECT a.id FROM alias_group a WHERE a.id = (s ->> 'aliasId')::uuid) || '"', 'null')
        || '}', ',' ORDER BY n) || ']')::json
    FROM json_array_elements(spans) WITH ORDINALITY AS list (s, n)
$$;
-- +goose StatementEnd
