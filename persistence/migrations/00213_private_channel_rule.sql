-- A private channel opens to the members on its list whatever their roles say, and to the roles that it allows. No one gains or
-- loses a channel by this. It is apart from the new columns, whose locks would stop the running nodes meanwhile.

-- +goose Up
-- These calls still have the earlier rule.
UPDATE channel_membership cm SET follows_roles = true FROM channel c
WHERE c.id = cm.channel_id AND c.is_private AND NOT c.private_by_override AND NOT (
    EXISTS (SELECT FROM channel_permission(cm.user_id, 'READ_CHANNEL', c.community_id, c.id, false, c.view_overridden))
    AND EXISTS (SELECT FROM channel_permission(cm.user_id, 'READ_MESSAGE', c.community_id, c.id, false, c.view_overridden)));

-- The roles of kicked members aren't known until they return.
UPDATE trash_row SET content = content || '{"follows_roles": true}' WHERE source = 'channel_membership';

CREATE OR REPLACE FUNCTION channel_permission(
    of_user uuid, permission text, in_community uuid, in_channel uuid, gated boolean, view_overridden boolean
) RETURNS TABLE (granted boolean) LANGUAGE sql STABLE AS $$
    SELECT true FROM community_permission(of_user, permission) AS p
    WHERE p.community_id = in_community
        AND coalesce(
            CASE WHEN view_overridden THEN coalesce(
                CASE WHEN permission = 'READ_MESSAGE' THEN (
                    SELECT nullif(voice_chat_permission(of_user, in_community, in_channel), true)
                    FROM channel v WHERE v.id = in_channel AND v.type = 'VOICE') END,
                (SELECT true FROM app_user u WHERE u.id = of_user AND u.role = 'OWNER'),
                (SELECT 'READ_CHANNEL' = ANY (o.allow) FROM permission_override o
                    WHERE o.channel_id = in_channel AND o.target_id = of_user AND 'READ_CHANNEL' = ANY (o.allow || o.deny))
            ) END,
            CASE WHEN gated THEN (
                SELECT true FROM channel_membership cm WHERE cm.user_id = of_user AND cm.channel_id = in_channel AND NOT cm.follows_roles
            ) END,
            CASE WHEN view_overridden THEN coalesce(
                (SELECT bool_or('READ_CHANNEL' = ANY (o.allow)) FROM role_assignment a
                    JOIN permission_override o ON o.channel_id = in_channel AND o.target_id = a.role_id
                    WHERE a.user_id = of_user AND a.community_id = in_community AND 'READ_CHANNEL' = ANY (o.allow || o.deny)),
                (SELECT 'READ_CHANNEL' = ANY (o.allow) FROM permission_override o
                    WHERE o.channel_id = in_channel AND o.target_id = '00000000-0000-0000-0000-000000000000'
                        AND 'READ_CHANNEL' = ANY (o.allow || o.deny))
            ) END,
            p.granted)
        AND (NOT gated
            OR (SELECT true FROM channel_membership cm WHERE cm.user_id = of_user AND cm.channel_id = in_channel)
            OR view_overridden AND (SELECT true FROM channel opened
                JOIN permission_override o ON o.channel_id = in_channel AND o.target_id = ANY (opened.open_roles)
                JOIN role_assignment a ON a.user_id = of_user AND a.community_id = in_community AND a.role_id = o.target_id
                WHERE opened.id = in_channel AND 'READ_CHANNEL' = ANY (o.allow) LIMIT 1))
$$;
