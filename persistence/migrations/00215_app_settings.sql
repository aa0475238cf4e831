-- The settings and the spelling dictionary that the apps of Semaphore Chat keep on the server.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

ALTER TABLE user_notification_settings ADD COLUMN friend_request_notifications boolean NOT NULL DEFAULT true;

ALTER TABLE user_appearance_settings
    ADD COLUMN base_color text, -- null: that of accent_color
    ADD COLUMN match_system boolean NOT NULL DEFAULT false,
    ADD COLUMN load_remote_content boolean NOT NULL DEFAULT true,
    ADD COLUMN dark_theme text,
    ADD COLUMN light_theme text,
    ADD COLUMN custom_dark jsonb,
    ADD COLUMN custom_light jsonb;

CREATE TABLE dictionary_word (
    user_id uuid NOT NULL REFERENCES app_user (id) ON DELETE CASCADE,
    word    text COLLATE "C" NOT NULL,
    PRIMARY KEY (user_id, word)
);
