-- Imports and the web client have stored the names of hidden channels in mentions. A mention keeps its ID, from which a client gets the
-- name if its user sees the channel. This reads all messages once, and locks only those that it changes.

-- +goose Up
WITH hidden AS MATERIALIZED (
    SELECT c.id::text FROM channel c WHERE c.is_private OR NOT EXISTS (SELECT FROM open_to_members(c.community_id, c.id, false))
), mentioning AS MATERIALIZED (
    SELECT id, spans FROM message WHERE EXISTS (SELECT FROM hidden)
        AND (strpos(spans::text, '"COMMUNITY_MENTION"') > 0 OR strpos(spans::text, '"CHANNEL_MENTION"') > 0)
), span AS (
    SELECT m.id, n, s AS old, CASE
        WHEN s ->> 'type' IN ('COMMUNITY_MENTION', 'CHANNEL_MENTION') AND h.id IS NOT NULL
        THEN regexp_replace(s::text, '"text":"(?:[^"\\]|\\.)*"', '"text":"#private-channel"')::json ELSE s END AS new
    FROM mentioning m CROSS JOIN LATERAL json_array_elements(m.spans) WITH ORDINALITY AS list (s, n)
    LEFT JOIN hidden h ON h.id = coalesce(s ->> 'channelId', s ->> 'communityId')
), changed AS (
    SELECT id, '[' || string_agg(old::text, ',' ORDER BY n) || ']' AS old_spans, '[' || string_agg(new::text, ',' ORDER BY n) || ']' AS spans,
        lower(btrim(string_agg(nullif(new ->> 'text', ''), ' ' ORDER BY n), E' \t\r\n')) AS search_text
    FROM span GROUP BY id HAVING bool_or(new::text <> old::text)
)
UPDATE message m SET spans = c.spans::json, search_text = CASE WHEN m.search_text IS NOT NULL THEN c.search_text END
FROM changed c WHERE m.id = c.id AND m.spans::jsonb = c.old_spans::jsonb; -- unless a running node has edited it meanwhile
