-- The servers that run on this database, with or without --cluster-listen. See persistence.Registration.

-- +goose Up

CREATE TABLE server_registration (
    process_tag  text COLLATE "C" PRIMARY KEY, -- part of the application_name of its sessions
    name         text        NOT NULL,
    is_clustered boolean     NOT NULL,
    heartbeat_at timestamptz NOT NULL DEFAULT now()
);
