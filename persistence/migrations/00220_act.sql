-- An act of staff has one ID, that of its audit entry, and everything that it has caused carries it. The moderation log is derived from
-- the audit log. The table moderation_log and the triggers here stay only for nodes of release 1.2.0.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- The kick or ban that has ended the membership.
ALTER TABLE member_join ADD COLUMN act_id uuid;

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION record_member_left() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM member_join WHERE community_id = OLD.community_id AND user_id = OLD.user_id AND joined_at <> OLD.joined_at;
    INSERT INTO member_join (community_id, user_id, joined_at, left_at)
    SELECT c.id, u.id, OLD.joined_at, now() FROM community c, app_user u
    WHERE c.id = OLD.community_id AND c.deleted_at IS NULL AND u.id = OLD.user_id AND u.leaving_at IS NULL
    ON CONFLICT (community_id, user_id) DO UPDATE SET left_at = excluded.left_at, act_id = NULL;
    RETURN NULL;
END $$;
-- +goose StatementEnd

-- These two translate an entry of a moderation log, also for imports. Its metadata can be anything.
CREATE FUNCTION audit_kind_of(action text, metadata jsonb) RETURNS text LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE action
        WHEN 'BAN_USER' THEN 'moderation.ban' WHEN 'UNBAN_USER' THEN 'moderation.unban' WHEN 'KICK_USER' THEN 'moderation.kick'
        WHEN 'TIMEOUT_USER' THEN CASE WHEN metadata ? 'voiceMute' THEN 'voice.mute' ELSE 'moderation.timeout' END
        WHEN 'REMOVE_TIMEOUT' THEN CASE WHEN metadata ? 'voiceMute' THEN 'moderation.unmute' ELSE 'moderation.removeTimeout' END
        WHEN 'PIN_MESSAGE' THEN 'message.pin' WHEN 'UNPIN_MESSAGE' THEN 'message.unpin'
        ELSE CASE WHEN metadata ? 'reactionCount' THEN 'reaction.clear' WHEN metadata ? 'messageCount' THEN 'message.removeMany'
            ELSE 'message.remove' END END
$$;
CREATE FUNCTION audit_changes_of(metadata jsonb) RETURNS jsonb LANGUAGE sql STABLE AS $$
    SELECT coalesce(jsonb_agg(jsonb_build_object('field', field, 'after', metadata -> field)), '[]')
    FROM unnest(ARRAY['durationSeconds', 'expiresAt', 'deleteMessageSeconds', 'messageCount', 'reactionCount']) AS field
    WHERE jsonb_typeof(metadata -> field) IN ('number', 'string')
$$;

-- act_id is null for an act. It is set on an entry that only records a part of another act, such as one ban of many, and it is the
-- entry's own ID if that act is unknown here. The log_ columns have what an imported or earlier moderation log said about the entry.
ALTER TABLE audit_entry ADD COLUMN act_id uuid, ADD COLUMN log_id uuid, ADD COLUMN log_created_at timestamptz(3),
    ADD COLUMN log_metadata jsonb;

-- Moves a row of moderation_log to the audit entry that was stored with it, or to a new one. Only the time links the two.
-- +goose StatementBegin
CREATE FUNCTION adopt_moderation_entry(l record) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    own_kind text := audit_kind_of(l.action, l.metadata);
    is_about_message boolean := l.action LIKE '%MESSAGE';
    is_restored_ban boolean := l.action = 'UNBAN_USER' AND substr(l.id::text, 15, 1) = '4'; -- only these have a random ID
