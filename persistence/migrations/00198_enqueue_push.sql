-- Lets the statement that creates a notification also store its push jobs. The job queue creates its table only after the
-- migrations, which a plpgsql function tolerates. With backoff, five attempts span about five minutes.

-- +goose Up
-- +goose StatementBegin
CREATE FUNCTION enqueue_push(to_queue text, of_kind text, with_args jsonb) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO river.river_job (queue, kind, args, max_attempts) VALUES (to_queue, of_kind, with_args, 5);
    RETURN to_queue;
END $$;
-- +goose StatementEnd
