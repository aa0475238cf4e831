-- TIFF and raw photos were stored with their GPS position. Marks them, so that they are cleaned on each download.
-- may_have_location is for a new one that couldn't be parsed: a resumable upload reads its reply from the row.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

-- First, so that the table isn't locked while it's searched. Their stored type is that of any unknown file.
UPDATE file SET may_have_metadata = true
WHERE NOT may_have_metadata
    AND filename ~* '\.(tiff?|btf|tf8|dng|cr[23w]|nef|nrw|arw|sr[2fw]|pef|orf|ori|rw[2l]|raw|raf|mrw|x3f|iiq|3fr|fff|erf|kdc|dcr|mef|mos|gpr)$';

ALTER TABLE file ADD COLUMN may_have_location boolean NOT NULL DEFAULT false;