BEGIN
    IF l.audited AND NOT is_restored_ban THEN
        UPDATE audit_entry SET log_id = l.id, log_created_at = l.created_at, log_metadata = coalesce(l.metadata, 'null') WHERE id = (
            SELECT e.id FROM audit_entry e
            WHERE e.community_id = l.community_id AND e.log_metadata IS NULL AND e.act_id IS NULL AND e.kind = ANY (CASE
                    WHEN l.metadata ? 'deafen' THEN ARRAY[CASE l.action WHEN 'TIMEOUT_USER' THEN 'moderation.deafen'
                        ELSE 'moderation.undeafen' END]
                    WHEN own_kind = 'voice.mute' THEN ARRAY[own_kind, 'moderation.mute']
                    WHEN own_kind LIKE 'message.remove%' THEN ARRAY[own_kind, 'thread.remove']
                    ELSE ARRAY[own_kind] END)
                AND e.created_at BETWEEN l.created_at - interval '1 minute' AND l.created_at + interval '1 minute'
                AND (e.actor_id IS NOT DISTINCT FROM l.moderator_id OR e.source = 'COMMAND_LINE')
                AND (is_about_message OR e.user_id IS NOT DISTINCT FROM l.target_user_id)
                AND (l.target_message_id IS NULL OR e.target_id = l.target_message_id)
                AND (l.channel_id IS NULL OR e.channel_id = l.channel_id)
            ORDER BY e.reason IS DISTINCT FROM nullif(btrim(l.reason), ''), abs(extract(epoch FROM e.created_at - l.created_at)) LIMIT 1);
        IF FOUND THEN RETURN; END IF;
    END IF;
    INSERT INTO audit_entry (id, act_id, community_id, created_at, kind, source, actor_id, user_id, had_user, channel_id, was_private,
        target_id, reason, changes, log_created_at, log_metadata)
    SELECT l.id, coalesce((SELECT i.act_id FROM trash_item i WHERE i.community_id = l.community_id AND i.deleted_at = l.created_at
            AND i.kind IN ('KICK', 'BAN') LIMIT 1), l.id),
        l.community_id, l.created_at, own_kind, 'USER', l.moderator_id, coalesce(l.target_user_id, m.author_id), NOT is_about_message,
        coalesce(m.channel_id, l.channel_id), coalesce(l.was_private, is_about_message), l.target_message_id, l.reason,
        audit_changes_of(l.metadata), l.created_at, coalesce(l.metadata, 'null')
    FROM (SELECT) AS one LEFT JOIN message m ON m.id = l.target_message_id ON CONFLICT DO NOTHING;
    UPDATE moderation_log SET audited = true WHERE id = l.id; -- or the audit log of release 1.2.0 would have it twice
END $$;
-- +goose StatementEnd

-- Finds the acts of a staff message about a sanction. The message has exactly the time of its row in moderation_log.
-- +goose StatementBegin
CREATE FUNCTION adopt_staff_message(s record) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    acts uuid[];
BEGIN
    IF s.kind = 'warning' THEN
        acts := ARRAY (
            SELECT e.id FROM audit_entry e WHERE e.user_id = s.user_id AND e.community_id = s.community_id AND e.kind = 'moderation.warn'
                AND e.created_at BETWEEN s.created_at - interval '1 minute' AND s.created_at + interval '1 minute'
                AND NOT EXISTS (SELECT FROM staff_message o WHERE o.user_id = s.user_id AND e.id = ANY (o.act_ids))
            ORDER BY coalesce(e.reason, '') <> btrim(s.text), abs(extract(epoch FROM e.created_at - s.created_at)) LIMIT 1);
    ELSE
        acts := ARRAY (
            SELECT act FROM (
                -- The timeout that this one has replaced.
                SELECT unnest(o.act_ids), o.created_at FROM staff_message o
                WHERE s.kind = 'timeout' AND o.kind = s.kind AND o.user_id = s.user_id AND o.community_id = s.community_id
                    AND o.ends_at = s.created_at
                -- The sanction, and the later changes of a ban.
                UNION ALL SELECT coalesce(e.act_id, e.id), e.log_created_at FROM audit_entry e
                WHERE e.user_id = s.user_id AND e.community_id = s.community_id AND e.kind = 'moderation.' || s.kind
                    AND e.log_created_at BETWEEN s.created_at
                        AND CASE s.kind WHEN 'ban' THEN coalesce(s.lifted_at, s.ends_at, 'infinity') ELSE s.created_at END
                -- A kick or ban that the log lacks.
                UNION ALL SELECT i.act_id, i.deleted_at FROM trash_item i
                WHERE i.community_id = s.community_id AND i.deleted_at = s.created_at AND i.kind = upper(s.kind)
                    AND coalesce(i.user_id, s.user_id) = s.user_id
                -- The copies that AutoMod has removed with its timeout.
                UNION ALL SELECT i.act_id, i.deleted_at FROM trash_item i
                WHERE i.community_id = s.community_id AND i.user_id = s.user_id AND i.deleter_id IS NULL AND i.target_id = i.act_id
                    AND i.deleted_at BETWEEN s.created_at - interval '1 minute' AND s.created_at + interval '1 minute'
                    AND EXISTS (SELECT FROM audit_entry e WHERE e.user_id = s.user_id AND e.community_id = s.community_id
                        AND e.kind = 'moderation.' || s.kind AND e.source = 'AUTOMOD' AND e.log_created_at = s.created_at)
            ) AS found (act, at) WHERE act <> ALL (coalesce(s.act_ids, '{}')) GROUP BY act ORDER BY min(at));
    END IF;
    acts := coalesce(nullif(s.act_ids || acts, '{}'), ARRAY[s.id]); -- the log may have expired
    UPDATE staff_message SET act_ids = acts WHERE id = s.id;
    UPDATE member_join SET act_id = acts[1]
    WHERE s.kind IN ('kick', 'ban') AND community_id = s.community_id AND user_id = s.user_id AND act_id IS NULL
        AND joined_at <= s.created_at AND left_at > s.created_at - interval '1 minute';
