// Package help serves the manual at /help, with a search that needs no JavaScript. It has all pages, so that the links
// of the guides work on a server without access to the internet.
//
// The search prefers the pages for members and moderators, corrects one typo in each word, and knows Discord's terms. If it
// misses a page, add the word to that page or to synonyms, and the query to testdata/queries-tuning.txt.
//
// The start page is the member's guide.
//
// # Concurrency
//
// The first request renders all pages, and the first search builds the index. Neither changes afterward. Searching needs
// no login, so it reads only that index and limits the size of the query and the results.
package help
