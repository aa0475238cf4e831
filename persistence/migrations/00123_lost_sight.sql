-- Reviews only the notifications of those who may have lost a channel.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Whether this transaction has named everyone who loses a channel by it. The triggers guess for all other transactions,
-- such as those of imports and older nodes.
CREATE FUNCTION lost_sight_is_known() RETURNS boolean LANGUAGE sql STABLE AS $$
    SELECT coalesce(current_setting('rookery.lost_sight', true), '') = 'known'
$$;

CREATE OR REPLACE TRIGGER notification_review AFTER UPDATE OF actions ON role FOR EACH ROW
    WHEN (NEW.community_id IS NOT NULL AND 'READ_MESSAGE' = ANY (OLD.actions) AND 'READ_MESSAGE' <> ALL (NEW.actions)
        AND NOT lost_sight_is_known())
    EXECUTE FUNCTION notification_review_role();

CREATE OR REPLACE TRIGGER notification_review AFTER UPDATE OF is_private, deleted_at ON channel FOR EACH ROW
    WHEN (NEW.is_private AND NOT OLD.is_private AND NOT lost_sight_is_known() OR NEW.deleted_at IS NOT NULL AND OLD.deleted_at IS NULL)
    EXECUTE FUNCTION notification_review_channel();

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION notification_review_members() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO notification_review (user_id)
    SELECT DISTINCT l.user_id FROM lost l JOIN community co ON co.id = l.community_id
    WHERE NOT lost_sight_is_known() AND co.deleted_at IS NULL AND (SELECT true FROM notification n WHERE n.user_id = l.user_id LIMIT 1);
    RETURN NULL;
END $$;
-- +goose StatementEnd
