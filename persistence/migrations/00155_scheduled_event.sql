-- Scheduled events, the members who are interested in them, and their calendar feeds.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE file DROP CONSTRAINT file_resource_type_check;
ALTER TABLE file ADD CONSTRAINT file_resource_type_check CHECK (resource_type IN ('USER_AVATAR', 'USER_BANNER', 'COMMUNITY_BANNER',
    'COMMUNITY_AVATAR', 'MESSAGE_ATTACHMENT', 'CUSTOM_EMOJI', 'REPLAY_CLIP', 'GROUP_AVATAR', 'MESSAGE_AVATAR', 'LINK_PREVIEW',
    'SOUNDBOARD_SOUND', 'EVENT_COVER')) NOT VALID;

CREATE TABLE scheduled_event (
    id             uuid           PRIMARY KEY,
    community_id   uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    channel_id     uuid           REFERENCES channel ON DELETE CASCADE, -- null: at a location
    location       text           NOT NULL DEFAULT '',
    creator_id     uuid           REFERENCES app_user ON DELETE SET NULL,
    name           text           NOT NULL,
    description    text           NOT NULL DEFAULT '',
    cover_id       uuid           REFERENCES file ON DELETE SET NULL,
    schedule       jsonb          NOT NULL, -- protocol.Schedule
    status         text           NOT NULL DEFAULT 'scheduled' CHECK (status IN ('scheduled', 'active', 'completed', 'canceled')),
    original_start timestamptz(3) NOT NULL, -- this and the next two: the current occurrence
    starts_at      timestamptz(3) NOT NULL,
    ends_at        timestamptz(3),
    exceptions     jsonb,                   -- []protocol.Occurrence
    sequence       integer        NOT NULL DEFAULT 0,
    nonce          text,
    created_at     timestamptz(3) NOT NULL DEFAULT now(),
    updated_at     timestamptz(3) NOT NULL DEFAULT now(),
    rescheduled_at timestamptz(3),          -- when a person last moved or canceled the current occurrence
    call_seen_at   timestamptz(3)           -- when the call of the active event last had someone in it
);
CREATE INDEX scheduled_event_community_id_idx ON scheduled_event (community_id);
CREATE INDEX scheduled_event_channel_id_idx ON scheduled_event (channel_id) WHERE channel_id IS NOT NULL;
CREATE INDEX scheduled_event_creator_id_idx ON scheduled_event (creator_id) WHERE creator_id IS NOT NULL;
CREATE INDEX scheduled_event_cover_id_idx ON scheduled_event (cover_id) WHERE cover_id IS NOT NULL;
CREATE INDEX scheduled_event_open_idx ON scheduled_event (community_id) WHERE status IN ('scheduled', 'active'); -- ended ones have no limit
CREATE INDEX scheduled_event_starts_at_idx ON scheduled_event (starts_at) WHERE status IN ('scheduled', 'active');

CREATE TABLE event_interest (
    event_id   uuid           NOT NULL REFERENCES scheduled_event ON DELETE CASCADE,
    user_id    uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    created_at timestamptz(3) NOT NULL DEFAULT now(),
    PRIMARY KEY (event_id, user_id)
);
CREATE INDEX event_interest_user_id_idx ON event_interest (user_id);

-- +goose StatementBegin
CREATE FUNCTION event_interest_member_left() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM event_interest i USING scheduled_event e
    WHERE i.user_id = OLD.user_id AND e.id = i.event_id AND e.community_id = OLD.community_id;
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER event_interest_member_left AFTER DELETE ON membership FOR EACH ROW EXECUTE FUNCTION event_interest_member_left();

CREATE TABLE calendar_feed (
    user_id     uuid           PRIMARY KEY REFERENCES app_user ON DELETE CASCADE,
    secret_hash bytea          NOT NULL UNIQUE, -- SHA-256
    created_at  timestamptz(3) NOT NULL DEFAULT now()
);
