-- The SMTP server that an owner has set in the web client.

-- +goose Up
CREATE TABLE email_settings (
    singleton          boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    host               text    NOT NULL,
    port               integer NOT NULL,
    tls                text    NOT NULL CHECK (tls IN ('starttls', 'tls', 'none')),
    username           text    NOT NULL,
    sender             text    NOT NULL,
    public_url         text    NOT NULL,
    encrypted_password bytea
);
