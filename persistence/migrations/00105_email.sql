-- Email, and encrypted secrets. The name of a column with an encrypted secret begins with encrypted_.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- A node moves signing_secret here when it starts, because a migration has no key.
ALTER TABLE webhook ADD encrypted_secret bytea;

-- Anyone can enter any address as app_user.email. Only those in this table get reset links and notices.
CREATE TABLE confirmed_email (
    user_id        uuid             PRIMARY KEY REFERENCES app_user ON DELETE CASCADE,
    address        text             NOT NULL,
    folded_address text COLLATE "C" NOT NULL UNIQUE, -- in lower case
    language       text             NOT NULL,
    confirmed_at   timestamptz(3)   NOT NULL DEFAULT now()
);

-- Queued and recent emails. The row of an email with a link is also the record of that link.
CREATE TABLE outgoing_email (
    id             uuid             PRIMARY KEY,
    user_id        uuid             NOT NULL REFERENCES app_user ON DELETE CASCADE,
    kind           text COLLATE "C" NOT NULL,
    address        text             NOT NULL,
    folded_address text             NOT NULL,
    language       text             NOT NULL,
    detail         text             NOT NULL,
    created_at     timestamptz(3)   NOT NULL DEFAULT now(),
    expires_at     timestamptz(3)   NOT NULL,
    revoked        boolean          NOT NULL DEFAULT false, -- its link was used or replaced
    token_hash     bytea            UNIQUE,                 -- SHA-256; the token is generated while the email is sent
    state          text             NOT NULL DEFAULT 'QUEUED' CHECK (state IN ('QUEUED', 'SENT', 'REFUSED')),
    last_error     text
);
CREATE INDEX outgoing_email_user_id_idx ON outgoing_email (user_id);
CREATE INDEX outgoing_email_kind_created_at_idx ON outgoing_email (kind, created_at);

-- Logins from these devices cause no notice.
CREATE TABLE known_device (
    user_id uuid             NOT NULL REFERENCES app_user ON DELETE CASCADE,
    name    text COLLATE "C" NOT NULL,
    network text COLLATE "C" NOT NULL,
    used_at timestamptz(3)   NOT NULL DEFAULT now(),
    PRIMARY KEY (user_id, name, network)
);
