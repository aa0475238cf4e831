-- Without triggers and foreign keys, this takes a fraction of the time.
SET session_replication_role = replica;
SET work_mem = '128MB';

CREATE TABLE meter.member AS SELECT n, gen_random_uuid() AS id FROM generate_series(0, @members::int - 1) AS n;
CREATE TABLE meter.color AS SELECT n, gen_random_uuid() AS id FROM generate_series(0, 50) AS n;
-- A tenth of the channels is hidden from most members, and a tenth is read-only for them.
CREATE TABLE meter.room AS
SELECT n, gen_random_uuid() AS id, CASE n % 20 / 2 WHEN 8 THEN 'CREATE_MESSAGE' WHEN 9 THEN 'READ_CHANNEL' END AS restricted
FROM generate_series(0, @channels::int - 1) AS n;
CREATE TABLE meter.general AS
SELECT id, (SELECT coalesce(max(seq), 0) FROM message WHERE channel_id = c.id) AS seq
FROM channel c WHERE community_id = @community::uuid AND name = 'general';
ANALYZE meter.member, meter.color, meter.room, meter.general;

INSERT INTO app_user (id, username, display_name, password_hash, last_seen)
SELECT id, 'member' || n, initcap(translate(left(md5(n::text), 8), '0123456789', 'iournstlmk')), 'none', now() - interval '1 month'
FROM meter.member;
INSERT INTO user_notification_settings (id, user_id) SELECT gen_random_uuid(), id FROM meter.member;
INSERT INTO membership (id, user_id, community_id, joined_at, pending, nickname, folded_nickname)
SELECT gen_random_uuid(), id, @community::uuid, now() - interval '3 years' + n * interval '1 second', false, nickname, lower(nickname)
FROM meter.member, LATERAL (SELECT CASE WHEN n % 10 = 0 THEN 'Nick ' || n END AS nickname) AS given;
INSERT INTO channel_membership (id, user_id, channel_id, joined_at)
SELECT gen_random_uuid(), m.id, g.id, now() - interval '3 years' FROM meter.member m, meter.general g;

INSERT INTO role (id, name, community_id, actions, color, position)
SELECT id, 'color' || n, @community::uuid, '{READ_CHANNEL,READ_MESSAGE,CREATE_REACTION}', '#' || left(md5(n::text), 6), 30 + n FROM meter.color;
INSERT INTO role_assignment (id, user_id, community_id, role_id, assigned_at)
SELECT gen_random_uuid(), user_id, @community::uuid, role_id, NULL FROM (
    SELECT m.id, r.id FROM meter.member m, role r WHERE r.community_id = @community::uuid AND r.kind = 'MEMBER'
    UNION ALL SELECT m.id, c.id FROM meter.member m JOIN meter.color c ON c.n = 1 + m.n % 50
    UNION ALL SELECT m.id, c.id FROM meter.member m JOIN meter.color c ON c.n = 0 AND m.n < 40
) AS a (user_id, role_id);

INSERT INTO channel (id, name, community_id, position, created_at, preset, is_private, private_by_override, view_overridden)
SELECT id, 'room' || n, @community::uuid, 100 + n, now() - interval '3 years' + n * interval '1 hour',
    CASE WHEN restricted IS NULL THEN 'NORMAL' ELSE 'CUSTOM' END, hidden, hidden, hidden
FROM meter.room, LATERAL (SELECT restricted IS NOT DISTINCT FROM 'READ_CHANNEL' AS hidden) AS h;
INSERT INTO permission_override (id, channel_id, target_id, role_id, allow, deny)
SELECT gen_random_uuid(), id, '00000000-0000-0000-0000-000000000000', NULL, '{}', ARRAY[restricted] FROM meter.room WHERE restricted IS NOT NULL
UNION ALL
SELECT gen_random_uuid(), r.id, c.id, c.id, ARRAY[restricted], '{}' FROM meter.room r JOIN meter.color c ON c.n IN (0, 1 + r.n / 20)
WHERE restricted IS NOT NULL;

-- The channels take turns, so that no page has two messages of one of them. Every tenth message goes to general.
CREATE TABLE meter.post AS
SELECT n, ('00000001-0000-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid AS id, channel_id, author_id,
    first_seq + row_number() OVER (PARTITION BY channel_id ORDER BY n) AS seq,
    now() - interval '1 hour' - interval '730 days' * (1 - n / @messages::float8) AS sent_at
FROM (
    SELECT p.n, m.id AS author_id, CASE WHEN p.n % 10 = 0 THEN g.id ELSE r.id END AS channel_id, CASE WHEN p.n % 10 = 0 THEN g.seq ELSE 0 END AS first_seq
    FROM generate_series(1, @messages::bigint) AS p (n) CROSS JOIN meter.general g
    JOIN meter.room r ON r.n = (p.n - p.n / 10) % @channels::int JOIN meter.member m ON m.n = p.n * 7919 % @members::int
) AS placed ORDER BY n;
ANALYZE meter.post;
INSERT INTO message (id, channel_id, seq, author_id, sent_at, pending_attachments, search_text, spans)
SELECT id, channel_id, seq, author_id, sent_at, 0, text,
    ('[{"id":"' || id || '","messageId":"' || id || '","position":0,"type":"PLAINTEXT","text":"' || text
        || '","userId":null,"specialKind":null,"communityId":null,"aliasId":null}]')::json
FROM meter.post, LATERAL (SELECT 'what do you all think about the plan for topic' || n % 1000 || ' and number' || n AS text) AS t;
INSERT INTO message_reaction (id, message_id, emoji, user_id) SELECT id, id, '👍', author_id FROM meter.post WHERE n % 7 = 0;

CREATE TABLE meter.read AS
SELECT DISTINCT ON (channel_id) * FROM meter.post WHERE sent_at < now() - interval '1 month' ORDER BY channel_id, seq DESC;
INSERT INTO read_receipt (id, user_id, channel_id, last_read_message_id, last_read_seq, last_read_sent_at, last_read_at)
SELECT gen_random_uuid(), user_id, channel_id, id, seq, sent_at, sent_at FROM (
    SELECT m.id AS user_id, r.* FROM meter.member m, meter.read r WHERE m.n < 100
    UNION ALL SELECT m.id, r.* FROM meter.member m, meter.read r JOIN meter.general g ON g.id = r.channel_id WHERE m.n >= 100
) AS r ORDER BY channel_id;

-- Two announcements to all members, and a mention for every fifth member.
INSERT INTO notification (id, user_id, type, message_id, channel_id, author_id, created_at)
SELECT gen_random_uuid(), user_id, 'USER_MENTION', id, channel_id, author_id, now() - interval '1 day' FROM (
    SELECT m.id AS user_id, p.* FROM meter.member m, (SELECT * FROM meter.post WHERE n % 10 = 0 ORDER BY n DESC LIMIT 2) AS p
    UNION ALL SELECT m.id, p.* FROM meter.member m JOIN meter.post p ON p.n = @messages::int - 21 - m.n
        JOIN meter.room r ON r.id = p.channel_id AND r.restricted IS NULL WHERE m.n % 5 = 0
) AS n;

DROP TABLE meter.post, meter.read;

RESET session_replication_role;
ANALYZE
