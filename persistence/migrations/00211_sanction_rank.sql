-- A sanction keeps the roles that its user had, because lifting it needs a higher rank than those, also after the user has lost them.
-- Triggers record them, so that the sanctions of older nodes and of imports have them too.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- There is no foreign key: a deleted role can return from the trash.
ALTER TABLE community_ban ADD COLUMN user_role_ids uuid[];
ALTER TABLE community_timeout ADD COLUMN user_role_ids uuid[];
ALTER TABLE community_voice_mute ADD COLUMN user_role_ids uuid[];
ALTER TABLE community_voice_deafen ADD COLUMN user_role_ids uuid[];

-- +goose StatementBegin
CREATE FUNCTION sanction_keeps_roles() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP = 'UPDATE' THEN
        -- A ban or timeout reuses the row of the previous one, whose roles count only if it was still in force.
        IF OLD.expires_at <= NEW.created_at OR to_jsonb(OLD) @> '{"active": false}' THEN
            NEW.user_role_ids := NULL;
        END IF;
    END IF;
    NEW.user_role_ids := ARRAY (
        SELECT role_id FROM role_assignment WHERE user_id = NEW.user_id AND community_id = NEW.community_id
        UNION SELECT unnest(NEW.user_role_ids));
    RETURN NEW;
END $$;
-- +goose StatementEnd

CREATE TRIGGER sanction_keeps_roles BEFORE INSERT OR UPDATE OF created_at, user_id ON community_ban
    FOR EACH ROW EXECUTE FUNCTION sanction_keeps_roles();
CREATE TRIGGER sanction_keeps_roles BEFORE INSERT OR UPDATE OF created_at, user_id ON community_timeout
    FOR EACH ROW EXECUTE FUNCTION sanction_keeps_roles();
CREATE TRIGGER sanction_keeps_roles BEFORE INSERT ON community_voice_mute FOR EACH ROW EXECUTE FUNCTION sanction_keeps_roles();
CREATE TRIGGER sanction_keeps_roles BEFORE INSERT ON community_voice_deafen FOR EACH ROW EXECUTE FUNCTION sanction_keeps_roles();

-- Stored sanctions get the roles that their user has, or has lost by a kick or ban that is still in the trash.
-- +goose StatementBegin
DO $$
DECLARE
    sanctions text;
BEGIN
    FOREACH sanctions IN ARRAY ARRAY['community_ban', 'community_timeout', 'community_voice_mute', 'community_voice_deafen'] LOOP
        EXECUTE format($update$
            UPDATE %1$I s SET user_role_ids = held.role_ids FROM (
                SELECT id, array_agg(DISTINCT role_id) AS role_ids FROM (
                    SELECT s.id, a.role_id FROM %1$I s JOIN role_assignment a USING (user_id, community_id)
                    UNION ALL SELECT s.id, (t.content ->> 'role_id')::uuid FROM %1$I s
                    JOIN trash_row t ON t.user_id = s.user_id AND t.source = 'role_assignment'
                    JOIN trash_item i ON i.id = t.item_id AND i.community_id = s.community_id AND i.kind IN ('KICK', 'BAN')
                ) AS roles GROUP BY id
            ) AS held WHERE held.id = s.id$update$, sanctions);
    END LOOP;
END $$;
-- +goose StatementEnd

-- A warning is an entry of the audit log. This comes last, because every change in a community waits for that table.
ALTER TABLE audit_entry ADD COLUMN user_role_ids uuid[];
CREATE TRIGGER sanction_keeps_roles BEFORE INSERT ON audit_entry
    FOR EACH ROW WHEN (NEW.kind = 'moderation.warn') EXECUTE FUNCTION sanction_keeps_roles();
