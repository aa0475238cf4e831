-- Copies of text that must not outlive an account or a community. Triggers also cover nodes of the previous release.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- An AutoMod alert is plain text, so its mentions are found by the user's names. Each name is escaped as Go does in JSON,
-- and then for the pattern.
-- +goose StatementBegin
CREATE FUNCTION copies_forget_user() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    id_field text := '"userId":"' || OLD.id || '"';
    mention  text;
BEGIN
    UPDATE report SET evidence = message_spans_without_user(evidence, OLD.id) WHERE strpos(evidence::text, id_field) > 0;
    DELETE FROM private_answer WHERE strpos(message::text, id_field) > 0;

    SELECT '@(?:' || string_agg(regexp_replace(substr(quoted, 2, length(quoted) - 2), '[][\\^$.|?*+(){}]', '\\\&', 'g'), '|') || ')(?![[:alnum:]_-])'
    INTO mention
    FROM (SELECT OLD.username UNION SELECT OLD.display_name UNION SELECT nickname FROM membership WHERE user_id = OLD.id) AS known (name),
        replace(replace(replace(to_json(name)::text, '&', '\u0026'), '<', '\u003c'), '>', '\u003e') AS quoted
    WHERE name = OLD.username OR name NOT IN ('', 'everyone', 'here', 'channel') -- anyone can take another user's name
        AND NOT EXISTS (SELECT FROM app_user other WHERE other.id <> OLD.id AND name IN (other.username, other.display_name));
    UPDATE report SET evidence = regexp_replace(evidence::text, mention, '@Deleted user', 'g')::json,
        automod = regexp_replace(automod::text, mention, '@Deleted user', 'g')::json
    WHERE kind = 'automod' AND (evidence::text ~ mention OR automod::text ~ mention);
    RETURN OLD;
END $$;
-- +goose StatementEnd

-- The server's log keeps who created and deleted a community, and its name.
CREATE FUNCTION audit_forget_community(deleted uuid) RETURNS void LANGUAGE sql AS $$
    UPDATE audit_entry SET changes = jsonb_path_query_array(changes, '$[*] ? (@.field == "name")')
    WHERE target_id = deleted AND target_name IS NOT NULL AND community_id IS NULL AND kind LIKE 'community.%'
$$;

-- +goose StatementBegin
CREATE FUNCTION copies_forget_community() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM audit_forget_community(OLD.id);
    RETURN NULL;
END $$;
-- +goose StatementEnd

-- What earlier deletions have left. This comes before the triggers, which lock their tables.
SELECT audit_forget_community(target_id) FROM audit_entry WHERE community_id IS NULL AND kind IN ('community.delete', 'community.remove');

-- +goose StatementBegin
DO $$
DECLARE
    stale record;
BEGIN
    FOR stale IN
        SELECT DISTINCT r.id, field[1]::uuid AS user_id FROM report r, regexp_matches(r.evidence::text, '"userId":"([0-9a-f-]{36})"', 'g') AS field
        WHERE NOT EXISTS (SELECT FROM app_user u WHERE u.id = field[1]::uuid)
    LOOP
        UPDATE report SET evidence = message_spans_without_user(evidence, stale.user_id) WHERE id = stale.id;
    END LOOP;
END $$;
-- +goose StatementEnd

-- A placeholder that is merged into an account isn't leaving.
CREATE TRIGGER copies_forget_user BEFORE DELETE ON app_user FOR EACH ROW WHEN (OLD.leaving_at IS NOT NULL)
    EXECUTE FUNCTION copies_forget_user();

-- Deferred, because the transaction stores the entry of the deletion last.
CREATE CONSTRAINT TRIGGER copies_forget_community AFTER UPDATE OF deleted_at ON community INITIALLY DEFERRED
    FOR EACH ROW WHEN (NEW.deleted_at IS NOT NULL) EXECUTE FUNCTION copies_forget_community();
