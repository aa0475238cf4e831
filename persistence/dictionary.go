package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectWords = query(`SELECT word FROM dictionary_word WHERE user_id = $1 ORDER BY word`)

	// insertWord returns no row if the user has $3 other words.
	insertWord = query(`
		INSERT INTO dictionary_word (user_id, word)
		SELECT $1, $2 WHERE (SELECT count(*) FROM dictionary_word WHERE user_id = $1 AND word <> $2) < $3
		ON CONFLICT (user_id, word) DO UPDATE SET word = excluded.word RETURNING true`)

	deleteWord = query(`DELETE FROM dictionary_word WHERE user_id = $1 AND word = $2`)

	exportDictionary = query(`SELECT json_build_object('word', word) FROM dictionary_word WHERE user_id = $1 ORDER BY word`)
)

var errDictionaryFull = protocol.BadRequest(protocol.ReasonValidationFailed,
	fmt.Sprintf("Your dictionary can have up to %d words. Remove one first", protocol.MaxDictionaryWords))

// Dictionary reads the words of a user.
func (db *DB) Dictionary(ctx context.Context, user protocol.UserID) (protocol.Dictionary, error) {
	words, err := listRows(ctx, db, "read dictionary", pgx.RowTo[string], selectWords, user)
	return protocol.Dictionary{Words: append([]string{} /* not null */, words...), Limit: protocol.MaxDictionaryWords}, err
}

// AddWord adds a word to a user's dictionary. Calls for one user must not overlap, or they could exceed the limit.
func (db *DB) AddWord(ctx context.Context, user protocol.UserID, word string) error {
	isStored, err := readValueOrZero[bool](ctx, db, "add word", insertWord, user, word, protocol.MaxDictionaryWords)
	if err == nil && !isStored {
		return errDictionaryFull
	}
	return err
}

// RemoveWord removes a word from a user's dictionary.
func (db *DB) RemoveWord(ctx context.Context, user protocol.UserID, word string) error {
	return db.exec(ctx, "remove word", deleteWord, user, word)
}
