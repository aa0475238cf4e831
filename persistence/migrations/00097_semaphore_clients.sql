-- For current clients of Semaphore Chat: further fields of spans, such as flags, and the device of a session.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE refresh_token ADD COLUMN device_id uuid; -- null: the client sends none

-- Like before, but it keeps all fields after aliasId. The pattern can't match in a text, where every quote is escaped.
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
        || coalesce(substring(s::text FROM ',"aliasId":[^,}]*(,.*)$'), '}'), ',' ORDER BY n) || ']')::json
    FROM json_array_elements(spans) WITH ORDINALITY AS list (s, n)
$$;
-- +goose StatementEnd
