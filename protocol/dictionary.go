package protocol

// MaxDictionaryWords is the largest number of words in a user's Dictionary.
const MaxDictionaryWords = 5000

// Dictionary has the words that a user has added to the spelling checker of their clients. Nobody else can read it.
type Dictionary struct {
	Words []string `json:"words"` // sorted by code points
	Limit int      `json:"limit"` // the largest number of words
}

// Requests that change the caller's Dictionary. Both return all of it.
type (
	// AddWord adds a word of up to 64 characters, without spaces, to the caller's dictionary. It succeeds if the word is there already.
	AddWord struct {
		Word string `path:"word" json:"word" rule:"nfc,pattern=^[^\\p{Z}\\p{Cc}]{1\\,64}$|word must have 1 to 64 characters and no spaces"`
	}
	// RemoveWord removes a word from the caller's dictionary. It succeeds if the word is not there.
	RemoveWord AddWord
)

// Operations on the dictionary.
var (
	// DictionaryGet returns the words that the caller has added to the spelling checker.
	DictionaryGet = Define[None, Dictionary](Operation{
		Name: "dictionary.get", Method: "GET", Path: "/api/dictionary/words", Home: KindEdge,
	})
	DictionaryAdd = DefineGranted[AddWord, None, Dictionary](Operation{
		Name: "dictionary.add", Method: "PUT", Path: "/api/dictionary/words/{word}", Home: KindUser, Key: KeyCaller, Revision: 10,
	})
	DictionaryRemove = DefineGranted[RemoveWord, None, Dictionary](Operation{
		Name: "dictionary.remove", Method: "DELETE", Path: "/api/dictionary/words/{word}", Home: KindUser, Key: KeyCaller, Revision: 10,
	})
)
