-- Nicknames, rules that new members accept, announcements of joins, and members' invites for people without an account.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- join_channel_id may name a deleted channel, which announces nothing.
ALTER TABLE community ADD COLUMN rules text, ADD COLUMN join_channel_id uuid;

-- folded_nickname is to nickname what app_user.folded_name is to the display name.
ALTER TABLE membership ADD COLUMN nickname text, ADD COLUMN folded_nickname text,
    ADD COLUMN pending boolean NOT NULL DEFAULT false;
ALTER TABLE membership ALTER COLUMN pending DROP DEFAULT;

-- Decides about a new member unless the INSERT does, so that no way of joining skips the rules. Owners of the instance
-- have every permission anyway, and a placeholder stands for somebody who was a member before.
-- FOR SHARE makes a transaction that removes the rules wait, so that it finds this member.
-- +goose StatementBegin
CREATE FUNCTION membership_pending() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM FROM community WHERE id = NEW.community_id AND rules IS NOT NULL FOR SHARE;
    NEW.pending := FOUND AND NOT EXISTS (SELECT FROM app_user WHERE id = NEW.user_id AND (placeholder OR role = 'OWNER'));
    RETURN NEW;
END
$$;
-- +goose StatementEnd
CREATE TRIGGER membership_pending BEFORE INSERT ON membership FOR EACH ROW WHEN (NEW.pending IS NULL)
    EXECUTE FUNCTION membership_pending();

-- Whether people without an account may register with an invite to a community. The setup of a new server turns it on.
ALTER TABLE instance_settings ADD COLUMN member_invites boolean NOT NULL DEFAULT false;

-- The recent registrations that member_invites has allowed. Uses of invites can't serve to count them, because a member
-- deletes those with the invite.
CREATE TABLE invite_registration (
    id            uuid           PRIMARY KEY,
    inviter_id    uuid           REFERENCES app_user ON DELETE SET NULL,
    registered_at timestamptz(3) NOT NULL
);
CREATE INDEX invite_registration_inviter_id_idx ON invite_registration (inviter_id);
