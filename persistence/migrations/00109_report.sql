-- Reports and alerts, and what moderators know about a member.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- An entry of a queue. It outlives its message, channel and community, which the accused may be able to delete.
CREATE TABLE report (
    id           uuid           PRIMARY KEY,
    kind         text           NOT NULL CHECK (kind IN ('message', 'user', 'automod', 'raid')),
    subject      text           COLLATE "C" NOT NULL, -- equal for complaints or alerts that share an entry
    status       text COLLATE "C" NOT NULL DEFAULT 'open' CHECK (status IN ('open', 'resolved', 'dismissed')),
    community_id uuid           REFERENCES community ON DELETE SET NULL,
    on_server    boolean        NOT NULL DEFAULT false, -- it is in the server's queue
    channel_id   uuid,
    message_id   uuid,
    user_id      uuid           REFERENCES app_user ON DELETE SET NULL, -- the accused
    anonymous    boolean        NOT NULL DEFAULT false, -- no one sees the reporters
    count        integer        NOT NULL DEFAULT 0,
    evidence     json           NOT NULL DEFAULT '[]',
    automod      json,
    raid         json,
    created_at   timestamptz(3) NOT NULL,
    updated_at   timestamptz(3) NOT NULL,
    closed_by    uuid           REFERENCES app_user ON DELETE SET NULL
);
CREATE UNIQUE INDEX report_subject_idx ON report (subject) WHERE status = 'open' OR kind IN ('message', 'raid');
CREATE INDEX report_community_idx ON report (community_id, status, id);
CREATE INDEX report_server_idx ON report (status, id) WHERE on_server;
CREATE INDEX report_user_idx ON report (user_id);
CREATE INDEX report_closed_by_idx ON report (closed_by) WHERE closed_by IS NOT NULL;

CREATE TABLE report_complaint (
    id          uuid           PRIMARY KEY,
    report_id   uuid           NOT NULL REFERENCES report ON DELETE CASCADE,
    reporter_id uuid           REFERENCES app_user ON DELETE SET NULL,
    category    text           NOT NULL,
    comment     text           NOT NULL,
    created_at  timestamptz(3) NOT NULL,
    UNIQUE (report_id, reporter_id)
);
CREATE INDEX report_complaint_reporter_idx ON report_complaint (reporter_id);

-- The files of the evidence. They keep their rows and bytes after they are marked as deleted.
CREATE TABLE report_file (
    report_id uuid NOT NULL REFERENCES report ON DELETE CASCADE,
    file_id   uuid NOT NULL REFERENCES file ON DELETE CASCADE,
    PRIMARY KEY (report_id, file_id)
);
CREATE INDEX report_file_file_idx ON report_file (file_id);

-- A user's latest membership of a community. It outlives the membership and the invite.
CREATE TABLE member_join (
    id           uuid           PRIMARY KEY DEFAULT gen_random_uuid(),
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    user_id      uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    joined_at    timestamptz(3) NOT NULL,
    left_at      timestamptz(3),
    invite_code  text,
    inviter_id   uuid           REFERENCES app_user ON DELETE SET NULL,
    UNIQUE (community_id, user_id)
);
CREATE INDEX member_join_user_idx ON member_join (user_id);
CREATE INDEX member_join_inviter_idx ON member_join (inviter_id) WHERE inviter_id IS NOT NULL;

-- A row with another joined_at is about an earlier membership: imports and older nodes add members without one.
-- +goose StatementBegin
CREATE FUNCTION record_member_left() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM member_join WHERE community_id = OLD.community_id AND user_id = OLD.user_id AND joined_at <> OLD.joined_at;
    INSERT INTO member_join (community_id, user_id, joined_at, left_at)
    SELECT c.id, u.id, OLD.joined_at, now() FROM community c, app_user u
    WHERE c.id = OLD.community_id AND c.deleted_at IS NULL AND u.id = OLD.user_id AND u.leaving_at IS NULL
    ON CONFLICT (community_id, user_id) DO UPDATE SET left_at = excluded.left_at;
    RETURN NULL;
END $$;
-- +goose StatementEnd
CREATE TRIGGER record_member_left AFTER DELETE ON membership FOR EACH ROW EXECUTE FUNCTION record_member_left();

CREATE TABLE member_note (
    id           uuid           PRIMARY KEY,
    community_id uuid           NOT NULL REFERENCES community ON DELETE CASCADE,
    user_id      uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    author_id    uuid           REFERENCES app_user ON DELETE SET NULL,
    text         text           NOT NULL,
    created_at   timestamptz(3) NOT NULL
);
CREATE INDEX member_note_community_idx ON member_note (community_id, user_id);
CREATE INDEX member_note_user_idx ON member_note (user_id);
CREATE INDEX member_note_author_idx ON member_note (author_id) WHERE author_id IS NOT NULL;
