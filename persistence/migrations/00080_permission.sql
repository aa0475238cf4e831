-- Who has which permission in a channel. Package actors/rules has the same rule in Go, and
-- TestPermissionsAgreeWithRules compares the two. Change them together.
--
-- Postgres inlines these functions into the calling query, as if they were views with parameters. For that, each must
-- remain one STABLE SELECT that is not STRICT, and a caller must name it in FROM and pass no subquery as an argument.
-- They are not views, because a view prevents later migrations from changing its tables, and a restore from dropping them.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Each community of a user, also a deleted one, and whether the user has a permission in it and so in its public
-- channels. A member who is an instance owner needs no role.
CREATE FUNCTION community_permission(of_user uuid, permission text) RETURNS TABLE (community_id uuid, granted boolean)
LANGUAGE sql STABLE AS $$
    SELECT m.community_id,
        EXISTS (SELECT FROM role_assignment a JOIN role r ON r.id = a.role_id
            WHERE a.user_id = of_user AND a.community_id = m.community_id AND permission = ANY (r.actions))
        OR EXISTS (SELECT FROM app_user u WHERE u.id = of_user AND u.role = 'OWNER')
    FROM membership m WHERE m.user_id = of_user
$$;

-- One row if a user has a permission in a channel, otherwise none. The caller passes the channel's columns, so that it
-- need not be read again for each of many users, and must have checked that neither it nor its community is deleted.
CREATE FUNCTION channel_permission(of_user uuid, permission text, in_community uuid, in_channel uuid, private boolean)
RETURNS TABLE (granted boolean) LANGUAGE sql STABLE AS $$
    SELECT true FROM community_permission(of_user, permission) AS p
    WHERE p.community_id = in_community AND p.granted
        AND (NOT private OR EXISTS (SELECT FROM channel_membership cm WHERE cm.user_id = of_user AND cm.channel_id = in_channel))
$$;

-- The channels whose messages a user may read.
CREATE FUNCTION readable_channels(of_user uuid) RETURNS TABLE (id uuid) LANGUAGE sql STABLE AS $$
    SELECT c.id FROM community co JOIN channel c ON c.community_id = co.id
    CROSS JOIN LATERAL channel_permission(of_user, 'READ_MESSAGE', co.id, c.id, c.is_private)
    WHERE co.deleted_at IS NULL AND c.deleted_at IS NULL
$$;

-- The triggers named notification_review only notice that something which these functions read has changed. The review
-- then asks the functions. This one knew which permission reading needs.
CREATE OR REPLACE TRIGGER notification_review AFTER UPDATE OF actions ON role FOR EACH ROW
    WHEN (NEW.community_id IS NOT NULL AND NOT NEW.actions @> OLD.actions)
    EXECUTE FUNCTION notification_review_role();
