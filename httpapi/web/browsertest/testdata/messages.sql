-- 100,000 messages in #announcements, one every ten minutes, with their numbers as ids. Some have several lines. Around
-- the middle every tenth has the only stored picture attached, without its width and height.
INSERT INTO message (id, channel_id, seq, author_id, sent_at, spans)
SELECT made.id, channel.id, n, app_user.id, '2020-01-01'::timestamptz + n * interval '10 minutes',
	('[{"id":"' || made.id || '","messageId":"' || made.id || '","position":0,"type":"PLAINTEXT","text":"Message ' || n || repeat(' goes on', n * 7 % 40)
		|| '","userId":null,"specialKind":null,"communityId":null,"aliasId":null}]')::json
FROM channel, app_user, generate_series(1, 100000) AS n,
	LATERAL (SELECT ('00000000-0000-7000-8000-' || lpad(n::text, 12, '0'))::uuid AS id) AS made
WHERE channel.name = 'announcements' AND app_user.username = 'bea';
UPDATE file SET width = 0, height = 0;
INSERT INTO message_attachment (id, message_id, file_id) SELECT gen_random_uuid(), message.id, file.id FROM message, file
WHERE seq BETWEEN 49800 AND 50100 AND seq % 10 = 0;
-- Nothing is left to do for the search.
INSERT INTO search_state (context_id, indexed_seq) SELECT id, 100000 FROM channel WHERE name = 'announcements';
