-- Which nodes are members of the cluster. Only nodes with --cluster-listen have a row.

-- +goose Up

-- A change of the members raises the version, and only succeeds if it was decided at the present one.
CREATE TABLE cluster_version (
    is_only_row boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
    version     bigint  NOT NULL
);

CREATE TABLE cluster_node (
    id             text COLLATE "C" PRIMARY KEY,
    name           text        NOT NULL,
    gossip_address text        NOT NULL,
    address        text        NOT NULL,
    member_since   bigint,              -- the version that admitted it; NULL: it waits, or was put out
    is_draining    boolean     NOT NULL,
    problem        text        NOT NULL,
    unreachable    text[]      NOT NULL,
    heartbeat_at   timestamptz NOT NULL DEFAULT now()
);
