package importdb

import "github.com/rookery-chat/rookery/protocol"

// DictionaryWords have no IDs here. import_row lists those of the source, so a word that its user removes stays removed.
var DictionaryWords = newDictionaryTable()

func newDictionaryTable() *Table {
	t := &Table{
		name:    "word of a dictionary",
		columns: []tableColumn{column("id", "uuid"), reference("user_id", "app_user", mustBeImported), column("word", "text")},
		checks:  []rowCheck{atMost(protocol.MaxDictionaryWords, "dictionary_word", "its dictionary is full", "user_id")},
	}
	t.sql = query(`
	WITH ` + t.inputSQL("app_user" /* any table with IDs */) + `, added AS (
		INSERT INTO dictionary_word (user_id, word) SELECT i.user_id, i.word FROM i WHERE i.run_id IS NULL AND i.missing = '{}'
		ON CONFLICT DO NOTHING
	), recorded AS (
		INSERT INTO import_row (kind, id, run_id) SELECT '` + t.name + `', i.id, $1::integer FROM i
		WHERE i.run_id IS NULL AND i.missing = '{}' ON CONFLICT DO NOTHING
	)
	SELECT CASE WHEN i.run_id = $1 THEN 2 WHEN i.run_id IS NOT NULL THEN 3 WHEN i.missing = '{}' THEN 1 ELSE 4 END, i.missing
	FROM i ORDER BY i.n`)
	return t
}
