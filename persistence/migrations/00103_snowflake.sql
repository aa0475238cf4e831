-- The IDs that Discord's API shows for our UUIDs. Those of messages are computed, and have no rows.

-- +goose Up
CREATE TABLE snowflake (
    id         bigint           NOT NULL,
    kind       text COLLATE "C" NOT NULL,               -- a discord.Kind
    target     uuid             NOT NULL,               -- no foreign key, because the event about a deletion needs the row
    fixed      boolean          NOT NULL,               -- the ID is that on Discord, or that of a thread's first message
    superseded boolean          NOT NULL DEFAULT false, -- the target has another ID since it has claimed a placeholder
    PRIMARY KEY (id, kind)
);
CREATE UNIQUE INDEX snowflake_target_key ON snowflake (kind, target) WHERE NOT superseded;
