-- The order and the settings of roles, and their newer actions. persistence/role_column.go explains how they are read.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE role
    ADD COLUMN granted_actions  text[]  NOT NULL DEFAULT '{}',
    ADD COLUMN withheld_actions text[]  NOT NULL DEFAULT '{}',
    ADD COLUMN position         integer CHECK (position > 0), -- lower is higher; null: the default for its kind
    ADD COLUMN color            text    CHECK (color ~ '^#[0-9a-f]{6}$'),
    ADD COLUMN hoist            boolean NOT NULL DEFAULT true, -- earlier releases give every role a heading in the member list
    ADD COLUMN mentionable      boolean NOT NULL DEFAULT false,
    ADD COLUMN self_assignable  boolean NOT NULL DEFAULT false;

-- Like before, but it keeps the role of a mention.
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
        || coalesce(',"roleId":' || (s -> 'roleId')::text, '')
        || '}', ',' ORDER BY n) || ']')::json
    FROM json_array_elements(spans) WITH ORDINALITY AS list (s, n)
$$;
-- +goose StatementEnd
