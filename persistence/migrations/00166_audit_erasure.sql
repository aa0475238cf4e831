-- The audit log loses the personal texts of a deleted account. Triggers also cover nodes of the previous release.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Anyone's entry about an event can repeat what its authors wrote, so all of them lose the texts.
CREATE FUNCTION audit_forget_event(event uuid) RETURNS void LANGUAGE sql AS $$
    UPDATE audit_entry SET target_name = NULL,
        changes = jsonb_path_query_array(changes, '$[*] ? (@.field != "name" && @.field != "description" && @.field != "location")')
    WHERE target_id = event AND target_name IS NOT NULL AND kind LIKE 'scheduledEvent.%'
$$;

-- The affected user of an entry has had the nickname, written the thread's old name, or created the event.
-- +goose StatementBegin
CREATE FUNCTION audit_forget_authors(e record) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    actor_is_deleted boolean := e.source = 'USER' AND e.actor_id IS NULL;
    user_is_deleted  boolean := e.had_user AND e.user_id IS NULL;
BEGIN
    IF user_is_deleted AND e.changes @? '$[*] ? (@.field == "nickname" || @.field == "threadName")'
        OR actor_is_deleted AND e.changes @? '$[*] ? (@.field == "threadName" && @.after != "")' THEN
        UPDATE audit_entry SET changes = jsonb_path_query_array(changes, '$[*] ? (@.field != "nickname" && @.field != "threadName")')
        WHERE id = e.id;
    END IF;
    -- The entry of a move between channels has no name, and doesn't say whether texts have changed too.
    IF e.kind LIKE 'scheduledEvent.%' AND (user_is_deleted OR actor_is_deleted AND (e.target_name IS NULL
        OR e.changes @? '$[*] ? (@.field == "name" || @.field == "description" || @.field == "location").after')) THEN
        UPDATE scheduled_event SET has_deleted_author = true WHERE id = e.target_id AND NOT has_deleted_author;
        PERFORM audit_forget_event(e.target_id);
    END IF;
END $$;
-- +goose StatementEnd

-- +goose StatementBegin
CREATE FUNCTION copies_forget_authors() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM audit_forget_authors(NEW);
    RETURN NULL;
END $$;
-- +goose StatementEnd

-- +goose StatementBegin
CREATE FUNCTION copies_forget_event() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF OLD.has_deleted_author OR OLD.creator_id IS NULL OR TG_OP = 'UPDATE' AND NEW.creator_id IS NULL THEN
        PERFORM audit_forget_event(OLD.id);
    END IF;
    RETURN NULL;
END $$;
-- +goose StatementEnd

-- What earlier deletions have left. This comes before the triggers, which lock their tables.
SELECT audit_forget_authors(e) FROM audit_entry e WHERE source = 'USER' AND actor_id IS NULL OR had_user AND user_id IS NULL;
SELECT audit_forget_event(id) FROM scheduled_event WHERE creator_id IS NULL;

-- Earlier entries of the moderation log get the channel of the audit entry that was stored with them, unless that is ambiguous.
UPDATE moderation_log l SET (channel_id, was_private) = (
    SELECT (array_agg(e.channel_id))[1], bool_or(e.was_private) FROM audit_entry e
    WHERE e.community_id = l.community_id AND e.created_at BETWEEN l.created_at - interval '1 second' AND l.created_at + interval '5 seconds'
        AND e.channel_id IS NOT NULL AND CASE
            WHEN l.action <> 'DELETE_MESSAGE' THEN e.kind IN ('message.pin', 'message.unpin')
            WHEN l.metadata ? 'reactionCount' THEN e.kind = 'reaction.clear'
            WHEN l.metadata ? 'messageCount' AND l.metadata ? 'authorId' THEN e.kind = 'message.removeMany'
            ELSE e.kind IN ('message.remove', 'message.removeMany', 'thread.remove') END
        AND e.actor_id IS NOT DISTINCT FROM l.moderator_id AND (coalesce(l.reason, '') = '' OR e.reason = btrim(l.reason))
        AND (l.target_message_id IS NULL OR e.target_id = l.target_message_id)
    HAVING count(DISTINCT e.channel_id) = 1)
WHERE l.audited AND l.action LIKE '%MESSAGE';

-- Deferred, because the transaction stores the entry of the change last.
CREATE CONSTRAINT TRIGGER copies_forget_event AFTER DELETE OR UPDATE OF creator_id, name, description, location ON scheduled_event
    INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION copies_forget_event();

CREATE TRIGGER copies_forget_authors AFTER UPDATE OF actor_id, user_id ON audit_entry FOR EACH ROW EXECUTE FUNCTION copies_forget_authors();
