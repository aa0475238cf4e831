-- Mattermost identifies users by their names. An import needs the name under which a user was first imported to recognize
-- that user after a rename. So the name of a claimed placeholder stays until the account that has claimed it is deleted.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION import_forget_user() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE import_row SET foreign_id = NULL
    WHERE kind = 'app_user' AND id = OLD.id AND NOT EXISTS (
        SELECT FROM import_row claim JOIN app_user account ON account.id::text = claim.foreign_id
        WHERE claim.kind = 'claimed placeholder' AND claim.id = OLD.id AND account.id <> OLD.id);
    UPDATE import_row SET foreign_id = NULL
    WHERE kind = 'app_user' AND id IN (
        SELECT id FROM import_row WHERE kind = 'claimed placeholder' AND foreign_id = OLD.id::text);
    RETURN OLD;
END $$;
-- +goose StatementEnd
