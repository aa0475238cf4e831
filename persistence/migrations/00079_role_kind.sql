-- The kind of a default role says what the server uses it for, whatever its name. Custom roles have none.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE role ADD COLUMN kind text CONSTRAINT role_kind_check CHECK (kind IS NULL OR is_default AND CASE
    WHEN community_id IS NULL THEN kind IN ('INSTANCE_ADMIN', 'COMMUNITY_CREATOR', 'USER_MANAGER', 'INVITE_MANAGER')
    ELSE kind IN ('COMMUNITY_ADMIN', 'MODERATOR', 'MEMBER') END);

-- Earlier releases and Semaphore Chat, from which roles are imported, know default roles only by their names. Both give
-- new members the role named Member even if it is not marked as a default role, so it becomes one.
-- +goose StatementBegin
CREATE FUNCTION role_kind_from_name() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.is_default := NEW.is_default OR NEW.community_id IS NOT NULL AND NEW.name = 'Member';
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

CREATE TRIGGER role_kind_from_name BEFORE INSERT OR UPDATE OF is_default ON role FOR EACH ROW
    EXECUTE FUNCTION role_kind_from_name();

UPDATE role SET is_default = is_default; -- runs the trigger
