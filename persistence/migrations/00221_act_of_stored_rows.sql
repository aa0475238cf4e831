-- Gives the stored sanctions their acts. This is separate from the previous migration, whose locks stop every change in a community.

-- +goose Up
-- With two conditions on audit_entry, Postgres would expect no row from the first, and read the whole table for each row in the second.
SELECT adopt_moderation_entry(l) FROM moderation_log l WHERE NOT EXISTS (SELECT FROM audit_entry e WHERE coalesce(e.log_id, e.id) = l.id)
ORDER BY l.created_at, l.id;

SELECT adopt_staff_message(s) FROM staff_message s WHERE s.act_ids IS NULL AND s.kind IN ('warning', 'timeout', 'kick', 'ban')
ORDER BY s.created_at, s.id;

-- A later import must know these entries, also when they have expired.
UPDATE import_row SET kind = 'audit_entry' WHERE kind = 'moderation_log';

-- An account in the trash gets the new entries back.
INSERT INTO trash_row (item_id, source, content)
SELECT t.item_id, CASE t.source WHEN 'moderation_log.moderator_id' THEN 'audit_entry.actor_id' ELSE 'audit_entry.user_id' END, t.content
FROM trash_row t JOIN audit_entry e ON e.id::text = t.content ->> 'id'
WHERE t.source IN ('moderation_log.moderator_id', 'moderation_log.target_user_id');
