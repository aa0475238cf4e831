-- Servers accepted the mask that rookery config prints as a secret, and could store it. Anyone can sign tokens with it.
-- The next server that starts generates a new secret.

-- +goose Up
DELETE FROM instance_secret WHERE starts_with(name, 'shared/') AND value = '********';
