package semaphore

import (
	"encoding/json"
	"regexp"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const kindWord importer.Kind = "dictionary words"

var dictionaryWords = table{name: "UserDictionaryWord", kind: kindWord, into: importdb.DictionaryWords, order: oldestFirst,
	columns: []column{{"userId", foreignKey}, {"word", dictionaryWord}}}

// validWord matches the words that protocol.RemoveWord accepts.
var validWord = regexp.MustCompile(`^[^\p{Z}\p{Cc}]{1,64}$`)

func dictionaryWord(v value) *string {
	if !validWord.MatchString(protocol.ValueOr(v.text, "")) {
		v.refuse("it is empty, too long, or has spaces")
	}
	return v.text
}

// customLook is the check for a theme that a user has mixed. An invalid one would make all their appearance settings unreadable.
func customLook(v value) *string {
	if protocol.ValueOr(v.text, "null") == "null" {
		return nil
	}
	if len(*v.text) > maxText || json.Unmarshal([]byte(*v.text), &protocol.CustomLook{}) != nil {
		v.change("a custom theme is not valid: left out")
		return nil
	}
	return v.text
}
