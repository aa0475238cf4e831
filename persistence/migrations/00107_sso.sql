-- Single sign-on, and logins of desktop apps through the browser. An account without a password has password_hash = ''.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE instance_settings ADD COLUMN sso_required boolean NOT NULL DEFAULT false;

CREATE TABLE sso_provider (
    id                      uuid    PRIMARY KEY,     -- UUIDv7, so it orders the providers
    slug                    text COLLATE "C" NOT NULL UNIQUE, -- ends the redirect URI
    name                    text    NOT NULL,
    issuer                  text COLLATE "C" NOT NULL UNIQUE,
    client_id               text    NOT NULL,
    encrypted_client_secret bytea,                   -- null: a public client
    scopes                  text    NOT NULL,
    enabled                 boolean NOT NULL,
    allows_registration     boolean NOT NULL,
    required_claim          text    NOT NULL,        -- empty: none
    required_value          text    NOT NULL,
    role_mappings           jsonb   NOT NULL         -- [{claim, value, roleId}]; readers skip deleted roles
);

-- No foreign key leads to sso_provider: deleting a provider by mistake must not cut off the accounts without a password.
CREATE TABLE sso_identity (
    id           uuid           PRIMARY KEY,
    user_id      uuid           NOT NULL REFERENCES app_user ON DELETE CASCADE,
    issuer       text COLLATE "C" NOT NULL,
    subject      text COLLATE "C" NOT NULL,
    account_name text           NOT NULL,
    role_ids     uuid[]         NOT NULL DEFAULT '{}', -- the roles that its claims have given, and so may take away
    created_at   timestamptz(3) NOT NULL DEFAULT now(),
    UNIQUE (issuer, subject),
    UNIQUE (user_id, issuer)
);

CREATE TABLE desktop_code (
    user_id    uuid           PRIMARY KEY REFERENCES app_user ON DELETE CASCADE,
    code_hash  bytea          NOT NULL UNIQUE, -- SHA-256
    session_id uuid           NOT NULL,        -- of the browser
    challenge  text           NOT NULL,
    expires_at timestamptz(3) NOT NULL
);
