-- Lists the conversations that may have enough new messages for a segment of the search index, so that the indexer needn't look
-- at the others. Rows are only inserted and deleted, so no message waits for the indexer.

-- +goose Up
SET LOCAL lock_timeout = '500ms';

CREATE TABLE search_due (
    id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    context_id uuid NOT NULL
);

INSERT INTO search_due (context_id)
SELECT conversation.id FROM (
    SELECT id, (SELECT max(seq) FROM message WHERE channel_id = channel.id) AS seq FROM channel
    UNION ALL
    SELECT id, (SELECT max(seq) FROM message WHERE direct_message_group_id = direct_message_group.id) FROM direct_message_group
) AS conversation LEFT JOIN search_state s ON s.context_id = conversation.id
WHERE conversation.seq - coalesce(s.indexed_seq, 0) >= 64;

-- +goose StatementBegin
CREATE FUNCTION mark_search_due() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO search_due (context_id) VALUES (coalesce(NEW.channel_id, NEW.direct_message_group_id));
    RETURN NULL;
END $$;
-- +goose StatementEnd

CREATE TRIGGER message_search_due AFTER INSERT ON message FOR EACH ROW WHEN (new.seq % 64 = 0) EXECUTE FUNCTION mark_search_due();
