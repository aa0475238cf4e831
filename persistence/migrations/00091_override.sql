-- Permission overrides of channels and categories. Package actors/rules has the rule in Go, and migration 80 says how to
-- call the functions.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE permission_override (
    id          uuid   PRIMARY KEY,
    channel_id  uuid   REFERENCES channel ON DELETE CASCADE,
    category_id uuid   REFERENCES category ON DELETE CASCADE,
    target_id   uuid   NOT NULL, -- the role, the user, or zero for everyone
    role_id     uuid   REFERENCES role ON DELETE CASCADE,
    user_id     uuid   REFERENCES app_user ON DELETE CASCADE,
    allow       text[] NOT NULL,
    deny        text[] NOT NULL,
    CHECK (num_nonnulls(channel_id, category_id) = 1),
    CHECK (num_nonnulls(role_id, user_id) <= 1 AND target_id = coalesce(role_id, user_id, '00000000-0000-0000-0000-000000000000')),
    UNIQUE (channel_id, target_id),
    UNIQUE (category_id, target_id)
);
CREATE INDEX permission_override_role_id_idx ON permission_override (role_id) WHERE role_id IS NOT NULL;
CREATE INDEX permission_override_user_id_idx ON permission_override (user_id) WHERE user_id IS NOT NULL;

-- A channel that an override hides from anyone has is_private set, so that nodes without overrides keep it closed.
-- private_by_override says that this is the only reason, and that channel_membership does not matter.
ALTER TABLE channel
    ADD COLUMN private_by_override boolean NOT NULL DEFAULT false,
    ADD COLUMN view_overridden boolean NOT NULL DEFAULT false, -- false: no override names READ_CHANNEL
    ADD COLUMN view_changed_at timestamptz(3);
CREATE INDEX channel_overridden_idx ON channel (community_id) WHERE view_overridden OR private_by_override;

-- Since when a member sees the channels that a role reveals; null: not known.
ALTER TABLE role_assignment ADD COLUMN assigned_at timestamptz(3);
ALTER TABLE role_assignment ALTER COLUMN assigned_at SET DEFAULT now();

-- One row if a user has READ_CHANNEL or READ_MESSAGE in a channel, otherwise none. It does not decide other permissions.
-- The caller passes the channel's columns, and must have checked that neither it nor its community is deleted.
CREATE FUNCTION channel_permission(of_user uuid, permission text, in_community uuid, in_channel uuid, gated boolean, view_overridden boolean)
RETURNS TABLE (granted boolean) LANGUAGE sql STABLE AS $$
    SELECT true FROM community_permission(of_user, permission) AS p
    WHERE p.community_id = in_community
        AND coalesce(CASE WHEN view_overridden THEN coalesce(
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

CREATE OR REPLACE FUNCTION readable_channels(of_user uuid) RETURNS TABLE (id uuid) LANGUAGE sql STABLE AS $$
    SELECT c.id FROM community co JOIN channel c ON c.community_id = co.id
    CROSS JOIN LATERAL channel_permission(of_user, 'READ_MESSAGE', co.id, c.id, c.is_private AND NOT c.private_by_override, c.view_overridden)
    WHERE co.deleted_at IS NULL AND c.deleted_at IS NULL
$$;

DROP FUNCTION channel_permission(uuid, text, uuid, uuid, boolean); -- no release has used it

-- These two are about membership as the gate.
CREATE OR REPLACE TRIGGER channel_opened BEFORE UPDATE OF is_private, private_by_override ON channel FOR EACH ROW
    WHEN (OLD.is_private AND NOT OLD.private_by_override AND (NOT NEW.is_private OR NEW.private_by_override))
    EXECUTE FUNCTION channel_opened();
CREATE TRIGGER notification_review_gate AFTER UPDATE OF private_by_override ON channel FOR EACH ROW
    WHEN (OLD.private_by_override AND NEW.is_private AND NOT NEW.private_by_override)
    EXECUTE FUNCTION notification_review_channel();

-- If a node without overrides makes a hidden channel public, it is public for all nodes.
-- +goose StatementBegin
CREATE FUNCTION channel_unhidden() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE permission_override SET deny = array_remove(deny, 'READ_CHANNEL') WHERE channel_id = NEW.id AND 'READ_CHANNEL' = ANY (deny);
    IF FOUND THEN
        NEW.preset := 'CUSTOM';
        NEW.permissions_synced := false;
        NEW.view_changed_at := now();
    END IF;
    NEW.private_by_override := false;
    RETURN NEW;
END $$;
-- +goose StatementEnd
CREATE TRIGGER channel_unhidden BEFORE UPDATE OF is_private ON channel FOR EACH ROW
    WHEN (OLD.is_private AND NOT NEW.is_private) EXECUTE FUNCTION channel_unhidden();

-- A member who leaves loses what their overrides allow, as they lose roles and private channels. What they deny stays.
-- +goose StatementBegin
CREATE FUNCTION override_member_left() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE permission_override o SET allow = '{}' FROM lost l
    WHERE o.user_id = l.user_id AND o.allow <> '{}' AND l.community_id = coalesce(
        (SELECT community_id FROM channel WHERE id = o.channel_id), (SELECT community_id FROM category WHERE id = o.category_id));
    IF FOUND THEN
        DELETE FROM permission_override o USING lost l WHERE o.user_id = l.user_id AND o.allow = '{}' AND o.deny = '{}';
    END IF;
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER override_member_left AFTER DELETE ON membership REFERENCING OLD TABLE AS lost
    FOR EACH STATEMENT EXECUTE FUNCTION override_member_left();

-- Getting a role can now hide a channel.
-- +goose StatementBegin
CREATE FUNCTION notification_review_assigned() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notification_review (user_id)
    SELECT DISTINCT a.user_id FROM assigned a
    WHERE EXISTS (SELECT FROM permission_override o WHERE o.role_id = a.role_id AND 'READ_CHANNEL' = ANY (o.deny))
        AND EXISTS (SELECT FROM notification n WHERE n.user_id = a.user_id);
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER notification_review_assigned AFTER INSERT ON role_assignment REFERENCING NEW TABLE AS assigned
    FOR EACH STATEMENT EXECUTE FUNCTION notification_review_assigned();
