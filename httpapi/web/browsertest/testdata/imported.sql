-- Imported messages in #announcements, by two people who have no account. The only stored picture is attached to the first.
INSERT INTO app_user (id, username, display_name, password_hash, placeholder) VALUES
	('00000000-0000-7000-8002-000000000001', 'ada-import', 'Ada Lovelace', '', true),
	('00000000-0000-7000-8002-000000000002', 'grace-import', 'Grace Hopper', '', true);
INSERT INTO membership (id, user_id, community_id)
SELECT gen_random_uuid(), app_user.id, community.id FROM app_user, community WHERE placeholder;
INSERT INTO role_assignment (id, user_id, community_id, role_id)
SELECT gen_random_uuid(), app_user.id, role.community_id, role.id FROM app_user, role WHERE placeholder AND role.name = 'Member' AND role.community_id IS NOT NULL;

INSERT INTO message (id, channel_id, seq, author_id, sent_at, search_text, spans, extra)
SELECT made.id, channel.id, made.n, made.author, now() - interval '1 hour' + made.n * interval '1 minute', lower(made.own || made.fallback),
	json_build_array(
		json_build_object('id', gen_random_uuid(), 'messageId', made.id, 'position', 0, 'type', 'PLAINTEXT', 'text', made.own,
			'userId', null, 'specialKind', null, 'communityId', null, 'aliasId', null),
		json_build_object('id', gen_random_uuid(), 'messageId', made.id, 'position', 1, 'type', 'PLAINTEXT', 'text', made.fallback,
			'userId', null, 'specialKind', null, 'communityId', null, 'aliasId', null)),
	replace(made.extra, '$picture', file.id::text)::json
FROM channel, file, (VALUES
	('00000000-0000-7000-8003-000000000001'::uuid, 1, '00000000-0000-7000-8002-000000000001'::uuid, '', 'Described in words', '{
		"name": "Harbour watch", "bot": true, "fallbackSpans": 1,
		"embeds": [{
			"author": "ci.example.org", "title": "Build 117 failed", "url": "https://ci.example.org/builds/117", "color": 14427686,
			"description": "Three tests of **persistence** fail on main since the last change.\nThe log has more.",
			"fields": [
				{"name": "Branch", "value": "`main`", "inline": true}, {"name": "Took", "value": "4 min 12 s", "inline": true},
				{"name": "Started by", "value": "Ada", "inline": true}, {"name": "First error", "value": "page_test.go:81: got 2 messages, want 3"}
			],
			"thumbnail": {"fileId": "$picture"}, "image": {"fileId": "$picture"},
			"footer": "Harbour CI", "time": "2026-01-02T10:00:00.000Z"
		}, {"title": "Chart of the week", "image": {"url": "https://charts.example.org/a-rather-long-name-of-a-chart/week-31.png"}}]
	}'),
	('00000000-0000-7000-8003-000000000002', 2, '00000000-0000-7000-8002-000000000001', 'The ferry leaves at nine', E'\nForwarded from #harbour',
		'{"fallbackSpans": 1, "forwarded": {"from": "#harbour", "sentAt": "2025-05-03T10:00:00.000Z"}}'),
	('00000000-0000-7000-8003-000000000003', 3, '00000000-0000-7000-8002-000000000002', '', 'Sticker: party owl',
		'{"fallbackSpans": 1, "stickers": [{"name": "party owl", "fileId": "$picture"}, {"name": "waving heron"}]}'),
	('00000000-0000-7000-8003-000000000004', 4, '00000000-0000-7000-8002-000000000002', 'I found a bug', E'\nin words', '{"fallbackSpans": 1}')
) AS made (id, n, author, own, fallback, extra)
WHERE channel.name = 'announcements' ORDER BY made.n;

INSERT INTO message_attachment (id, message_id, file_id) SELECT gen_random_uuid(), message.id, file.id FROM message, file
WHERE message.id IN ('00000000-0000-7000-8003-000000000001', '00000000-0000-7000-8003-000000000003');
