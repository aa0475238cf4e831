-- Second factors, passkeys and reauthentication.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE instance_settings ADD COLUMN two_factor_required boolean NOT NULL DEFAULT false;

-- An account has a row exactly while it has an authenticator app or a passkey.
CREATE TABLE two_factor (
    user_id          uuid           PRIMARY KEY REFERENCES app_user ON DELETE CASCADE,
    backup_codes     bytea[]        NOT NULL,           -- SHA-256 of each unused code
    encrypted_secret bytea,                             -- of the authenticator app; null: none
    secret_added_at  timestamptz(3),
    last_step        bigint         NOT NULL DEFAULT 0, -- the time step of the last accepted code
    failures         integer        NOT NULL DEFAULT 0, -- wrong codes in a row
    failed_at        timestamptz(3)
);

CREATE TABLE passkey (
    id            uuid           PRIMARY KEY,
    user_id       uuid           NOT NULL REFERENCES two_factor ON DELETE CASCADE,
    name          text           NOT NULL,
    domain        text           NOT NULL, -- WebAuthn's relying party ID
    credential_id bytea          NOT NULL UNIQUE,
    credential    bytea          NOT NULL, -- JSON with the public key, the flags and the counter
    created_at    timestamptz(3) NOT NULL DEFAULT now(),
    last_used_at  timestamptz(3)
);
CREATE INDEX passkey_user ON passkey (user_id);

-- The state between two requests of a login or an enrollment, which may reach different nodes.
CREATE TABLE login_challenge (
    key_hash   bytea          PRIMARY KEY,
    user_id    uuid           REFERENCES app_user ON DELETE CASCADE, -- null: a passkey will name the user
    state      bytea          NOT NULL,
    expires_at timestamptz(3) NOT NULL
);
CREATE INDEX login_challenge_user ON login_challenge (user_id);

CREATE TABLE reauthentication (
    user_id    uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    session_id uuid           NOT NULL,
    expires_at timestamptz(3) NOT NULL,
    PRIMARY KEY (user_id, session_id)
);
