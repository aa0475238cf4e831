-- HEIC photos were stored as files of unknown type. They become images, which the job file.measure then measures.
-- Only the name tells them apart here. Clients offer a download if such a file turns out to be something else.

-- +goose Up
WITH photo AS (
    UPDATE file SET file_type = 'IMAGE'
    WHERE mime_type = 'application/octet-stream' AND file_type = 'OTHER' AND resource_type = 'MESSAGE_ATTACHMENT'
        AND width IS NULL AND deleted_at IS NULL AND filename ~* '\.(heic|heif|hif)$'
    RETURNING id
)
INSERT INTO search_changed (context_id, seq)
SELECT DISTINCT coalesce(m.channel_id, m.direct_message_group_id), m.seq
FROM photo JOIN message_attachment a ON a.file_id = photo.id JOIN message m ON m.id = a.message_id
ON CONFLICT (context_id, seq) DO UPDATE SET at = search_changed.at;
