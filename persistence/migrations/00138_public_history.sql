-- What public pages must remember: when a channel was private, and when an author lost the name that they wrote under.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE channel
    ADD COLUMN private_periods    tstzmultirange NOT NULL DEFAULT '{}', -- when it was not open_to_members
    ADD COLUMN earlier_until      timestamptz, -- when includesEarlier was last turned on; null: the start of public_periods
    ADD COLUMN former_publication jsonb;       -- has the options with which the channel is published again

DROP TRIGGER channel_public_periods ON channel;
DROP FUNCTION record_public_periods();

-- One row if the role Member is enough to read a channel and no role hides it, otherwise none. Overrides of single members
-- don't count.
CREATE FUNCTION open_to_members(in_community uuid, in_channel uuid, gated boolean)
RETURNS TABLE (is_open boolean) LANGUAGE sql STABLE AS $$
    SELECT true FROM role r WHERE NOT gated AND r.community_id = in_community AND r.kind = 'MEMBER'
        AND NOT EXISTS (SELECT FROM permission_override o
            WHERE o.channel_id = in_channel AND o.user_id IS NULL AND 'READ_CHANNEL' = ANY (o.deny))
        AND (r.actions @> '{READ_CHANNEL,READ_MESSAGE}' OR EXISTS (SELECT FROM permission_override o WHERE o.channel_id = in_channel
            AND o.target_id IN (r.id, '00000000-0000-0000-0000-000000000000') AND 'READ_CHANNEL' = ANY (o.allow)))
$$;

-- Begins or ends the periods of those channels whose state has changed.
CREATE FUNCTION record_periods(channels uuid[]) RETURNS void LANGUAGE sql AS $$
    UPDATE channel c SET
        private_periods = CASE WHEN is_open THEN c.private_periods - future ELSE c.private_periods + future END,
        public_periods = CASE WHEN is_open AND c.publication IS NOT NULL
            THEN coalesce(c.public_periods, '{}') + future ELSE c.public_periods - future END
    FROM (
        SELECT id, multirange(tstzrange(now(), NULL)) AS future,
            EXISTS (SELECT FROM open_to_members(community_id, id, is_private AND NOT private_by_override)) AS is_open
        FROM channel WHERE id = ANY (channels)
    ) AS state
    WHERE c.id = state.id AND (upper_inf(c.private_periods) = is_open
        OR coalesce(upper_inf(c.public_periods), false) <> (is_open AND c.publication IS NOT NULL))
$$;

-- +goose StatementBegin
CREATE FUNCTION channel_access_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM record_periods(ARRAY[NEW.id]);
    RETURN NULL;
END $$;

CREATE FUNCTION role_access_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM record_periods(ARRAY (SELECT id FROM channel WHERE community_id = coalesce(NEW.community_id, OLD.community_id)));
    RETURN NULL;
END $$;
-- +goose StatementEnd

-- Each change of overrides ends with an update of is_private, except that a role takes its overrides with it. That trigger
-- is deferred, so that it runs after the foreign key.
CREATE TRIGGER channel_periods AFTER INSERT OR UPDATE OF publication, is_private, private_by_override ON channel
    FOR EACH ROW EXECUTE FUNCTION channel_access_changed();
CREATE TRIGGER member_role_periods AFTER INSERT OR UPDATE OF actions, kind ON role
    FOR EACH ROW WHEN (NEW.kind = 'MEMBER') EXECUTE FUNCTION role_access_changed();
CREATE CONSTRAINT TRIGGER deleted_role_periods AFTER DELETE ON role INITIALLY DEFERRED
    FOR EACH ROW EXECUTE FUNCTION role_access_changed();

-- Past private periods come from three sources. First, the gaps in a current publication.
UPDATE channel SET private_periods = multirange(tstzrange(lower(public_periods), NULL)) - public_periods WHERE public_periods <> '{}';

-- Second, a channel that is private now counts as private since its creation.
UPDATE channel c SET private_periods = multirange(tstzrange(least(created_at, now()), NULL)) WHERE publication IS NULL
    AND NOT EXISTS (SELECT FROM open_to_members(c.community_id, c.id, c.is_private AND NOT c.private_by_override));

