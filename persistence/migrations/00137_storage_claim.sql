-- The database's half of its claim to a storage of files. The other half is in the storage: see persistence/blob/owner.go.

-- +goose Up
CREATE TABLE storage_claim (
    storage_type text COLLATE "C" PRIMARY KEY,
    id           uuid             NOT NULL DEFAULT gen_random_uuid(),
    renewed_at   timestamptz      NOT NULL DEFAULT now(),
    kept_orphans integer          NOT NULL DEFAULT 0 -- files without a row that the last sweep left for the operator to decide on
);
