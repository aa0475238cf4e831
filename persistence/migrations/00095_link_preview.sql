-- The images of link previews. Such a file has a message_id, but no uploader and no row in message_attachment.

-- +goose Up
SET LOCAL lock_timeout = '500ms';
ALTER TABLE file DROP CONSTRAINT file_resource_type_check;
ALTER TABLE file ADD CONSTRAINT file_resource_type_check CHECK (resource_type IN ('USER_AVATAR', 'USER_BANNER', 'COMMUNITY_BANNER',
    'COMMUNITY_AVATAR', 'MESSAGE_ATTACHMENT', 'CUSTOM_EMOJI', 'REPLAY_CLIP', 'GROUP_AVATAR', 'MESSAGE_AVATAR', 'LINK_PREVIEW')) NOT VALID;
