// Package fulltext divides texts into search terms, and decides whether a text matches a query.
//
// A search has two steps. First the index finds the texts that have all terms of the query (Query.Terms, Find). Terms
// are hashes, so some of these texts do not match. Then Query.Match compares the query with each text itself:
//
//	query  "cafe"   terms of its letters: caf, afe        (every match has them)
//	                terms of its edges:   _ca, fe_        (texts with the whole word also have these)
//	text   "Café"   terms: __c, _ca, caf, afe, fe_        match: WholeMatch
//
// A word has a term for each trigram (three letters in a row); _ above marks an edge, the start or end of the word. Emoji
// and the characters of scripts without spaces, such as Chinese, are called dense: a word may begin at any of them. They
// have terms for single characters and for pairs. A run is a word, or a sequence of dense characters.
//
// Fold normalises texts for every search: it removes case, accents, invisible characters and variants of letters. Names
// of people are indexed by all pieces of up to three letters (AppendPieces), because users search for any part of a name.
//
// # Versions
//
// Version is raised when the terms of a text change. The index consists of segments, and each records the version that
// built it. Older segments are searched with the terms of their version (ParseForVersion) until they are rebuilt.
//
// # Concurrency
//
// Functions are safe for concurrent use, and so are values that nobody changes. A Builder is not.
//
// # Reasons
//
//   - The package does not use the trigram index of Postgres (pg_trgm), which has no terms for words of one or two
//     characters, as most Chinese and Japanese words are. For these, and for frequent words, Postgres would read nearly
//     all messages.
//   - A text must contain all words of the query. It ranks higher if it has them as whole words than as parts of
//     words. Existing clients rely on both rules.
//   - Words of one or two letters match only the beginning of a word, because otherwise they would match nearly every
//     text.
//   - Other forms of an English word match too, and words such as "the" are ignored if the query has others. Existing
//     clients rely on these rules, too.
//   - The index has no stems, because the language of a message is unknown. It finds the texts with the root of a
//     query's word, and Match compares stems in each language of the word's script (form.go).
//   - Words with dots between them, such as 1.2.3 or node.js, count as one word. A phrase between quotation marks
//     matches only whole words in the same order.
package fulltext
