-- Sending limits replace the default rule on repeated messages, and the default raid detection no longer holds newcomers.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TEMPORARY TABLE default_name (language, repeats, allowance) ON COMMIT DROP AS VALUES
    ('ar', 'الرسائل المكررة', 'حدود الإرسال'),
    ('de', 'Wiederholte Nachrichten', 'Sendelimits'),
    ('en', 'Repeated messages', 'Sending limits'),
    ('es', 'Mensajes repetidos', 'Límites de envío'),
    ('fr', 'Messages répétés', 'Limites d’envoi'),
    ('ja', '同じメッセージの連投', '送信制限'),
    ('pt', 'Mensagens repetidas', 'Limites de envio'),
    ('ru', 'Повторы сообщений', 'Лимиты отправки'),
    ('zh', '重复消息', '发送限制');

-- The untouched default rules, also in the trash. skipNames has no effect on this kind.
WITH stored AS (
    SELECT id, settings FROM automod_rule
    UNION ALL SELECT id, content -> 'settings' FROM trash_row WHERE source = 'automod_rule'
), replaced AS (
    SELECT id, settings - '{limit,skipShort,removeCopies,timeoutSeconds}'::text[]
        || jsonb_build_object('kind', 'ALLOWANCE', 'name', allowance) AS settings
    FROM stored JOIN default_name ON repeats = settings ->> 'name'
    WHERE settings - '{name,enabled,exemptRoleIds,skipNames}'::text[] = '{"kind": "REPEATS", "limit": 3, "skipShort": true,
        "removeCopies": true, "timeoutSeconds": 3600, "block": true, "alert": true}'
), trashed AS (
    UPDATE trash_row t SET content = jsonb_set(t.content, '{settings}', replaced.settings) FROM replaced WHERE t.id = replaced.id
    RETURNING t.item_id, replaced.settings
), renamed AS (
    UPDATE trash_item i SET name = trashed.settings ->> 'name' FROM trashed WHERE i.id = trashed.item_id
)
UPDATE automod_rule r SET settings = replaced.settings FROM replaced WHERE r.id = replaced.id;

-- A moderator's rule on repeated messages no longer counts pings. Sending limits with the same exemptions take that over.
INSERT INTO automod_rule (id, community_id, settings)
SELECT DISTINCT ON (c.id) gen_random_uuid(), c.id, jsonb_strip_nulls(jsonb_build_object(
    'name', coalesce(n.allowance, 'Sending limits'), 'kind', 'ALLOWANCE', 'enabled', true, 'block', true, 'alert', true,
    'exemptRoleIds', r.settings -> 'exemptRoleIds', 'exemptChannelIds', r.settings -> 'exemptChannelIds'))
FROM automod_rule r JOIN community c ON c.id = r.community_id LEFT JOIN default_name n ON n.language = split_part(c.language, '-', 1)
WHERE r.settings @> '{"kind": "REPEATS", "enabled": true}' AND c.audience IS DISTINCT FROM 'KNOWN'
    AND (SELECT count(*) < 20 AND NOT bool_or(settings ->> 'kind' = 'ALLOWANCE') FROM automod_rule WHERE community_id = c.id)
ORDER BY c.id, r.created_at, r.id;

-- The default was 30 joins before 1.2.0. An admin who has tuned the window or the automatic lockdown keeps the settings.
UPDATE raid_protection SET join_threshold = 100, message_threshold = 20, hold_newcomers = false
WHERE NOT detection_chosen AND join_threshold IN (30, 100) AND message_threshold = 5 AND hold_newcomers
    AND window_seconds = 60 AND lockdown_seconds = 3600 AND NOT pause_invites;

-- Seven answers make today's members established, also those whose accounts are in the trash.
UPDATE trash_row SET content = content || '{"answers": 7}' WHERE source = 'newcomer';
ALTER TABLE newcomer ADD COLUMN answers integer NOT NULL DEFAULT 7;
ALTER TABLE newcomer ALTER COLUMN answers SET DEFAULT 0;
