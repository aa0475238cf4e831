-- Earlier releases didn't limit variation selectors. Forms send these texts back with every other change, which would now be
-- refused. A selector that follows another, or nothing, has no effect, so the texts look the same without it.

-- +goose Up
-- +goose StatementBegin
DO $$
DECLARE
  field record;
  surplus constant text := '(?<![^\uFE0E\uFE0F])[\uFE0E\uFE0F]+';
BEGIN
  -- A bot's description is its bio.
  FOR field IN SELECT * FROM (VALUES
    ('app_user', 'bio', 500), ('app_user', 'status', 128), ('channel', 'topic', 1024), ('community', 'description', 500),
    ('community', 'rules', 4000), ('instance_settings', 'description', 500), ('scheduled_event', 'description', 1000)
  ) AS f (table_name, column_name, max_length) LOOP
    EXECUTE format('UPDATE %1$I SET %2$I = regexp_replace(%2$I, $1, '''', ''g'') WHERE length(%2$I) > $2 AND %2$I ~ $1',
      field.table_name, field.column_name) USING surplus, field.max_length;
  END LOOP;
  UPDATE channel SET forum = jsonb_set(forum, '{guidelines}', to_jsonb(regexp_replace(forum ->> 'guidelines', surplus, '', 'g')))
  WHERE length(forum ->> 'guidelines') > 4096 AND forum ->> 'guidelines' ~ surplus;
END $$;
-- +goose StatementEnd
