-- The owner of a community: see actors/community/owner.go.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE community ADD COLUMN owner_id uuid REFERENCES app_user ON DELETE SET NULL;
CREATE INDEX community_owner_id_idx ON community (owner_id) WHERE owner_id IS NOT NULL;

-- Ownership ends with the role Community Admin, and so with the membership.
-- +goose StatementBegin
CREATE FUNCTION end_ownership() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE community c SET owner_id = NULL FROM lost l JOIN role r ON r.id = l.role_id
    WHERE c.id = l.community_id AND c.owner_id = l.user_id AND r.kind = 'COMMUNITY_ADMIN';
    RETURN NULL;
END $$;
-- +goose StatementEnd

CREATE TRIGGER end_ownership AFTER DELETE ON role_assignment REFERENCING OLD TABLE AS lost
    FOR EACH STATEMENT EXECUTE FUNCTION end_ownership();
