-- In a community from Discord, reading the chat of a voice channel needs JOIN_CHANNEL. Such a channel always has
-- view_overridden, so that queries, also those of the previous release, ask channel_permission about it.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Postgres doesn't inline PL/pgSQL, so the plans of all queries about reading stay small.
-- +goose StatementBegin
CREATE FUNCTION voice_chat_permission(of_user uuid, in_community uuid, in_channel uuid) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN coalesce(
        (SELECT true FROM community c WHERE c.id = in_community AND NOT c.from_discord),
        (SELECT true FROM app_user u WHERE u.id = of_user AND u.role = 'OWNER'),
        (SELECT 'JOIN_CHANNEL' = ANY (o.allow) FROM permission_override o
            WHERE o.channel_id = in_channel AND o.target_id = of_user AND 'JOIN_CHANNEL' = ANY (o.allow || o.deny)),
        (SELECT bool_or('JOIN_CHANNEL' = ANY (o.allow)) FROM role_assignment a
            JOIN permission_override o ON o.channel_id = in_channel AND o.target_id = a.role_id
            WHERE a.user_id = of_user AND a.community_id = in_community AND 'JOIN_CHANNEL' = ANY (o.allow || o.deny)),
        (SELECT 'JOIN_CHANNEL' = ANY (o.allow) FROM permission_override o
            WHERE o.channel_id = in_channel AND o.target_id = '00000000-0000-0000-0000-000000000000'
                AND 'JOIN_CHANNEL' = ANY (o.allow || o.deny)),
        (SELECT p.granted FROM community_permission(of_user, 'JOIN_CHANNEL') AS p WHERE p.community_id = in_community),
        false);
END $$;
-- +goose StatementEnd

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION channel_permission(of_user uuid, permission text, in_community uuid, in_channel uuid, gated boolean,
    view_overridden boolean) RETURNS TABLE (granted boolean) LANGUAGE sql STABLE AS $$
    SELECT true FROM community_permission(of_user, permission) AS p
    WHERE p.community_id = in_community
        AND coalesce(CASE WHEN view_overridden THEN coalesce(
            CASE WHEN permission = 'READ_MESSAGE' THEN (
                SELECT nullif(voice_chat_permission(of_user, in_community, in_channel), true)
                FROM channel v WHERE v.id = in_channel AND v.type = 'VOICE') END,
            (SELECT true FROM app_user u WHERE u.id = of_user AND u.role = 'OWNER'),
            (SELECT 'READ_CHANNEL' = ANY (o.allow) FROM permission_override o
                WHERE o.channel_id = in_channel AND o.target_id = of_user AND 'READ_CHANNEL' = ANY (o.allow || o.deny)),
            (SELECT bool_or('READ_CHANNEL' = ANY (o.allow)) FROM role_assignment a
                JOIN permission_override o ON o.channel_id = in_channel AND o.target_id = a.role_id
                WHERE a.user_id = of_user AND a.community_id = in_community AND 'READ_CHANNEL' = ANY (o.allow || o.deny)),
            (SELECT 'READ_CHANNEL' = ANY (o.allow) FROM permission_override o
                WHERE o.channel_id = in_channel AND o.target_id = '00000000-0000-0000-0000-000000000000'
                    AND 'READ_CHANNEL' = ANY (o.allow || o.deny))
        ) END, p.granted)
        AND (NOT gated OR EXISTS (SELECT FROM channel_membership cm WHERE cm.user_id = of_user AND cm.channel_id = in_channel))
$$;
-- +goose StatementEnd

-- +goose StatementBegin
CREATE FUNCTION channel_voice_chat() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.view_overridden := EXISTS (SELECT FROM community c WHERE c.id = NEW.community_id AND c.from_discord);
    RETURN NEW;
END $$;
-- +goose StatementEnd
CREATE TRIGGER channel_voice_chat BEFORE INSERT OR UPDATE OF view_overridden ON channel FOR EACH ROW
    WHEN (NEW.type = 'VOICE' AND NOT NEW.view_overridden) EXECUTE FUNCTION channel_voice_chat();

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION notification_review_assigned() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notification_review (user_id)
    SELECT DISTINCT a.user_id FROM assigned a
    WHERE EXISTS (SELECT FROM permission_override o WHERE o.role_id = a.role_id AND o.deny && '{READ_CHANNEL,JOIN_CHANNEL}')
        AND EXISTS (SELECT FROM notification n WHERE n.user_id = a.user_id);
    RETURN NULL;
END $$;
-- +goose StatementEnd

CREATE TRIGGER notification_review_join AFTER UPDATE OF actions ON role FOR EACH ROW
    WHEN (NEW.community_id IS NOT NULL AND 'JOIN_CHANNEL' = ANY (OLD.actions) AND 'JOIN_CHANNEL' <> ALL (NEW.actions)
        AND NOT lost_sight_is_known())
    EXECUTE FUNCTION notification_review_role();

WITH changed AS (
    UPDATE channel c SET view_overridden = true FROM community co
    WHERE co.id = c.community_id AND co.from_discord AND c.type = 'VOICE' RETURNING c.id
)
INSERT INTO notification_review (channel_id) SELECT id FROM changed;
