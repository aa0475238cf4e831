-- The entries of one deleted account share a value, so that they can be undone without those of other deleted accounts.
-- has_lost_items says that something which an act has removed was permanently deleted.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE audit_entry ADD COLUMN deleted_actor uuid, ADD COLUMN has_lost_items boolean NOT NULL DEFAULT false;

-- The trash still knows the entries of its accounts.
WITH account AS MATERIALIZED (SELECT id, gen_random_uuid() AS deleted_actor FROM trash_account)
UPDATE audit_entry e SET deleted_actor = account.deleted_actor
FROM account JOIN trash_row t ON t.item_id = account.id AND t.source = 'audit_entry.actor_id'
WHERE e.id = (t.content ->> 'id')::uuid AND e.actor_id IS NULL;