-- Third, the audit log. An admin who has included earlier messages was told that this covers private times before publishing.
UPDATE channel c SET private_periods = c.private_periods + (logged.periods - coalesce(c.public_periods, '{}') - CASE
    WHEN (c.publication -> 'includesEarlier')::boolean THEN multirange(tstzrange(NULL, logged.published_at)) ELSE '{}' END)
FROM (
    SELECT channel_id, range_agg(tstzrange(created_at, greatest(created_at, next_at))) FILTER (WHERE was_private) AS periods,
        min(created_at) FILTER (WHERE kind = 'publication.set') AS published_at
    FROM (
        SELECT channel_id, kind, was_private, created_at,
            lead(created_at, 1, now()) OVER (PARTITION BY channel_id ORDER BY created_at) AS next_at
        FROM audit_entry WHERE channel_id IS NOT NULL
    ) AS entry GROUP BY channel_id
) AS logged WHERE logged.channel_id = c.id AND logged.periods IS NOT NULL;

SELECT record_periods(ARRAY (SELECT id FROM channel WHERE publication IS NOT NULL));

-- Public pages don't name the user in messages that were sent in the community until ended_at.
CREATE TABLE ended_name (
    id           uuid           PRIMARY KEY DEFAULT gen_random_uuid(),
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    user_id      uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    ended_at     timestamptz(3) NOT NULL,
    UNIQUE (community_id, user_id)
);
CREATE INDEX ended_name_user_idx ON ended_name (user_id);

-- +goose StatementBegin
CREATE FUNCTION record_ended_name() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    -- A newcomer's first nickname also applies to the imported messages that they are about to claim.
    IF TG_OP = 'UPDATE' AND OLD.nickname IS NULL AND NOT EXISTS (SELECT FROM message WHERE author_id = OLD.user_id) THEN
        RETURN NULL;
    END IF;
    INSERT INTO ended_name (community_id, user_id, ended_at)
    SELECT c.id, u.id, clock_timestamp() FROM community c, app_user u
    WHERE c.id = OLD.community_id AND c.deleted_at IS NULL AND u.id = OLD.user_id AND u.leaving_at IS NULL AND NOT u.placeholder
    ON CONFLICT (community_id, user_id) DO UPDATE SET ended_at = excluded.ended_at;
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER name_left AFTER DELETE ON membership FOR EACH ROW EXECUTE FUNCTION record_ended_name();
CREATE TRIGGER name_changed AFTER UPDATE OF nickname ON membership
    FOR EACH ROW WHEN (OLD.nickname IS DISTINCT FROM NEW.nickname AND current_setting('rookery.own_nickname', true) IS DISTINCT FROM 'on')
    EXECUTE FUNCTION record_ended_name();

-- Those who have left, whose nickname a moderator has removed, and who wrote in a published channel before they rejoined.
INSERT INTO ended_name (community_id, user_id, ended_at)
SELECT community_id, user_id, max(at) FROM (
    SELECT community_id, user_id, left_at AS at FROM member_join WHERE left_at IS NOT NULL
    UNION ALL
    SELECT community_id, user_id, a.created_at FROM audit_entry a JOIN membership m USING (community_id, user_id)
    WHERE a.kind = 'nickname.set' AND m.nickname IS NULL
    UNION ALL
    SELECT m.community_id, m.user_id, m.joined_at FROM channel c
    CROSS JOIN LATERAL (SELECT id, author_id, sent_at FROM message WHERE channel_id = c.id OFFSET 0) AS sent
    JOIN membership m ON m.community_id = c.community_id AND m.user_id = sent.author_id AND m.joined_at > sent.sent_at
    WHERE c.publication IS NOT NULL AND m.nickname IS NULL
        AND NOT EXISTS (SELECT FROM import_row r WHERE r.kind = 'message' AND r.id = sent.id)
) AS ended GROUP BY community_id, user_id;
