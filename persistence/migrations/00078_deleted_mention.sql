-- Earlier releases removed the ID of a deleted account from its mentions, but left the name. This reads all messages once,
-- and locks only those that it changes.
--
-- An import also stores mentions without an ID: of people who are not in the export. They look the same, so imported
-- messages stay as they are unless an imported user was deleted. A merged placeholder does not count as deleted.

-- +goose Up
UPDATE message m SET spans = message_spans_without_user(m.spans, NULL),
    search_text = message_search_text(message_spans_without_user(m.spans, NULL), m.search_text)
WHERE CASE WHEN strpos(m.spans::text, '"USER_MENTION"') > 0 THEN message_spans_without_user(m.spans, NULL)::text <> m.spans::text END
    AND (NOT EXISTS (SELECT FROM import_row r WHERE r.kind = 'message' AND r.id = m.id)
        OR EXISTS (SELECT FROM import_row r WHERE r.kind = 'app_user' AND NOT EXISTS (SELECT FROM app_user u WHERE u.id = r.id)
            AND NOT EXISTS (SELECT FROM import_row c WHERE c.kind = 'claimed placeholder' AND c.id = r.id)));
