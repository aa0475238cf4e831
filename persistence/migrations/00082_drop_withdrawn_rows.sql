-- Release 2671042 listed deleted notifications here until it had informed the users' devices. These have reconnected and
-- fetched their counts since. The table stays, because nodes of release 1fa4d355 read it when they start.

-- +goose Up
DELETE FROM withdrawn_notification;