END $$;
-- +goose StatementEnd

-- +goose StatementBegin
CREATE FUNCTION adopt_from_older_node() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_TABLE_NAME = 'staff_message' THEN
        PERFORM adopt_staff_message(s) FROM staff_message s WHERE s.id = NEW.id AND s.act_ids IS NULL;
        RETURN NULL;
    END IF;
    PERFORM adopt_moderation_entry(l) FROM moderation_log l WHERE l.id = NEW.id;
    PERFORM adopt_staff_message(s) FROM staff_message s
    WHERE NEW.action = 'BAN_USER' AND s.kind = 'ban' AND s.user_id = NEW.target_user_id AND s.community_id = NEW.community_id
        AND s.lifted_at IS NULL AND coalesce(s.ends_at > NEW.created_at, true);
    RETURN NULL;
END $$;
-- +goose StatementEnd

-- They are deferred, because a transaction stores its audit entry last.
CREATE CONSTRAINT TRIGGER adopt_from_older_node AFTER INSERT ON moderation_log
    INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION adopt_from_older_node();
CREATE CONSTRAINT TRIGGER adopt_from_older_node AFTER INSERT ON staff_message INITIALLY DEFERRED FOR EACH ROW
    WHEN (NEW.act_ids IS NULL AND NEW.kind IN ('warning', 'timeout', 'kick', 'ban')) EXECUTE FUNCTION adopt_from_older_node();

-- Users don't see the acts of a message.
CREATE OR REPLACE TRIGGER staff_message_changed
    AFTER UPDATE OF text, channel_id, created_at, ends_at, lifted_at, appealed_at, read ON staff_message
    FOR EACH ROW EXECUTE FUNCTION staff_message_changed();

-- A newer node has changed the messages before these two triggers run, so they find nothing to do.
DROP TRIGGER staff_message_follows_ban ON community_ban;
CREATE CONSTRAINT TRIGGER staff_message_follows_ban AFTER UPDATE ON community_ban INITIALLY DEFERRED FOR EACH ROW
    WHEN ((OLD.active, OLD.expires_at, OLD.reason) IS DISTINCT FROM (NEW.active, NEW.expires_at, NEW.reason))
    EXECUTE FUNCTION staff_message_follows_ban();

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION staff_message_follows_ban() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE staff_message SET text = coalesce(NEW.reason, ''), ends_at = NEW.expires_at,
        lifted_at = CASE WHEN NOT NEW.active THEN now() END, read = read AND (NEW.active OR appealed_at IS NULL)
    WHERE user_id = NEW.user_id AND community_id = NEW.community_id AND kind = 'ban'
        AND lifted_at IS NULL AND coalesce(ends_at > now(), true)
        AND (true, text, ends_at) IS DISTINCT FROM (NEW.active, coalesce(NEW.reason, ''), NEW.expires_at);
    RETURN NULL;
END $$;
-- +goose StatementEnd

-- +goose StatementBegin
CREATE OR REPLACE FUNCTION staff_message_follows_trash() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF OLD.kind = 'KICK' THEN
        UPDATE staff_message SET lifted_at = now(), read = read AND appealed_at IS NULL
        WHERE community_id = OLD.community_id AND created_at = OLD.deleted_at AND kind = 'kick' AND lifted_at IS NULL
            AND user_id = coalesce(OLD.user_id, user_id);
        RETURN NULL;
    END IF;
    UPDATE staff_message s SET act_ids = array_remove(act_ids, OLD.act_id),
        lifted_at = CASE WHEN cardinality(act_ids) = 1 THEN now() END, read = read AND (cardinality(act_ids) > 1 OR appealed_at IS NULL)
    WHERE kind = 'removal' AND act_ids @> ARRAY[OLD.act_id] AND NOT EXISTS (
        SELECT FROM trash_item i WHERE i.act_id = OLD.act_id AND i.channel_id IS NOT NULL AND coalesce(i.user_id, s.user_id) = s.user_id);
    RETURN NULL;
END $$;
-- +goose StatementEnd
