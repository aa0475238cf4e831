// Package help serves the manual at /help, with a search that needs no JavaScript. It has all pages, so that the links
// of the guides work on a server without access to the internet.
//
// The start page is the member's guide itself, because links of the form /help#anchor point into that guide.
//
// # Concurrency
//
// The first request renders all pages, and the first search builds the index. Neither changes afterward. Searching needs
// no login, so it reads only that index and limits the size of the query and the results.
package help
