-- 1,000 members of the only community, with their numbers as ids.
INSERT INTO app_user (id, username, password_hash)
SELECT ('00000000-0000-7000-8001-' || lpad(n::text, 12, '0'))::uuid, 'member' || n, 'none' FROM generate_series(1, 1000) AS n;
INSERT INTO membership (id, user_id, community_id)
SELECT gen_random_uuid(), app_user.id, community.id FROM app_user, community WHERE username LIKE 'member%';
INSERT INTO role_assignment (id, user_id, community_id, role_id)
SELECT gen_random_uuid(), membership.user_id, community_id, role.id FROM membership JOIN role USING (community_id)
WHERE role.name = 'Member' ON CONFLICT DO NOTHING;
