-- In a community whose roles come from Discord, managing a channel needs seeing it, and "Member" can be an ordinary role.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE community ADD COLUMN from_discord boolean NOT NULL DEFAULT false;

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION role_kind_from_name() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.is_default := NEW.is_default OR NEW.community_id IS NOT NULL AND NEW.name = 'Member'
        AND NOT EXISTS (SELECT FROM community c WHERE c.id = NEW.community_id AND c.from_discord);
    NEW.kind := CASE
        WHEN NOT NEW.is_default THEN NULL
        WHEN NEW.kind IS NOT NULL THEN NEW.kind
        WHEN NEW.community_id IS NULL THEN CASE NEW.name
            WHEN 'Instance Admin' THEN 'INSTANCE_ADMIN'
            WHEN 'Community Creator' THEN 'COMMUNITY_CREATOR'
            WHEN 'User Manager' THEN 'USER_MANAGER'
            WHEN 'Invite Manager' THEN 'INVITE_MANAGER' END
        ELSE CASE NEW.name
            WHEN 'Community Admin' THEN 'COMMUNITY_ADMIN'
            WHEN 'Moderator' THEN 'MODERATOR'
            WHEN 'Member' THEN 'MEMBER' END
        END;
    RETURN NEW;
END $$;
-- +goose StatementEnd
