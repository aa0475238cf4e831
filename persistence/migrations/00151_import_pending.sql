-- What an import from a running server does after it has stored the messages. origin is that of import_run.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- Messages whose reactions have yet to be fetched.
CREATE TABLE import_reaction (
    message_id uuid             PRIMARY KEY REFERENCES message ON DELETE CASCADE,
    origin     text COLLATE "C" NOT NULL,
    data       json             NOT NULL -- the emoji, and where the origin lists their users
);

-- Files that are empty because their download has failed.
CREATE TABLE import_download (
    file_id uuid             PRIMARY KEY REFERENCES file ON DELETE CASCADE,
    origin  text COLLATE "C" NOT NULL,
    path    text             NOT NULL
);

-- The messages and threads that an unfinished run has seen while reading everything again.
CREATE TABLE import_listing (
    run_id    integer NOT NULL,
    id        uuid    NOT NULL,
    is_thread boolean NOT NULL, -- id is that of its first message
    PRIMARY KEY (run_id, id, is_thread)
);
